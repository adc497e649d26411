//! Tests of the history checker on interruptible work.

use super::*;
use Channel::{Chat, Email, Sms, Voice};

fn told(channels: &[Channel]) -> Kind {
    Kind::InterruptibleChanged { channels: channels.to_vec() }
}

fn comes(number: u64, channel: Channel) -> Vec<Kind> {
    let reference = format!("call {number}");
    let arrived = Kind::Arrived { conversation: conv(number), channel, priority: 0, reference, from: None };
    vec![arrived, waiting(number)]
}

/// An offer of what it weighs to the only agent.
fn rings(number: u64, weight: u32) -> Kind {
    let Kind::Offered { conversation, offer, agent, deadline_us, consult, .. } = offered(number, number, 1)
    else {
        unreachable!("an offer")
    };
    Kind::Offered { conversation, offer, agent, weight, deadline_us, consult }
}

fn offered_at_once(number: u64, channel: Channel, weight: u32) -> Vec<Kind> {
    [comes(number, channel), vec![rings(number, weight)]].concat()
}

/// One agent on duty, letters and chats of 50 points, messages of 20, then these entries, and many in which nothing happens.
fn with(entries: Vec<Vec<Kind>>) -> History {
    let begins = vec![vec![opened(1, 1), presence(1, true)]];
    let idle = vec![vec![Kind::Other("tick".to_owned())]; 6];
    let mut history = history(1, [begins, entries, idle].concat());
    history.facts.weights = [(Voice, 51), (Chat, 50), (Email, 50), (Sms, 20)].into();
    history
}

/// Two letters, which fill the agent, and a call.
fn letters_and_a_call(interruptible: &[Channel], rings: bool) -> History {
    let call = if rings { offered_at_once(3, Voice, 51) } else { comes(3, Voice) };
    with(vec![vec![told(interruptible)], offered_at_once(1, Email, 50), offered_at_once(2, Email, 50), call])
}

#[test]
fn a_call_rings_beside_letters() {
    assert_eq!(check(&letters_and_a_call(&[Email], true)).violations, []);
    caught(&letters_and_a_call(&[], true), Promise::R2);
    caught(&letters_and_a_call(&[Chat], true), Promise::R2);
}

#[test]
fn r8_a_call_that_waits_beside_letters() {
    caught(&letters_and_a_call(&[Email], false), Promise::R8);
    assert_eq!(check(&letters_and_a_call(&[], false)).violations, []);
    // Also where a letter came before it, for which there is no room.
    let behind = |channel| {
        let full = vec![vec![told(&[Email])], offered_at_once(1, Email, 50), offered_at_once(2, Email, 50)];
        with([full, vec![comes(3, Email), comes(4, channel)]].concat())
    };
    caught(&behind(Voice), Promise::R8);
    assert_eq!(check(&behind(Email)).violations, []);
}

#[test]
fn r2_an_email_counts_all_work() {
    let beside_a_call = |weight| {
        with(vec![vec![told(&[Email])], offered_at_once(1, Voice, 51), offered_at_once(2, Email, weight)])
    };
    assert_eq!(check(&beside_a_call(49)).violations, []);
    caught(&beside_a_call(50), Promise::R2);
}

/// A chat takes half of the agent; a call does not fit, and its room may be held: no message is offered past it, but a
/// letter is, though the message stands before it.
#[test]
fn r9_who_may_pass_while_room_is_held() {
    let then = |channel, weight| {
        with(vec![
            vec![told(&[Email])],
            offered_at_once(1, Chat, 50),
            comes(2, Voice),
            comes(3, Sms),
            offered_at_once(4, channel, weight),
        ])
    };
    assert_eq!(check(&then(Email, 50)).violations, []);
    caught(&then(Sms, 20), Promise::R9);
    // Nothing is held where the message stands first.
    let first = with(vec![
        vec![told(&[Email])],
        offered_at_once(1, Chat, 50),
        comes(3, Sms),
        offered_at_once(4, Email, 50),
    ]);
    caught(&first, Promise::R9);
}

/// The agent said no to the call, and so has everybody: it will be asked again when it has room, which is held.
#[test]
fn r9_room_may_be_held_for_what_was_refused() {
    let refused = vec![offer_ended(2, 2, OfferEnd::Rejected), waiting_again(2)];
    let passed = |channel, weight| {
        with(vec![
            vec![told(&[Email])],
            offered_at_once(2, Voice, 51),
            refused.clone(),
            offered_at_once(1, Chat, 50),
            comes(3, Sms),
            offered_at_once(4, channel, weight),
        ])
    };
    assert_eq!(check(&passed(Email, 50)).violations, []);
    caught(&passed(Sms, 20), Promise::R9);
}

#[test]
fn an_owner_is_overdrawn_by_what_stands_in_the_way_of_its_like() {
    let pulled = |number, weight, overdraft| vec![pulls(number, 1, weight, overdraft)];
    let inbox = |number, channel| {
        let mut kinds = comes(number, channel);
        if let Kind::Waiting { place, .. } = &mut kinds[1] {
            *place = Place::Inbox(vec![queue()]);
        }
        kinds
    };
    let both = |letter, call| {
        let begins = vec![vec![told(&[Email])], inbox(1, Email), inbox(2, Voice), inbox(3, Email)];
        let pulls = vec![pulled(1, 50, 0), pulled(2, 51, call), pulled(3, 50, letter)];
        with([begins, pulls].concat())
    };
    assert_eq!(check(&both(51, 0)).violations, []);
    caught(&both(0, 0), Promise::R2);
    caught(&both(51, 1), Promise::R2);
}

#[test]
fn it_is_read_as_the_core_and_the_api_tell_it() {
    let kind = routing::EventKind::InterruptibleChanged {
        channels: [Email, Sms].into_iter().collect(),
        by: routing::command::By::System,
    };
    let event = routing::Event {
        domain: D,
        sequence: routing::Sequence(1),
        position: routing::Position { index: 1, ordinal: 0 },
        at: routing::LogTime(1),
        wall_ms: 1,
        version: routing::Version(1),
        kind,
    };
    assert_eq!(Event::from(&event).kind, told(&[Sms, Email]));
    let wire = |json: &str| proto::v1::Event {
        sequence: 1,
        r#type: "interruptible_changed".to_owned(),
        json: json.to_owned(),
        ..proto::v1::Event::default()
    };
    let json = r#"{ "channels": ["CHANNEL_SMS", "CHANNEL_EMAIL"], "by": "system" }"#;
    assert_eq!(from_wire(&wire(json)).expect("readable").kind, told(&[Sms, Email]));
    for bad in ["{}", r#"{ "channels": ["CHANNEL_FAX"] }"#] {
        assert!(from_wire(&wire(bad)).is_err(), "{bad}");
    }
}

#[test]
fn r9_a_hold_outlasts_a_cap_that_was_reached_later() {
    let capped = |chats: Vec<Vec<Kind>>| {
        let mut history = with(
            [
                vec![vec![told(&[Email])]],
                chats,
                vec![[comes(3, Sms), offered_at_once(4, Email, 20)].concat()],
            ]
            .concat(),
        );
        for agent in history.facts.agents.values_mut() {
            agent.caps.insert(Chat, 1);
        }
        history
    };
    let later = [offered_at_once(1, Chat, 20), comes(2, Chat)];
    caught(&capped(later.to_vec()), Promise::R9);
    let [mut first, second] = later;
    let offer = first.split_off(first.len() - 1);
    assert_eq!(check(&capped(vec![[first, second, offer].concat()])).violations, []);
}
