//! Scenarios of calls: each input with the steps that must follow it.

use super::model::Input::{self, *};
use super::model::{Model, OFFER_S, RING_S};
use crate::End::{Busy, Cancelled, Declined, HungUp, NoAnswer, Unreachable, WrongNumber};
use crate::decision::ending::{CALL_MAX, WAIT_MAX};
use crate::decision::{AgentCommand, Ending, Progress, Role, Step};

type Scenario<'a> = &'a [(Input, &'a str)];

fn name(role: &Role) -> &str {
    match role {
        Role::Customer => "customer",
        Role::Music => "music",
        Role::Phone(agent) => agent,
    }
}

fn words(step: &Step) -> String {
    match step {
        Step::Ring { role, .. } => format!("ring {}", name(role)),
        Step::GiveUp(role) => format!("give up {}", name(role)),
        Step::Drop(role) => format!("drop {}", name(role)),
        Step::Join(role) => format!("join {}", name(role)),
        Step::Requeue(_) => "requeue".to_owned(),
        Step::Park => "park".to_owned(),
        Step::Command { agent, command } => match command {
            AgentCommand::Accept { .. } => format!("{agent} accepts"),
            AgentCommand::Connected { .. } => format!("{agent} is connected"),
            AgentCommand::Reject { cause, .. } => format!("{agent} rejects: {cause:?}"),
            AgentCommand::ConnectFailed { cause, .. } => format!("{agent} fails: {cause:?}"),
            AgentCommand::GiveBack { .. } => format!("{agent} gives back"),
            AgentCommand::EndContact => format!("{agent} ends"),
        },
        Step::Finish(Ending::Here(outcome, side)) => format!("{outcome:?} by {side:?}"),
        Step::Finish(Ending::Unreached(_, cause)) => format!("unreached: {cause:?}"),
        Step::Finish(Ending::Elsewhere) => "over".to_owned(),
        Step::Finish(Ending::Postponed) => "postponed".to_owned(),
    }
}

#[track_caller]
fn run(mut model: Model, scenario: Scenario) -> Model {
    for (input, expected) in scenario {
        let steps: Vec<String> = model.run(*input).iter().map(words).collect();
        assert_eq!(steps.join(", "), *expected, "after {input:?} in {scenario:?}");
    }
    model
}

fn offered() -> Model {
    run(Model::new(true), &[(Offered("ana"), "ring ana")])
}

fn talking() -> Model {
    run(offered(), &[(Answers("ana"), "ana accepts, join ana, ana is connected")])
}

fn in_one_step(mut model: Model) -> Model {
    model.has_second_step = false;
    model
}

fn with_music(mut model: Model) -> Model {
    model.context.has_music = true;
    model
}

fn outbound() -> Model {
    run(Model::new(false), &[(Assigned("ana"), "ring ana")])
}

fn dialling() -> Model {
    run(outbound(), &[(Answers("ana"), "ring customer")])
}

fn callback() -> Model {
    let mut model = Model::new(false);
    (model.context.is_booked, model.context.routing.is_callback) = (true, true);
    run(model, &[(Offered("ana"), "ring ana")])
}

#[test]
fn an_offer_is_answered_at_the_phone_or_at_the_desk() {
    run(offered(), &[(DeskAccepts, ""), (Answers("ana"), "join ana, ana is connected")]);
    run(in_one_step(offered()), &[(Answers("ana"), "ana accepts, join ana")]);
    run(in_one_step(offered()), &[(DeskAccepts, ""), (Answers("ana"), "join ana")]);
}

#[test]
fn an_offer_that_is_not_answered_goes_on() {
    run(offered(), &[(Seconds(OFFER_S), "drop ana"), (Offered("ben"), "ring ben")]);
    run(offered(), &[(Offered("ana"), "drop ana, ring ana")]);
    run(offered(), &[(Ends("ana", Declined), "ana rejects: Declined, drop ana")]);
    run(offered(), &[(DeskAccepts, ""), (Ends("ana", NoAnswer), "ana fails: NoAnswer, drop ana")]);
}

#[test]
fn a_phone_that_is_busy_without_ringing_gets_a_second_try() {
    let tried_again = || run(offered(), &[(Ends("ana", Busy), ""), (Seconds(1), "ring ana")]);
    run(tried_again(), &[(Answers("ana"), "ana accepts, join ana, ana is connected")]);
    run(tried_again(), &[(Ends("ana", Busy), "ana rejects: Busy, drop ana")]);
    run(offered(), &[(Rings("ana"), ""), (Ends("ana", Busy), "ana rejects: Busy, drop ana")]);
}

#[test]
fn a_phone_that_the_line_delays_is_dialled_again_or_its_offer_is_withdrawn() {
    let redialled = || run(offered(), &[(Delayed("ana", 2), ""), (Seconds(1), ""), (Seconds(1), "ring ana")]);
    run(redialled(), &[(Rings("ana"), ""), (Seconds(OFFER_S - 4), "")]);
    run(redialled(), &[(Seconds(OFFER_S - 4), "give up ana, requeue, drop ana")]);
    run(offered(), &[(Delayed("ana", 60), ""), (Seconds(OFFER_S - 2), "give up ana, requeue, drop ana")]);
    run(outbound(), &[(Delayed("ana", 60), ""), (Seconds(RING_S), "give up ana, Failed by System")]);
    run(dialling(), &[(Delayed("customer", 1), ""), (Seconds(1), "ring customer")]);
    run(
        dialling(),
        &[(Delayed("customer", 60), ""), (Seconds(RING_S), "give up customer, Failed by System")],
    );
}

#[test]
fn an_owner_whose_phone_fails_gives_the_customer_back() {
    let owned = || run(in_one_step(offered()), &[(Seconds(OFFER_S - 1), ""), (DeskAccepts, "")]);
    run(owned(), &[(Seconds(RING_S - 1), ""), (Seconds(1), "give up ana, ana gives back, drop ana")]);
    run(talking(), &[(Ends("ana", Unreachable), "ana gives back, drop ana")]);
    let mut stuck = owned();
    stuck.context.is_stuck = true;
    run(stuck, &[(Ends("ana", Declined), "AgentUnreached by System")]);
}

#[test]
fn each_side_may_hang_up_in_each_state() {
    let held = || run(talking(), &[(Hold(true), "park")]);
    for (model, input, ending) in [
        (Model::new(true), Ends("customer", Cancelled), "Abandoned by Customer"),
        (offered(), Ends("customer", Cancelled), "Abandoned by Customer"),
        (offered(), Closed, "over"),
        (talking(), Ends("customer", HungUp), "Completed by Customer"),
        (talking(), Ends("ana", HungUp), "Completed by Agent"),
        (talking(), Ends("customer", Unreachable), "Failed by System"),
        (talking(), Closed, "over"),
        (held(), Ends("customer", HungUp), "Completed by Customer"),
        (held(), Ends("ana", HungUp), "Completed by Agent"),
        (outbound(), Ends("ana", Declined), "AgentUnreached by System"),
        (outbound(), Seconds(RING_S), "give up ana, AgentUnreached by System"),
        (dialling(), Ends("ana", HungUp), "Cancelled by Agent"),
        (dialling(), Ends("customer", Busy), "Busy by System"),
        (dialling(), Ends("customer", WrongNumber), "WrongNumber by System"),
        (dialling(), Seconds(RING_S), "give up customer, NoAnswer by System"),
        (Model::new(true), Seconds(WAIT_MAX.as_secs()), "Closed by System"),
        (talking(), Seconds(CALL_MAX.as_secs()), "Completed by System"),
    ] {
        assert!(run(model, &[(input, ending)]).live.is_empty());
    }
}

#[test]
fn a_waiting_or_held_customer_hears_music() {
    run(
        with_music(Model::new(true)),
        &[
            (Seconds(1), ""),
            (Seconds(1), "ring music"),
            (Answers("music"), "join music"),
            (Ends("music", HungUp), ""),
            (Seconds(10), "drop music, ring music"),
            (Answers("music"), "join music"),
            (Offered("ana"), "ring ana"),
            (Answers("ana"), "ana accepts, join ana, drop music, ana is connected"),
            (Hold(true), "park, ring music"),
            (Answers("music"), "join music"),
            (Hold(false), "join ana, drop music"),
        ],
    );
}

#[test]
fn the_owner_talks_until_the_colleague_has_answered() {
    let transferring = || run(talking(), &[(Offered("ben"), "ring ben")]);
    run(transferring(), &[(Answers("ben"), "ben accepts, join ben, ben is connected, drop ana")]);
    run(
        transferring(),
        &[(Hold(true), "park"), (Answers("ben"), "ben accepts, join ben, ben is connected, drop ana")],
    );
    run(in_one_step(transferring()), &[(DeskAccepts, "drop ana"), (Answers("ben"), "join ben")]);
    let kept = run(transferring(), &[(Ends("ben", Declined), "ben rejects: Declined, drop ben")]);
    assert_eq!(kept.party_states.talker(), Some("ana"));
    run(with_music(talking()), &[(Requeued, "drop ana, ring music")]);
}

#[test]
fn an_owner_who_hangs_up_during_a_transfer_is_rung_again_if_it_fails() {
    let left = || run(talking(), &[(Offered("ben"), "ring ben"), (Ends("ana", HungUp), "drop ana")]);
    run(left(), &[(Answers("ben"), "ben accepts, join ben, ben is connected")]);
    run(left(), &[(OfferEnds, "drop ben, ring ana"), (Answers("ana"), "join ana")]);
}

#[test]
fn phones_go_on_while_the_cluster_is_away() {
    let away = |model| run(model, &[(ClusterAway(true), "")]);
    run(
        away(offered()),
        &[(Answers("ana"), ""), (ClusterAway(false), "ana accepts, join ana, ana is connected")],
    );
    let hold = [(Hold(true), "park"), (Hold(false), "join ana"), (Ends("ana", HungUp), "Completed by Agent")];
    run(away(talking()), &hold);
}

#[test]
fn a_callback_rings_the_agent_and_then_the_customer() {
    let dialling = || run(callback(), &[(Answers("ana"), "ana accepts, ring customer")]);
    run(offered(), &[(Booked, "postponed")]);
    run(dialling(), &[(Answers("customer"), "join ana, ana is connected"), (Requeued, "drop ana")]);
    run(dialling(), &[(Ends("customer", Busy), "unreached: Busy")]);
    run(dialling(), &[(Seconds(OFFER_S - 2), "give up customer, unreached: NoAnswer")]);
    run(dialling(), &[(Ends("ana", HungUp), "ana fails: HungUp, postponed")]);
    run(callback(), &[(Ends("ana", Declined), "ana rejects: Declined, postponed")]);
    run(callback(), &[(DeskAccepts, ""), (Ends("ana", Declined), ""), (Seconds(OFFER_S), "postponed")]);
}

#[test]
fn staff_see_what_the_customer_hears() {
    let ana = || "ana".to_owned();
    for (model, progress) in [
        (Model::new(true), Progress::Waiting),
        (offered(), Progress::RingingAgent(ana())),
        (dialling(), Progress::RingingCustomer),
        (run(dialling(), &[(Answers("customer"), "join ana")]), Progress::Talking(ana())),
        (run(talking(), &[(Offered("ben"), "ring ben")]), Progress::Talking(ana())),
        (run(talking(), &[(Hold(true), "park")]), Progress::Held),
        (run(talking(), &[(Requeued, "drop ana")]), Progress::Waiting),
    ] {
        assert_eq!(model.snapshot().progress(), progress);
    }
}
