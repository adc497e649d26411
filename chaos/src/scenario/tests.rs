//! Tests of scenario parsing and planning.

use super::*;
use crate::machine;
use std::collections::BTreeSet;

const CENTRE: &str = "[load]\ncentre = \"small-centre\"\n";

fn plan_of(text: impl AsRef<[u8]>) -> Result<Plan> {
    let folder = tempfile::tempdir()?;
    let path = folder.path().join("trial.toml");
    std::fs::write(&path, text)?;
    let scenario = Scenario::read(&path)?;
    Plan::new(scenario.clone(), &machine::layout(&scenario))
}

fn fault(keys: &str) -> String {
    format!("[[fault]]\nat = 0\nfor = \"10s\"\n{}\n", keys.replace("; ", "\n"))
}

#[test]
fn each_shipped_scenario_has_a_plan_that_repeats_itself() {
    let files = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios")).unwrap();
    let plans: Vec<Plan> =
        files.map(|file| plan_of(std::fs::read(file.unwrap().path()).unwrap()).unwrap()).collect();
    assert!(plans.len() >= 12);
    for plan in plans {
        assert_eq!(plan_of(plan.to_toml().unwrap()).unwrap(), plan);
        assert!(plan.alerts().all(|alert| machine::is_shipped(alert)), "{}", plan.question);
    }
}

#[test]
fn targets_become_members() {
    for (keys, words) in [
        ("kind = 'kill'; target = ' Node 2 '", "kill of node-2"),
        ("kind = 'freeze'; target = 'instances, node1'", "freeze of node-1, instance-1, instance-2"),
        (
            "kind = 'partition'; target = 'zone-2'",
            "partition of node-2, instance-2, database from all others",
        ),
        (
            "kind = 'partition'; target = 'node-1'; from = ['nodes']",
            "partition of node-1 from node-2, node-3",
        ),
        ("kind = 'clock'; target = 'standby'; offset = '-1.5 min'", "clock jump of -90s at standby"),
        ("kind = 'slow-disk'; target = 'database'; delay = 0.25", "syncs of 250ms at database"),
    ] {
        assert_eq!(plan_of(CENTRE.to_owned() + &fault(keys)).unwrap().faults[0].to_string(), words);
    }
}

#[test]
fn the_seed_alone_decides_the_choices() {
    let victims = |seed: u32, target: &str| {
        let text = format!(
            "seed = {seed}\n[machine]\nnodes = 5\n{}",
            fault(&format!("kind = 'kill'; target = '{target}'"))
        );
        Vec::from_iter(plan_of(text).unwrap().faults[0].target.members())
    };
    assert_eq!((0..40).flat_map(|seed| victims(seed, "any-node")).collect::<BTreeSet<_>>().len(), 5);
    for seed in 0..10 {
        assert_eq!(victims(seed, "majority"), victims(seed, "majority"));
        assert_eq!([victims(seed, "minority").len(), victims(seed, "majority").len()], [2, 3]);
    }
}

#[test]
fn overlapping_faults_choose_members_that_are_free() {
    let kills = fault("kind = 'kill'; target = 'any-node'").repeat(2);
    for seed in 0..20 {
        let plan = plan_of(format!("seed = {seed}\n{kills}")).unwrap();
        assert_ne!(plan.faults[0].target, plan.faults[1].target);
    }
}

#[test]
fn a_bound_that_cannot_be_measured_is_refused() {
    let bound = "[bounds]\nmessage_delay = 1\n";
    assert!(format!("{:#}", plan_of(bound).unwrap_err()).contains("needs load.centre"));
    assert!(plan_of(CENTRE.to_owned() + bound).is_ok());
}

#[test]
fn a_file_is_read_as_editors_save_it() {
    let text = fault("kind = 'kill'; target = 'node-1'");
    for saved in [format!("\u{feff}{text}"), text.replace('\n', "\r\n"), text.replace("\"10s\"", "10")] {
        assert_eq!(plan_of(saved).unwrap(), plan_of(&text).unwrap());
    }
    assert!(format!("{:#}", plan_of(b"\xff\xfes\0").unwrap_err()).contains("UTF-8"));
}

#[test]
fn a_mistake_is_named() {
    let kill = fault("kind = 'kill'; target = 'database'");
    for (text, words) in [
        (fault("kind = 'melt'"), "unknown variant `melt`"),
        (fault("kind = 'kill'"), "give a `target`"),
        (fault("kind = 'kill'; target = 'pod'"), "'pod' is no target"),
        (fault("kind = 'kill'; target = 'node-4'"), "matches nothing among node-1"),
        (fault("kind = 'kill'; target = 'callers'"), "does not apply to callers"),
        (fault("kind = 'kill'; targte = 'node-1'"), "`targte` is no key of a fault: use at, for"),
        (fault("kind = 'kill'; target = 'node-1'; from = 'nodes'"), "faults of the network"),
        (fault("kind = 'delay'; target = 'node-1'"), "missing field `delay`"),
        (fault("kind = 'clock'; target = 'node-1'; drift = nan"), "`drift` must be"),
        (fault("kind = 'clock'; target = 'node-1'; offset = '9999999d'"), "too long"),
        (fault("kind = 'full-disk'; target = 'instance-1'"), "does not apply to instance-1"),
        (fault("kind = 'partition'; target = 'nodes'; from = 'node-1'"), "only the target itself"),
        (fault("kind = 'provider-hangs'"), "arrivals.sms"),
        (kill.replace("for = \"10s\"\n", ""), "missing field `for`"),
        (kill.replace("at = 0", "at = '7h'"), "within 6h"),
        (
            kill.clone() + &fault("kind = 'freeze'; target = 'zone-2'"),
            "begins before the kill of database is over",
        ),
        (fault("kind = 'failover'") + &kill.replace("at = 0", "at = 20"), "follows a failover"),
    ] {
        let error = format!("{:#}", plan_of(CENTRE.to_owned() + &text).expect_err(&text));
        assert!(error.contains(words), "{text}: {error}");
    }
}
