//! For any inputs in any order, the customer hears only the right agent, and no party is left connected.

use super::model::{Input, Model};
use crate::End;
use crate::decision::ending::CALL_MAX;
use proptest::prelude::*;
use proptest::sample::select;

fn input() -> impl Strategy<Value = Input> {
    use Input::*;
    let agent = || select(&["ana", "ben"][..]);
    let line = || select(&["ana", "ben", "music", "customer"][..]);
    let end = select(&[End::HungUp, End::Busy, End::Declined, End::NoAnswer, End::Unreachable][..]);
    prop_oneof![
        8 => agent().prop_map(Offered),
        1 => agent().prop_map(Assigned),
        6 => select(&[DeskAccepts, DeskAccepts, OfferEnds, Requeued, Hold(true), Hold(false)][..]),
        1 => select(&[Booked, Closed][..]),
        2 => any::<bool>().prop_map(ClusterAway),
        4 => (line(), 1..40_u64).prop_map(|(line, seconds)| Delayed(line, seconds)),
        2 => line().prop_map(Rings),
        16 => line().prop_map(Answers),
        4 => (line(), end).prop_map(|(line, end)| Ends(line, end)),
        4 => (1..12_u64).prop_map(Seconds),
    ]
}

fn check(model: &Model) {
    let (routing, party_states) = (&model.context.routing, &model.party_states);
    let offer_of = |agent: &str| routing.offers.iter().find(|offer| offer.agent == agent);
    if let Some(agent) = party_states.talker() {
        let is_connecting = offer_of(agent).is_some_and(|offer| offer.is_accepted);
        assert!(routing.is_owner(agent) || is_connecting, "the customer hears {agent}");
        assert!(
            is_connecting || model.context.held_by.as_deref() != Some(agent),
            "a held customer hears {agent}"
        );
        assert!(party_states.music.is_none(), "the music plays on");
    }
    for agent in party_states.phones.keys() {
        assert!(routing.is_owner(agent) || offer_of(agent).is_some(), "{agent} has a phone without cause");
    }
    let known = party_states.lines().filter_map(|(_, line)| line.party.ok()).collect();
    assert_eq!(model.live, known, "the dialer has other parties than the call");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2_000))]

    #[test]
    fn a_call_keeps_its_invariants_and_ends_clean(
        (is_incoming, has_music, has_second_step, is_booked) in any::<(bool, bool, bool, bool)>(),
        inputs in prop::collection::vec(input(), 1..60),
    ) {
        let mut model = Model::new(is_incoming);
        (model.context.has_music, model.has_second_step) = (has_music, has_second_step);
        model.context.is_booked = is_booked && !is_incoming;
        model.context.routing.is_callback = model.context.is_booked;
        for input in inputs {
            model.run(input);
            if model.ending.is_some() {
                break;
            }
            check(&model);
        }
        model.run(Input::Seconds(CALL_MAX.as_secs()));
        prop_assert!(model.ending.is_some() && model.live.is_empty());
    }
}
