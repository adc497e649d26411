//! exclusions expire.

use super::facts;
use super::{DomainHistory, Promise, SOURCE, Step, consult};
use crate::view::DomainSummary;
use crate::{EventKind, Span};

/// The invariant with its check.
pub const PROMISE: Promise = Promise {
    id: "R-12",
    text: "exclusions expire",
    source: SOURCE,
    prevents: "declined once, never offered again",
    check,
};

fn check(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let view = step.after;
    let settled = facts::settled(step, history);
    let old = step.before.map_or(&view.summary, |before| &before.summary);
    let longest = excludes_at_most(old).max(excludes_at_most(&view.summary));
    let mut broken = Vec::new();
    for c in step.conversations().filter(|c| !c.stage.is_terminal()) {
        for (agent, until) in &c.excluded {
            let known = step.before.and_then(|before| before.conversations.get(&c.id)?.excluded.get(agent));
            let cause = || {
                step.events.iter().any(|event| match &event.kind {
                    EventKind::OfferEnded { conversation, agent: a, .. } => {
                        *conversation == c.id && a == agent
                    }
                    // It was handed on, by its last owner or from that one.
                    EventKind::TransferStarted { conversation, .. }
                    | EventKind::TransferFailed { conversation, .. } => {
                        *conversation == c.id && c.last_agent == Some(*agent)
                    }
                    _ => false,
                })
            };
            let asks = consult::asker(step, c) == Some(*agent);
            if known != Some(until) && !asks && !(cause() && *until <= view.now + longest) {
                broken.push(format!("{agent} is excluded for {} until {until:?} without a reason", c.id));
            }
            if settled && *until <= view.now {
                broken.push(format!("{agent}'s exclusion for {} should have ended at {until:?}", c.id));
            }
        }
    }
    broken
}

/// The domain's longest exclusion time.
fn excludes_at_most(domain: &DomainSummary) -> Span {
    let settings = &domain.settings;
    let by_reason = domain.settings.decline_reasons.iter().map(|listed| listed.excluded);
    by_reason.fold(settings.exclude_rejected.max(settings.exclude_missed), Ord::max)
}
