//! Concurrency-adjusted handle time: divides an agent's time among the segments that are open at once.

use reports::history::Leg;
use std::collections::BTreeMap;

pub(super) fn divide(legs: &mut [Leg]) {
    let mut by_agent = BTreeMap::<String, Vec<&mut Leg>>::new();
    for leg in legs.iter_mut().filter(|leg| leg.answered_at.is_some()) {
        by_agent.entry(leg.agent.clone()).or_default().push(leg);
    }
    by_agent.values_mut().for_each(|legs| divide_for_one_agent(legs));
}

fn divide_for_one_agent(legs: &mut [&mut Leg]) {
    let answered_at = |leg: &Leg| leg.answered_at.unwrap_or(leg.ended_at);
    let mut changes = BTreeMap::<i64, i64>::new();
    for leg in legs.iter() {
        *changes.entry(answered_at(leg)).or_default() += 1;
        *changes.entry(leg.ended_at).or_default() -= 1;
    }
    // This clock runs at 1/n of real time while the agent has n segments.
    let mut clock = BTreeMap::new();
    let (mut held, mut former, mut shared_ms) = (0, 0, 0);
    for (at, change) in changes {
        if held > 0 {
            shared_ms += (at - former) / held;
        }
        clock.insert(at, shared_ms);
        held += change;
        former = at;
    }
    for leg in legs {
        leg.shared_ms = Some(clock[&leg.ended_at] - clock[&answered_at(leg)]);
    }
}
