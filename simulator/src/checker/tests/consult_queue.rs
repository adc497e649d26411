//! Tests of the history checker on queue consultations.

use super::*;

fn started(enquiry: u64) -> Kind {
    Kind::EnquiryStarted { conversation: conv(1), owner: agent(1), enquiry: conv(enquiry) }
}
fn had_by(of: u64) -> Kind {
    Kind::EnquiryTaken { conversation: conv(1), owner: agent(1), enquiry: conv(2), agent: Some(agent(of)) }
}
fn over_for(owner: u64, follows: bool) -> Kind {
    Kind::EnquiryEnded { conversation: conv(1), owner: agent(owner), enquiry: conv(2), follows }
}
fn transfer(number: u64, to: u64) -> Kind {
    Kind::TransferStarted { conversation: conv(number), agent: Some(agent(to)) }
}
fn released(number: u64, of: u64) -> Kind {
    Kind::Released { conversation: conv(number), agent: agent(of) }
}
fn wrapping(number: u64) -> Kind {
    Kind::Wrapping { conversation: conv(number) }
}
/// The second agent has the call instead of the enquiry about it.
fn instead() -> Kind {
    let (conversation, agent, enquiry) = (conv(1), agent(2), Some(conv(2)));
    Kind::Assigned { conversation, agent, offer: None, enquiry, weight: 51, overdraft: 0 }
}

/// The first agent has a call.
fn has_a_call() -> Vec<Vec<Kind>> {
    vec![
        vec![arrived(1), waiting(1), offered(1, 1, 1)],
        vec![offer_ended(1, 1, OfferEnd::Accepted), assigned(1, 1, 1)],
    ]
}

/// What comes to wait by the reference of that call.
fn comes() -> Vec<Kind> {
    let mut comes = arrived(2);
    if let Kind::Arrived { reference, .. } = &mut comes {
        *reference = "call 1".to_owned();
    }
    vec![comes, waiting(2)]
}

/// The first agent consults the queue about its call, and it rings there; what follows.
fn asks(then: Vec<Vec<Kind>>) -> History {
    let enquiry = [comes(), vec![started(2), offered(2, 2, 2)]].concat();
    on_duty([has_a_call(), vec![enquiry], then].concat())
}

/// The same, and the second agent has it.
fn consults(then: Vec<Vec<Kind>>) -> History {
    let accepts = vec![offer_ended(2, 2, OfferEnd::Accepted), assigned(2, 2, 2), had_by(2)];
    asks([vec![accepts], then].concat())
}

fn handed_over() -> Vec<Kind> {
    vec![transfer(1, 2), released(1, 1), instead(), ended(2)]
}

/// The first agent's session is lost, and with it the call after a while: with this before that, and this after it.
fn lost(before: Vec<Kind>, after: Vec<Kind>) -> Vec<Vec<Kind>> {
    let waits = vec![released(1, 1), waiting_again(1)];
    vec![vec![Kind::LeaseLost { agent: agent(1) }], [before, waits, after].concat()]
}

fn contact_ended() -> Kind {
    Kind::Other("contact_ended".to_owned())
}

#[test]
fn what_comes_of_an_enquiry() {
    let sound = |history: History| assert_eq!(check(&history).violations, []);
    sound(asks(vec![vec![over_for(1, false), offer_ended(2, 2, OfferEnd::Revoked), ended(2)]]));
    sound(consults(vec![vec![over_for(1, false), ended(2)]]));
    sound(consults(vec![handed_over(), vec![ended(1)]]));
    sound(consults(vec![vec![Kind::LeaseLost { agent: agent(1) }], handed_over()]));
    sound(consults(vec![vec![over_for(1, true), contact_ended(), wrapping(1), ended(2)]]));
    let nobody = Kind::EnquiryTaken { conversation: conv(1), owner: agent(1), enquiry: conv(2), agent: None };
    sound(consults(vec![vec![released(2, 2), nobody, waiting_again(2)], vec![over_for(1, false), ended(2)]]));
    sound(consults(vec![vec![over_for(1, true), contact_ended(), wrapping(2)]]));
}

/// The enquiry is given to the agent who made it, and becomes an ordinary conversation.
#[test]
fn who_asks_may_be_given_it() {
    let mut back = assigned(2, 3, 1);
    if let Kind::Assigned { overdraft, .. } = &mut back {
        *overdraft = 2;
    }
    let accepts = vec![offer_ended(2, 3, OfferEnd::Accepted), released(2, 2), back, over_for(1, true)];
    let given = vec![vec![transfer(2, 1), offered(2, 3, 1)], accepts, vec![ended(1)]];
    assert_eq!(check(&consults(given)).violations, []);
}

#[test]
fn r1_who_is_consulted_has_it_only_if_it_is_handed_over() {
    caught(&consults(vec![vec![released(1, 1), instead(), ended(2)]]), Promise::R1);
    caught(&consults(vec![vec![transfer(1, 2)], vec![released(1, 1), instead(), ended(2)]]), Promise::R1);
    // It only rings there.
    let revoked = offer_ended(2, 2, OfferEnd::Revoked);
    caught(&asks(vec![vec![transfer(1, 2), revoked, released(1, 1), instead(), ended(2)]]), Promise::R1);
    caught(&consults(vec![vec![over_for(2, false), ended(2)]]), Promise::R1);
}

#[test]
fn r3_who_asks_is_told_who_has_it_and_that_it_is_over() {
    let accepts = |more: Vec<Kind>| {
        let accepts = vec![offer_ended(2, 2, OfferEnd::Accepted), assigned(2, 2, 2)];
        asks(vec![[accepts, more].concat()])
    };
    assert_eq!(check(&accepts(vec![had_by(2)])).violations, []);
    caught(&accepts(Vec::new()), Promise::R3);
    caught(&accepts(vec![had_by(1)]), Promise::R3);
    caught(&consults(vec![vec![over_for(1, false), ended(2)], vec![over_for(1, false)]]), Promise::R3);
}

/// With the second agent away, an enquiry or another conversation waits beside the first one, who has room.
fn beside_who_asks(is_enquiry: bool) -> History {
    let mut second = comes();
    second.extend(is_enquiry.then(|| started(2)));
    let idle = vec![vec![Kind::Other("tick".to_owned())]; 5];
    let mut history = on_duty([vec![vec![presence(2, false)]], has_a_call(), vec![second], idle].concat());
    history.facts.weights = [(Channel::Voice, 40)].into();
    history
}

#[test]
fn r4_and_r8_it_is_not_for_who_asks() {
    assert_eq!(check(&beside_who_asks(true)).violations, []);
    caught(&beside_who_asks(false), Promise::R8);
    let rings = [comes(), vec![started(2), offered(2, 2, 1)]].concat();
    caught(&on_duty([has_a_call(), vec![rings]].concat()), Promise::R4);
}

#[test]
fn r7_it_is_over_when_nobody_asks_any_more() {
    for left in [vec![ended(1)], vec![wrapping(1)], vec![released(1, 1), waiting_again(1)]] {
        caught(&consults(vec![left]), Promise::R7);
    }
    // Said to be over, it goes on.
    caught(&consults(vec![vec![over_for(1, false)]]), Promise::R7);
    caught(&consults(vec![vec![transfer(1, 2), released(1, 1), instead()]]), Promise::R7);
    caught(&consults(vec![vec![arrived(3), waiting(3), started(3)]]), Promise::R7);
}

#[test]
fn r18_who_was_consulted_has_what_its_owner_left() {
    caught(&consults(lost(vec![over_for(1, true)], vec![ended(2)])), Promise::R18);
    let sound = |history: History, why: &str| assert_eq!(check(&history).violations, [], "{why}");
    let rings = vec![offer_ended(2, 2, OfferEnd::Revoked), ended(2)];
    sound(asks(lost(vec![over_for(1, true)], rings)), "nobody had it");
    let by_itself = vec![over_for(1, true), contact_ended(), ended(2)];
    sound(consults(lost(by_itself, Vec::new())), "whoever had it had just ended it");
    let declined = vec![Kind::TransferFailed { conversation: conv(1) }, over_for(1, true)];
    sound(consults(lost(declined, vec![ended(2)])), "its owner had transferred it");
}

#[test]
fn it_is_read_from_the_wire() {
    let read = |r#type: &str, json: &str| {
        let (r#type, json) = (r#type.to_owned(), json.to_owned());
        from_wire(&proto::v1::Event { r#type, json, sequence: 1, ..Default::default() }).expect("read").kind
    };
    let begun = r#"{"conversation":"conv_1_1","owner":"agent_1_1","enquiry":"conv_1_2","queue":"queue_1_1",
        "by":"agent_1_1"}"#;
    assert_eq!(read("enquiry_started", begun), started(2));
    let taken = r#"{"conversation":"conv_1_1","owner":"agent_1_1","enquiry":"conv_1_2","agent":"agent_1_2"}"#;
    assert_eq!(read("enquiry_taken", taken), had_by(2));
    let over = r#"{"conversation":"conv_1_1","owner":"agent_1_1","enquiry":"conv_1_2","by":"system"}"#;
    assert_eq!(read("enquiry_ended", over), over_for(1, true));
    assert_eq!(read("enquiry_ended", &over.replace("system", "agent_1_2")), over_for(1, false));
    let handed = r#"{"conversation":"conv_1_1","agent":"agent_1_2","weight":51,"overdraft":0,"offer":null,
        "enquiry":"conv_1_2"}"#;
    assert_eq!(read("assigned", handed), instead());
}
