//! Checks offers against the offer rate limit: parts of.

use super::{DomainHistory, Step};
use crate::event::{Event, EventKind};
use crate::offer_rate::Pace;
use crate::{AgentId, LogTime};
use std::collections::BTreeMap;

/// The offer rate limit, and each agent's offers since it was set.
#[derive(Debug, Clone, Default)]
pub struct Recorded {
    pace: Option<Pace>,
    since: LogTime,
    offers: BTreeMap<AgentId, Vec<LogTime>>,
}

impl Recorded {
    /// Processes an event, and reports an automatic offer that exceeds the limit.
    pub(super) fn take(&mut self, event: &Event) -> Option<String> {
        match &event.kind {
            EventKind::PaceChanged { pace, .. } => {
                *self = Self { pace: *pace, since: event.at, offers: BTreeMap::new() };
                None
            }
            EventKind::AgentDeleted(agent) => {
                self.offers.remove(agent);
                None
            }
            EventKind::OfferedBecause(offered, picked) => {
                let Pace { offers, per } = self.pace?;
                let known = self.offers.entry(offered.agent).or_default();
                known.retain(|at| *at + per > event.at);
                known.push(event.at);
                (known.len() > usize::from(offers) && !picked.way.is_by_hand()).then(|| {
                    let (offer, agent) = (offered.offer, offered.agent);
                    format!("{offer} was made to {agent}, who had {offers} within {per:?} already: {known:?}")
                })
            }
            _ => None,
        }
    }
}

/// Offers of this entry beyond the offer rate limit.
pub(super) fn too_many(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let changes = |event: &Event| matches!(event.kind, EventKind::PaceChanged { .. });
    if history.paced.pace.is_none() && !step.events.iter().any(changes) {
        return Vec::new();
    }
    let mut told = history.paced.clone();
    step.events.iter().filter_map(|event| told.take(event)).collect()
}

/// Agents who are held back below the limit or for too long, or who are not held back at the limit. Checked when the
/// domain has no pending work.
pub(super) fn unduly(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let view = step.after;
    let mut told = history.paced.clone();
    for event in step.events {
        told.take(event);
    }
    let mut broken = Vec::new();
    for agent in step.agents() {
        let known = told.offers.get(&agent.id).map_or(&[][..], Vec::as_slice);
        let id = agent.id;
        match (told.pace, agent.paced_until) {
            (_, Some(until)) if until <= view.now => {
                broken.push(format!("{id} is paced until {until:?}, it is {:?}", view.now));
            }
            (None, Some(until)) => broken.push(format!("{id} is paced until {until:?} without a pace")),
            (Some(Pace { offers, per }), Some(until)) => {
                let first = until - per;
                let counted = known.iter().filter(|at| **at >= first).count();
                // The engine may also count offers from before the limit changed.
                if first > told.since && counted < usize::from(offers) {
                    broken.push(format!("{id} is paced until {until:?} for {counted} offers of {offers}"));
                }
            }
            (Some(Pace { offers, per }), None) => {
                let counted = known.iter().filter(|at| **at + per > view.now).count();
                if counted >= usize::from(offers) {
                    broken.push(format!("{id} had {counted} offers of {offers} and is not paced: {known:?}"));
                }
            }
            (None, None) => {}
        }
    }
    broken
}
