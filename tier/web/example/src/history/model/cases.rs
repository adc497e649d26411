//! The cases that a day's completed conversations have solved.
//!
//! A day depends on no other, so the model cannot play a customer who comes back or a deadline that passes. The
//! milliseconds of a conversation's end choose the few cases to which that has happened.

use channels::Channel;
use messages::cases::policy::TargetKind;
use reports::history::{Facts, Leg, SlaResult, Solution};

/// One case in so many.
const REOPENED_EVERY: i64 = 13;
const LATE_EVERY: i64 = 11;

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
