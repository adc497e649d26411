//! Checks that a declined or missed conversation is not offered to the same agent too soon, even if no other agent is
//! left: part of R-4.

use super::{DomainHistory, Step};
use crate::command::TransferTarget;
use crate::event::{Event, EventKind, OfferEnd};
use crate::settings::limits::EXCLUSIONS_PER_CONVERSATION_MAX;
use crate::{AgentId, ConversationId, LogTime, Span, feature_level};
use std::collections::BTreeMap;

/// How often agents declined or missed a conversation since it was last an agent's, and before when they are not asked again.
type Refused = BTreeMap<AgentId, (u32, LogTime)>;

/// The declines and misses that events reported.
#[derive(Debug, Clone, Default)]
pub struct Recorded(BTreeMap<ConversationId, Refused>);

/// The conversation of which all refusals are forgotten by an event.
fn begins_anew(event: &Event) -> Option<ConversationId> {
    match &event.kind {
        EventKind::Assigned { conversation, .. } | EventKind::Ended { conversation, .. } => {
            Some(*conversation)
        }
        EventKind::TransferStarted { conversation, target: TransferTarget::Touchpoint(_), .. } => {
            Some(*conversation)
        }
        _ => None,
    }
}

impl Recorded {
    /// Takes the events of an entry in.
    pub(super) fn take(&mut self, step: &Step<'_>) {
        for event in step.events {
            if let Some(conversation) = begins_anew(event) {
                self.0.remove(&conversation);
            } else if let EventKind::OfferEnded { conversation, agent, end, .. } = &event.kind
                && step.after.level >= feature_level::PAUSES
            {
                self.refuses(step, event.at, (*conversation, *agent), end);
            }
        }
    }

    fn refuses(&mut self, step: &Step<'_>, at: LogTime, of: (ConversationId, AgentId), end: &OfferEnd) {
        let (conversation, agent) = of;
        let listed = match end {
            OfferEnd::Rejected { reason } => {
                let mut views = step.before.into_iter().chain([step.after]);
                views.all(|view| {
                    view.summary.settings.decline_reasons.iter().any(|listed| listed.reason == *reason)
                })
            }
            OfferEnd::TimedOut | OfferEnd::NotConnected { .. } => false,
            _ => return,
        };
        // Whom it excludes, and for how long, the domain decides: nobody, where an owner keeps it, for example.
        let excluded = |view: &crate::view::DomainView| {
            let all = &view.conversations.get(&conversation)?.excluded;
            (all.len() < EXCLUSIONS_PER_CONVERSATION_MAX).then(|| all.get(&agent).copied())?
        };
        let Some(until) = excluded(step.after) else { return };
        if step.before.and_then(excluded) == Some(until) {
            return;
        }
        let (times, not_before) = self.0.entry(conversation).or_default().entry(agent).or_default();
        *times += 1;
        let pause = Span::seconds((5 << ((*times).min(7) - 1)).min(300));
        *not_before = if listed { until } else { until.min(at + pause) };
    }
}

/// This entry's automatic offers that came too soon after the agent declined or missed the conversation.
pub(super) fn too_soon(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let mut anew = Vec::new();
    let mut broken = Vec::new();
    for event in step.events {
        anew.extend(begins_anew(event));
        let EventKind::OfferedBecause(offered, picked) = &event.kind else { continue };
        if picked.way.is_by_hand() || anew.contains(&offered.conversation) {
            continue;
        }
        let refused = history.refusals.0.get(&offered.conversation);
        let known = refused.and_then(|refused| refused.get(&offered.agent));
        if let Some((times, not_before)) = known.filter(|(_, not_before)| *not_before > event.at) {
            broken.push(format!(
                "{} of {} was made to {} at {:?}, who had refused it {times} times and was to be asked again at {not_before:?}",
                offered.offer, offered.conversation, offered.agent, event.at
            ));
        }
    }
    broken
}
