//! The checker's own record of a domain's history, independent of the engine's state.

use super::offer_rate::Recorded;
use super::request_id_ages::Ages;
use super::{Step, callback, facts, presence, reoffer_backoff};
use crate::channel_rules::ChannelRule;
use crate::criteria::{Criteria, Skill};
use crate::decline::DeclineReason;
use crate::entry::Request;
use crate::event::{EventKind, Subject};
use crate::handling::Handling;
use crate::hours::{Hours, Schedule};
use crate::policy::Policy;
use crate::view::Stage;
use crate::{
    AgentId, ChannelSet, ConversationId, LogTime, OfferId, Outcome, Priority, QueueId, Rejected, RequestId,
    Span, TouchpointId, Version,
};
use std::collections::{BTreeMap, BTreeSet};

/// For how many windows an answer is kept: as long as an id can come back and be taken for new.
const WINDOWS_KEPT: u64 = 16;

/// A domain's history as the checker saw it. Grows with the run: for tests and simulations.
#[derive(Debug, Clone, Default)]
pub struct DomainHistory {
    /// First answers by request id, with the request and the log time from which on the window
    /// counts. Forgotten long after the window.
    pub answers: BTreeMap<RequestId, (Request, Outcome, LogTime)>,
    /// Their ids, in the order of that time.
    answered: BTreeSet<(LogTime, RequestId)>,
    /// Which ids are too old.
    pub(super) ages: Ages,
    /// The request window in force.
    pub window_us: u64,
    /// Conversations that were answered to a caller or announced, with their arrival.
    pub arrived: BTreeMap<ConversationId, LogTime>,
    /// What came from other domains: what it was there and its hop, and what it is here.
    pub landed: BTreeMap<(ConversationId, u32), ConversationId>,
    /// The priority that each arrived with, or was given last.
    pub priorities: BTreeMap<ConversationId, Priority>,
    /// Each conversation's criteria, if an event reported them.
    pub asked: BTreeMap<ConversationId, Criteria>,
    /// Each touchpoint's criteria, if an event reported them.
    pub asked_at: BTreeMap<TouchpointId, Criteria>,
    /// Each agent's skills, if an event reported them.
    pub skills: BTreeMap<AgentId, Vec<Skill>>,
    /// The policies of queues that were ever reported, by their numbers.
    pub policies: BTreeMap<QueueId, BTreeMap<u32, Policy>>,
    /// The rules between channels, if they were ever reported.
    pub channel_rules: Option<Vec<ChannelRule>>,
    /// Which work can be interrupted, if that was ever reported.
    pub interruptible: Option<ChannelSet>,
    /// For how long declines exclude by their reasons, if that was ever reported.
    pub decline_reasons: Option<Vec<DeclineReason>>,
    /// How the domain handles contacts, if that was ever reported.
    pub handling: Option<Handling>,
    /// The offer rate limit, and the offers of agents.
    pub(super) paced: Recorded,
    /// Signs of people, and what agents are held to.
    pub(super) presence: presence::Recorded,
    /// The callbacks that events reported.
    pub(super) calling: callback::Recorded,
    /// Who declined or missed what.
    pub(super) refusals: reoffer_backoff::Recorded,
    /// The schedules that were ever reported; `None`: deleted.
    pub schedules: BTreeMap<String, Option<Schedule>>,
    /// Each queue's hours, if an event reported them.
    pub hours: BTreeMap<QueueId, Option<Hours>>,
    /// Each queue's reported number of simultaneous offers.
    pub rings: BTreeMap<QueueId, u8>,
    /// When each assigned conversation ends automatically, if it does.
    pub work_ends: BTreeMap<ConversationId, Option<LogTime>>,
    /// Those of them that did not end.
    pub live: BTreeSet<ConversationId>,
    /// Conversations that ended, with the final state.
    pub ended: BTreeMap<ConversationId, Stage>,
    /// Queues that were made and not deleted.
    pub queues: BTreeSet<QueueId>,
    /// Agents that were made and not deleted.
    pub agents: BTreeSet<AgentId>,
    /// Agents on the break that follows too many misses, with the time before which it is not over;
    /// `None`: it has no end of its own.
    pub breaks: BTreeMap<AgentId, Option<LogTime>>,
    /// Touchpoints that were made and not deleted.
    pub touchpoints: BTreeSet<TouchpointId>,
    /// Every offer id ever seen.
    pub offers_seen: BTreeSet<OfferId>,
    /// Offers that ended.
    pub offers_ended: BTreeSet<OfferId>,
    /// The last version of every subject.
    pub versions: BTreeMap<Subject, Version>,
    /// Holds with the time at which they were first seen.
    pub holds: BTreeMap<(AgentId, ConversationId), LogTime>,
    /// The longest time for which room may be held, under any settings so far.
    pub hold_max: Span,
    /// Entries seen.
    pub entries: u64,
}

impl DomainHistory {
    /// The remembered answer of a request id, if it must still be remembered at this time.
    #[must_use]
    pub fn remembered(&self, id: RequestId, now: LogTime) -> Option<&(Request, Outcome, LogTime)> {
        self.answers.get(&id).filter(|(_, _, since)| now.0 < since.0 + self.window_us)
    }

    /// Takes the clocks of an entry in, before it is checked.
    pub(super) fn meet(&mut self, step: &Step<'_>) {
        if let Some(before) = step.before {
            self.window_us = before.summary.settings.request_window.0;
        } else {
            self.window_us = step.after.summary.settings.request_window.0;
            self.ages.whole = step.events.iter().any(|event| event.kind == EventKind::DomainCreated);
        }
        let healthy = step.before.is_none_or(|before| before.summary.quarantined.is_none());
        if let Some(id) = step.entry.request.id
            && step.entry.request.domain == step.after.summary.id
            && healthy
        {
            let refused = matches!(step.outcome, Err(Rejected::RequestTooOld { .. }));
            let taken = !refused && !self.answers.contains_key(&id);
            let (now, wall_ms) = (step.after.now, step.entry.wall_ms);
            if let Some(reference_ms) = self.ages.meet(id, now, wall_ms, self.window_us, taken) {
                let ahead = RequestId(u128::from(reference_ms) << 80)..;
                let forgotten =
                    self.answers.range(ahead).filter(|(_, (_, _, since))| since.0 + self.window_us <= now.0);
                forgotten.for_each(|(id, _)| self.ages.lose(*id));
            }
        }
    }

    /// Takes one entry into the history.
    pub fn remember(&mut self, step: &Step<'_>) {
        self.entries += 1;
        // What was answered before did nothing.
        let anew = !facts::is_repeat(step, self);
        self.presence.take(step, anew);
        self.remember_answer(step);
        self.refusals.take(step);
        for event in step.events {
            self.versions.insert(event.kind.subject(event.domain), event.version);
            self.paced.take(event);
            self.calling.take(event);
            match &event.kind {
                EventKind::QueueCreated(queue) => drop(self.queues.insert(*queue)),
                EventKind::QueueDeleted(queue) => {
                    self.queues.remove(queue);
                    self.policies.remove(queue);
                    self.hours.remove(queue);
                    self.rings.remove(queue);
                }
                EventKind::PolicyChanged { queue, number, policy, .. } => {
                    self.policies.entry(*queue).or_default().insert(*number, policy.clone());
                }
                EventKind::ChannelRulesChanged { rules, .. } => self.channel_rules = Some(rules.clone()),
                EventKind::InterruptibleChanged { channels, .. } => self.interruptible = Some(*channels),
                EventKind::DeclineReasonsChanged { reasons, .. } => {
                    self.decline_reasons = Some(reasons.clone());
                }
                EventKind::HandlingChanged { handling, .. } => self.handling = Some(handling.clone()),
                EventKind::ScheduleChanged { name, schedule, .. } => {
                    self.schedules.insert(name.clone(), schedule.clone());
                }
                EventKind::RingChanged { queue, agents, .. } => {
                    self.rings.insert(*queue, *agents);
                }
                EventKind::HoursChanged { queue, hours, .. } => {
                    self.hours.insert(*queue, hours.clone());
                }
                EventKind::AgentCreated(agent) => drop(self.agents.insert(*agent)),
                EventKind::AgentDeleted(agent) => {
                    self.agents.remove(agent);
                    self.skills.remove(agent);
                    self.breaks.remove(agent);
                }
                EventKind::PresenceChanged { agent, .. } => match facts::break_begun(step, event) {
                    Some(until) => drop(self.breaks.insert(*agent, until)),
                    None => drop(self.breaks.remove(agent)),
                },
                EventKind::TouchpointCreated(touchpoint) => drop(self.touchpoints.insert(*touchpoint)),
                EventKind::TouchpointDeleted(touchpoint) => {
                    self.touchpoints.remove(touchpoint);
                    self.asked_at.remove(touchpoint);
                }
                EventKind::Arrived { conversation, priority, .. } => {
                    self.arrived.insert(*conversation, event.at);
                    self.priorities.insert(*conversation, *priority);
                    self.live.insert(*conversation);
                }
                EventKind::Resumed { conversation, arrived_at, .. } => {
                    self.arrived.insert(*conversation, *arrived_at);
                }
                EventKind::ArrivedFrom { conversation, from, priority, age, hop, .. } => {
                    self.arrived.insert(*conversation, event.at - *age);
                    self.priorities.insert(*conversation, *priority);
                    self.live.insert(*conversation);
                    self.landed.insert((*from, *hop), *conversation);
                }
                EventKind::Reprioritised { conversation, priority, .. } => {
                    self.priorities.insert(*conversation, *priority);
                }
                EventKind::SkillsChanged { agent, skills, .. } => {
                    self.skills.insert(*agent, skills.clone());
                }
                EventKind::TouchpointCriteriaChanged { touchpoint, criteria, .. } => {
                    self.asked_at.insert(*touchpoint, criteria.clone());
                }
                EventKind::CriteriaChanged { conversation, criteria, .. } => {
                    self.asked.insert(*conversation, criteria.clone());
                }
                EventKind::Offered(offered) | EventKind::OfferedBecause(offered, _) => {
                    self.offers_seen.insert(offered.offer);
                }
                EventKind::OfferEnded { offer, .. } => drop(self.offers_ended.insert(*offer)),
                EventKind::Assigned { conversation, .. }
                | EventKind::Wrapping { conversation, .. }
                | EventKind::WrapUpExtended { conversation, .. } => {
                    let settings = &step.after.summary.settings;
                    let ends = facts::work_ends_by(event, settings, *conversation);
                    self.work_ends.insert(*conversation, ends.flatten());
                }
                EventKind::Released { conversation, .. } => drop(self.work_ends.remove(conversation)),
                EventKind::Ended { conversation, ending, .. } => {
                    self.work_ends.remove(conversation);
                    self.live.remove(conversation);
                    self.ended.entry(*conversation).or_insert_with(|| Stage::Ended(ending.clone()));
                }
                _ => {}
            }
        }
        let held: BTreeMap<_, _> = step
            .after
            .agents
            .values()
            .filter_map(|agent| agent.held_for.map(|(conversation, _)| (agent.id, conversation)))
            .map(|key| (key, *self.holds.get(&key).unwrap_or(&step.after.now)))
            .collect();
        self.holds = held;
        self.hold_max = self.hold_max.max(step.after.summary.settings.hold_max);
        self.window_us = step.after.summary.settings.request_window.0;
    }

    fn remember_answer(&mut self, step: &Step<'_>) {
        use crate::Rejected::{Quarantined, RequestIdReused, RequestTooOld, UnknownDomain};
        let Some(id) = step.entry.request.id else { return };
        let refused_before_it_counts =
            matches!(step.outcome, Err(RequestTooOld { .. } | RequestIdReused | UnknownDomain | Quarantined));
        if step.entry.request.domain != step.after.summary.id
            || refused_before_it_counts
            || step.after.summary.quarantined.is_some()
            || (self.answers.contains_key(&id) && !self.ages.is_lost(id))
        {
            return;
        }
        let now = step.after.now;
        let span_us = WINDOWS_KEPT * self.window_us;
        let is_past = |(since, id): &(LogTime, RequestId)| self.ages.is_past(*id, *since, now, span_us);
        while self.answered.first().is_some_and(is_past)
            && let Some((_, gone)) = self.answered.pop_first()
        {
            self.answers.remove(&gone);
        }
        let since = self.ages.answered(id, now);
        if let Some((_, _, former)) =
            self.answers.insert(id, (step.entry.request.clone(), step.outcome.clone(), since))
        {
            self.answered.remove(&(former, id));
        }
        self.answered.insert((since, id));
    }
}
