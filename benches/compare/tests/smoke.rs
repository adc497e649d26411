//! Checks that the comparison runs, without asserting on its results.

use std::process::Command;

fn compare(systems: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_centralita-compare"));
    command.args(["--systems", systems, "--rounds=1", "--millis=200", "--loads=4, 20/s"]);
    command
}

#[test]
fn each_kind_of_system_completes_lifecycles() {
    for systems in ["redis-replicas,redis-pipelined,redis,redis-bare", "postgres", "one-node"] {
        let output = compare(systems).output().unwrap();
        let [tables, errors] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
        if let Some(reason) = errors.lines().find(|line| line.contains("is not installed")) {
            eprintln!("skipped: {reason}");
            continue;
        }
        assert!(output.status.success(), "{errors}");
        assert!(tables.contains("| lifecycles a second | 4 in flight | 20/s |"), "{tables}");
        for system in systems.split(',') {
            assert_eq!(tables.matches(&format!("| {system} | **")).count(), 4, "{tables}");
        }
    }
}

#[test]
fn a_missing_server_is_named_with_its_package() {
    let output = compare("redis").env("PATH", "").output().unwrap();
    assert!(!output.status.success());
    assert!(String::from_utf8_lossy(&output.stderr).contains("apt install redis-server"));
}
