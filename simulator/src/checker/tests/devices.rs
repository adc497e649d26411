//! Tests of the history checker on agents with several devices.

use super::*;

fn joined(epoch: u64, live: &[u64]) -> Kind {
    Kind::SessionOpened { agent: agent(1), epoch, live: live.to_vec() }
}

fn left(epoch: u64) -> Kind {
    Kind::DeviceLeft { agent: agent(1), epoch }
}

/// A call rings at an agent on these devices, and the one with this epoch has it.
fn accepted_by(epoch: u64, devices: Vec<Kind>) -> History {
    let mut entries = vec![vec![opened(1, 1), presence(1, true)]];
    entries.extend(devices.into_iter().map(|kind| vec![kind]));
    entries.push(vec![arrived(1), waiting(1), offered(1, 1, 1)]);
    entries.push(vec![offer_ended(1, 1, OfferEnd::Accepted), assigned(1, 1, 1)]);
    let mut history = history(1, entries);
    let last = history.events.len() as u64;
    let accept = Asked::Accept { offer: offer(1), agent: agent(1), epoch };
    history.calls = vec![call(1, accept, done(last, None, None))];
    history
}

#[test]
fn each_device_may_accept() {
    for epoch in [1, 2] {
        assert_eq!(check(&accepted_by(epoch, vec![joined(2, &[1, 2])])).violations, []);
    }
    // One of them is gone: the other one goes on.
    assert_eq!(check(&accepted_by(1, vec![joined(2, &[1, 2]), left(2)])).violations, []);
}

#[test]
fn r19_a_device_that_is_not_among_them_accepts() {
    caught(&accepted_by(1, vec![joined(2, &[1, 2]), joined(3, &[2, 3])]), Promise::R19);
    caught(&accepted_by(1, vec![joined(2, &[1, 2]), opened(1, 3)]), Promise::R19);
    caught(&accepted_by(1, vec![joined(2, &[1, 2]), left(1)]), Promise::R19);
}

#[test]
fn r4_an_agent_without_any_device_is_said_to_be_there() {
    let history =
        history(1, vec![vec![opened(1, 1)], vec![joined(2, &[1, 2])], vec![left(2)], vec![left(1)]]);
    caught(&history, Promise::R4);
}

#[test]
fn it_is_read_as_the_api_tells_it() {
    let wire = |name: &str, json: &str| proto::v1::Event {
        sequence: 1,
        r#type: name.to_owned(),
        json: json.to_owned(),
        ..proto::v1::Event::default()
    };
    let json = r#"{ "agent": "agent_1_1", "epoch": 3, "live": [2, 3] }"#;
    assert_eq!(from_wire(&wire("device_joined", json)).expect("readable").kind, joined(3, &[2, 3]));
    let json = r#"{ "agent": "agent_1_1", "epoch": 3, "silent": true }"#;
    assert_eq!(from_wire(&wire("device_left", json)).expect("readable").kind, left(3));
    let json = r#"{ "agent": "agent_1_1", "epoch": 3, "live": ["2"] }"#;
    assert!(from_wire(&wire("device_joined", json)).is_err());
}
