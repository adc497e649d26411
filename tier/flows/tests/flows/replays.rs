//! A real run against changed flows.

use crate::{play, program, says};
use flows::replay::{End, replay};
use flows::run::Input;
use serde_json::{Value, json};

fn question(name: &str, next: &str) -> Value {
    let exits = json!({ "answered": next, "invalid": "other", "timeout": "other" });
    json!({ "name": name, "kind": "question", "text": "?", "expects": "number", "variable": name, "exits": exits })
}

fn above(limit: u32, variable: &str) -> Value {
    let branches = json!([{ "name": "y", "when": format!("vars.{variable} > {limit}") }]);
    json!({ "name": "if", "kind": "condition", "branches": branches, "exits": { "y": "large", "otherwise": "other" } })
}

fn with_ends(mut steps: Vec<Value>) -> Value {
    steps.extend(["large", "other"].map(|name| json!({ "name": name, "kind": "assign", "queues": [name] })));
    steps.into()
}

#[test]
fn a_replay_follows_changes_and_guesses_no_answer() {
    let real = program(&with_ends(vec![question("size", "if"), above(10, "size")]));
    let (run, _) = play(&real, [says("Hi"), says("hm"), Input::Pause, says("20"), Input::Taken]);
    let wait = json!({ "name": "wait", "kind": "wait", "exits": { "next": "size" } });
    let hours = json!({ "name": "hours", "kind": "hours", "queue": "large", "exits": { "open": "size" } });
    for (steps, expected) in [
        (vec![question("size", "if"), above(10, "size")], "large"),
        (vec![question("size", "if"), above(30, "size")], "other"),
        (vec![question("renamed", "if"), above(10, "renamed")], "large"),
        (vec![wait, question("size", "if"), above(10, "size")], "large"),
        (vec![question("size", "if"), above(10, "misspelt")], "Fallback"),
        (vec![question("age", "size"), question("size", "if"), above(10, "size")], "unknown at age"),
        (vec![hours, question("size", "if"), above(10, "size")], "unknown at hours"),
    ] {
        let found = match replay(&program(&with_ends(steps)), &run.recording) {
            End::Ended(outcome) => outcome.destination,
            End::Unknown(place) => format!("unknown at {}", place.step),
        };
        assert_eq!(found, expected);
    }
}
