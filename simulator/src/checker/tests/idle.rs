//! Tests of the history checker on idle timeouts.

use super::*;

/// An agent is available, then this; entries are a second apart.
fn waits(after: Option<u64>, then: Vec<Vec<Kind>>) -> History {
    let after_us = after.map(|seconds| seconds * SECOND);
    let mut entries =
        vec![vec![Kind::IdleTimeoutChanged { after_us }], vec![opened(1, 1), presence(1, true)]];
    entries.extend(then);
    history(1, entries)
}

fn idle() -> Vec<Kind> {
    vec![Kind::Presence { agent: agent(1), available: false, why: Why::Idle }]
}

fn nothing() -> Vec<Kind> {
    vec![Kind::Other("tick".to_owned())]
}

#[test]
fn idle_after_its_time() {
    assert_eq!(check(&waits(Some(2), vec![nothing(), idle()])).violations, []);
}

#[test]
fn r8_idle_too_early() {
    caught(&waits(Some(3), vec![nothing(), idle()]), Promise::R8);
    caught(&waits(Some(2), vec![nothing(), vec![opened(1, 2)], idle()]), Promise::R8);
    caught(&waits(None, vec![nothing(), idle()]), Promise::R8);
}

#[test]
fn r8_idle_with_work_in_hand() {
    let rings = vec![arrived(1), waiting(1), offered(1, 1, 1)];
    caught(&waits(Some(1), vec![rings, nothing(), idle()]), Promise::R8);
}
