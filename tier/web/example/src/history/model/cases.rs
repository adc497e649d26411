//! The cases that a day's completed conversations have solved, and the backlog that they made until then.
//!
//! A day depends on no other, so the model cannot play a customer who comes back or a deadline that passes. The
//! milliseconds of a conversation's end choose the few cases to which that has happened.

use super::calendar::Day;
use channels::Channel;
use messages::cases::policy::TargetKind;
use reports::history::{BacklogHour, Facts, Leg, SlaResult, Solution};
use std::collections::BTreeMap;

/// One case in so many.
const REOPENED_EVERY: i64 = 13;
const LATE_EVERY: i64 = 11;
const HOUR_MS: i64 = 3_600_000;

/// Adds them to the day's facts. `policy` is the id of the SLA policy for e-mail.
pub(super) fn solve(facts: &mut Facts, policy: &str) {
    for leg in &facts.legs {
        let Some(resolution_ms) = leg.resolution_ms else { continue };
        let has_policy = leg.channel == Channel::Email;
        let solution = solution(leg, resolution_ms, if has_policy { policy } else { "" });
        if has_policy {
            facts.sla_results.push(first_reply(&solution));
        }
        facts.solutions.push(solution);
    }
}

/// Adds the cases that are unsolved at the start of each of the day's hours.
pub(super) fn count_backlog(facts: &mut Facts, day: Day) {
    let mut hours = BTreeMap::new();
    for leg in &facts.legs {
        let first_hour = (leg.waiting_at / HOUR_MS + 1) * HOUR_MS;
        for began_at in (first_hour..leg.ended_at).step_by(HOUR_MS as usize) {
            let (queue, channel) = (leg.queue.clone(), leg.channel);
            let id = format!("{} {queue} {}", day.date, channel.word());
            let empty = BacklogHour { began_at, id: id.clone(), queue, channel, ..BacklogHour::default() };
            let hour = hours.entry((began_at, id)).or_insert(empty);
            hour.unsolved += 1;
            hour.overdue += i64::from(channel == Channel::Email && leg.ended_at % LATE_EVERY == 0);
        }
    }
    facts.backlog_hours = hours.into_values().collect();
}

fn solution(leg: &Leg, resolution_ms: i64, policy: &str) -> Solution {
    Solution {
        case_id: leg.conversation.clone(),
        id: leg.conversation.clone(),
        conversation: leg.conversation.clone(),
        queue: leg.queue.clone(),
        agent: leg.agent.clone(),
        channel: leg.channel,
        touchpoint: leg.touchpoint.clone(),
        priority: leg.priority,
        policy: policy.to_owned(),
        happened_at: leg.ended_at,
        resolution_ms,
        is_first_contact: true,
        is_reopened: leg.ended_at % REOPENED_EVERY == 0,
        ..Solution::default()
    }
}

fn first_reply(solution: &Solution) -> SlaResult {
    let Solution {
        case_id,
        id,
        conversation,
        queue,
        agent,
        channel,
        touchpoint,
        priority,
        policy,
        happened_at,
        ..
    } = solution.clone();
    SlaResult {
        case_id,
        id,
        conversation,
        queue,
        agent,
        channel,
        touchpoint,
        priority,
        policy,
        happened_at,
        target: TargetKind::FirstReply,
        is_met: happened_at % LATE_EVERY != 0,
        ..SlaResult::default()
    }
}
