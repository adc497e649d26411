//! A model of a centre's day. Customers come by the hour's and the weekday's rate, and wait in order for the first free place
//! of an agent on shift. So waits, abandons and ratings follow from the staff that there is.

mod bot;
mod calendar;
mod cases;
mod centre;
mod concurrent_handling;
mod conversation;
mod desk;
mod quality_scores;
mod queueing;
mod random;
#[cfg(test)]
mod tests;

pub(super) use centre::{Agent, Centre, Flow, Queue, Touchpoint};
pub(super) use desk::{WEIGHT, planned_shifts};

use calendar::Day;
use conversation::Conversation;
use jiff::civil::Date;
use messages::Result;
use queueing::Queueing;
use random::Random;
use reports::history::{Closure, Facts};
use std::collections::BTreeMap;

/// The facts of a day, which depends on no other. Conversations that have not ended at `until` are left out.
pub(crate) fn simulate(centre: &Centre, date: Date, until: i64) -> Result<Facts> {
    let day = Day::new(centre, date)?;
    let mut random = Random::new(centre.seed, date);
    let mut queueing = Queueing::new(centre, day, &mut random);

    let mut ended = BTreeMap::new();
    // By the time of their queueing, and their number.
    let mut waiting = BTreeMap::new();
    for (number, at) in day.arrivals(centre.conversations_a_day, &mut random).into_iter().enumerate() {
        let Some(touchpoint) = random.by_weight(&centre.touchpoints, |touchpoint| touchpoint.weight) else {
            break;
        };
        let mut conversation = Conversation::start(day, number, touchpoint, at, &mut random);
        match bot::serve(&mut conversation, &mut random) {
            Some(queued_at) => waiting.insert((queued_at, number), conversation),
            None => ended.insert(number, conversation),
        };
    }
    while let Some(((at, number), mut conversation)) = waiting.pop_first() {
        match queueing.serve(&mut conversation, at, &mut random) {
            Some(queued_at) => waiting.insert((queued_at, number), conversation),
            None => ended.insert(number, conversation),
        };
    }

    let mut facts = Facts::default();
    for conversation in ended.into_values() {
        if conversation.facts.time().is_some_and(|time| *time.end() <= until) {
            facts.append(conversation.facts);
        }
    }
    concurrent_handling::divide(&mut facts.legs);
    cases::solve(&mut facts, &centre.mail_policy);
    cases::count_backlog(&mut facts, day);
    quality_scores::review_sample(&mut facts, &mut random);
    facts.presence = queueing.presence(until);
    facts.closures = closures(centre, day, until);
    Ok(facts)
}

/// The night before the day.
fn closures(centre: &Centre, day: Day, until: i64) -> Vec<Closure> {
    let (began_at, ended_at) = (day.closed_at, day.opens_at.min(until));
    let queues = centre.queues.iter().filter(|_| began_at < ended_at);
    queues.map(|queue| Closure { queue: queue.id.clone(), began_at, ended_at }).collect()
}
