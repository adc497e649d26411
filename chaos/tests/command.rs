//! The command line, where it needs no installation. `tier/tests/operations/chaos.test.js` has whole runs.

use std::process::Command;

struct Outcome {
    code: Option<i32>,
    text: String,
}

fn chaos(words: &str) -> Outcome {
    let mut command = Command::new(env!("CARGO_BIN_EXE_centralita-chaos"));
    command
        .args(words.split(' '))
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .env_clear()
        .env("PATH", "/nowhere");
    let output = command.output().unwrap();
    Outcome {
        code: output.status.code(),
        text: String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
    }
}

#[test]
fn a_dry_run_prints_the_plan_of_its_seed() {
    let plan = |seed| chaos(&format!("run scenarios/lost-quorum.toml --dry-run --seed {seed}"));
    let faults = |seed| plan(seed).text.split_once("kill of node-").unwrap().1.to_owned();
    assert_eq!(plan(1).code, Some(0));
    assert_eq!(faults(1), faults(1));
    assert!((2..10).any(|seed| faults(seed) != faults(1)));
}

#[test]
fn a_run_that_cannot_be_tried_says_why() {
    for (words, advice) in [
        ("run missing.toml", "give a TOML file"),
        ("run Cargo.toml", "unknown field"),
        ("run scenarios/kill-node.toml --target 127.0.0.1:1", "without --namespace"),
        ("run scenarios/kill-node.toml --centralita missing", "missing is not there"),
        ("run scenarios/kill-node.toml --namespace staging", "kubectl cannot be started"),
        ("run scenarios/kill-node.toml --namespace=--all", "no namespace's name"),
        ("watch", "--target HOST:PORT"),
        ("watch --target 127.0.0.1:1 --link nothing", "the whole link"),
        ("watch --target 127.0.0.1:1 --duration 7h", "6h or less"),
    ] {
        let Outcome { code, text } = chaos(words);
        assert!(code == Some(2) && text.contains(advice), "{words}: {code:?}, {text}");
    }
}
