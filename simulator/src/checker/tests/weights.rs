//! Tests of the history checker on per-conversation weights.

use super::*;

fn weighs(number: u64, own: Option<u32>, held: Option<(u32, u32)>) -> Kind {
    let held = held.map(|(held, overdraft)| (agent(1), held, overdraft));
    Kind::WeightChanged { conversation: conv(number), own, held }
}

fn offered_for(weight: u32) -> Kind {
    let Kind::Offered { conversation, offer, agent, deadline_us, consult, .. } = offered(1, 1, 1) else {
        unreachable!("an offer")
    };
    Kind::Offered { conversation, offer, agent, weight, deadline_us, consult }
}

/// One agent on duty, and a conversation that came with this weight.
fn came(own: Option<u32>, entries: Vec<Vec<Kind>>) -> History {
    let begins = vec![vec![opened(1, 1), presence(1, true)]];
    let mut all = [begins, entries].concat();
    all[1].splice(0..0, [arrived(1), weighs(1, own, None), waiting(1)]);
    history(1, all)
}

#[test]
fn r2_an_offer_that_takes_other_points_than_it_weighs() {
    assert_eq!(check(&came(Some(20), vec![vec![offered_for(20)]])).violations, []);
    caught(&came(Some(20), vec![vec![offered_for(51)]]), Promise::R2);
    // Without one of its own it is not known what else the settings say.
    assert_eq!(check(&came(None, vec![vec![offered_for(51)]])).violations, []);
}

#[test]
fn r2_what_an_owner_holds_after_it_is_counted() {
    let taken = |weight, overdraft| {
        let accept = vec![offer_ended(1, 1, OfferEnd::Accepted), assigned(1, 1, 1)];
        came(
            Some(51),
            vec![vec![offered(1, 1, 1)], accept, vec![weighs(1, Some(99), Some((weight, overdraft)))]],
        )
    };
    assert_eq!(check(&taken(99, 0)).violations, []);
    caught(&taken(99, 3), Promise::R2);
}

/// Its channel weighs 51, for which there is no room beside a call, but it weighs less.
#[test]
fn r8_what_is_light_waits_beside_an_agent_with_little_room() {
    let busy = || {
        let accept = vec![offer_ended(1, 1, OfferEnd::Accepted), assigned(1, 1, 1)];
        vec![vec![opened(1, 1), presence(1, true)], vec![arrived(1), waiting(1), offered(1, 1, 1)], accept]
    };
    let second = |own| {
        let comes = vec![arrived(2), weighs(2, own, None), waiting(2)];
        let later = (0..4).map(|_| vec![Kind::HandlingChanged]);
        history(1, busy().into_iter().chain([comes]).chain(later).collect())
    };
    assert_eq!(check(&second(None)).violations, []);
    caught(&second(Some(49)), Promise::R8);
}
