//! Checks idle timeouts and forced statuses: parts of.

use super::{DomainHistory, Step, facts};
use crate::command::{By, Intent};
use crate::event::{Event, EventKind};
use crate::presence::IDLE;
use crate::{AgentId, Command, LogTime};
use std::collections::BTreeMap;

/// Signs of people, and what agents are held to.
#[derive(Debug, Clone, Default)]
pub struct Recorded {
    seen: BTreeMap<AgentId, LogTime>,
    forced: BTreeMap<AgentId, Intent>,
}

impl Recorded {
    /// Takes an entry in, which did something if it was carried out `anew`.
    pub(super) fn take(&mut self, step: &Step<'_>, anew: bool) {
        if let Some(agent) = shows_activity(step).filter(|_| anew) {
            self.seen.insert(agent, step.after.now);
        }
        for event in step.events {
            match &event.kind {
                EventKind::PresenceForced { agent, intent: Some(intent), .. } => {
                    self.forced.insert(*agent, intent.clone());
                }
                EventKind::PresenceForced { agent, intent: None, .. } => drop(self.forced.remove(agent)),
                EventKind::AgentDeleted(agent) => {
                    self.forced.remove(agent);
                    self.seen.remove(agent);
                }
                _ => {}
            }
        }
    }
}

/// The agent for whom the entry shows user activity.
fn shows_activity(step: &Step<'_>) -> Option<AgentId> {
    let ours = step.entry.request.domain == step.after.summary.id && step.outcome.is_ok();
    match &step.entry.request.command {
        _ if !ours => None,
        Command::NoteActivity { desk } | Command::Reject { desk, .. } => Some(desk.agent),
        Command::OpenSession { agent } | Command::SetPresence { agent, by: By::Agent(_), .. } => Some(*agent),
        _ => None,
    }
}

fn is_idle(event: &Event) -> Option<AgentId> {
    match &event.kind {
        EventKind::PresenceChanged { agent, intent: Intent::Unavailable { reason }, by: By::System }
            if reason == IDLE =>
        {
            Some(*agent)
        }
        _ => None,
    }
}

/// For R-8: agents who timed out although they had user activity or work within the timeout.
pub(super) fn sent_away(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let Some(before) = step.before else { return Vec::new() };
    let idle = step.events.iter().filter_map(|event| Some((event, is_idle(event)?)));
    let unduly = idle.filter_map(|(event, id)| {
        let agent = before.agents.get(&id)?;
        let seen = history.presence.seen.get(&id).copied().unwrap_or_default().max(agent.idle_since);
        let Some(after) = before.summary.settings.idle_timeout else {
            return Some(format!("{id} is idle, without a time-out"));
        };
        let busy = !agent.holdings.is_empty();
        (busy || seen + after > event.at).then(|| {
            format!("{id} is idle at {:?}, after {after:?}: seen at {seen:?}, work: {busy}", event.at)
        })
    });
    unduly.collect()
}

/// For R-18: agents that wait for work though nobody was at their desks for longer than the timeout. Where a domain is
/// at rest.
pub(super) fn overdue(step: &Step<'_>) -> impl Iterator<Item = String> {
    let view = step.after;
    step.agents().filter_map(move |agent| {
        view.summary.settings.idle_timeout?;
        let waits = agent.takes_offers() && agent.offers.is_empty() && agent.holdings.is_empty();
        (waits && agent.idle_at.is_none_or(|at| at <= view.now))
            .then(|| format!("{} was to be idle at {:?}, it is {:?}", agent.id, agent.idle_at, view.now))
    })
}

/// For R-19: agents that left by themselves what a supervisor holds them to.
pub(super) fn left(step: &Step<'_>, history: &DomainHistory) -> Option<String> {
    let Command::SetPresence { agent, intent, by: By::Agent(_) } = &step.entry.request.command else {
        return None;
    };
    if step.outcome.is_err() || facts::is_repeat(step, history) {
        return None;
    }
    let forced = history.presence.forced.get(agent).filter(|forced| *forced != intent)?;
    let was = step.before?.agents.get(agent).map(|before| &before.intent);
    (was != Some(intent))
        .then(|| format!("{agent} is held to {forced:?} and went from {was:?} to {intent:?}"))
}
