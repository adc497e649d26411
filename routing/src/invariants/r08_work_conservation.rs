//! R-8, work conservation: no conversation waits while an eligible agent is available and has capacity, unless that
//! capacity is reserved for a bounded time.

use super::{DomainHistory, Promise, SOURCE, Step, facts, offer_rate, presence};
use crate::Span;
use crate::domain::HELD_LONGER;

/// The invariant with its check.
pub const PROMISE: Promise = Promise {
    id: "R-8",
    text: "work conservation: no available eligible agent with room while a conversation waits, room held for a bounded time excepted",
    source: SOURCE,
    prevents: "freed slot, queued chat left waiting",
    check,
};

fn check(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let view = step.after;
    let mut broken = presence::sent_away(step, history);
    for agent in view.agents.values() {
        let Some((held, until)) = agent.held_for else { continue };
        let since = history.holds.get(&(agent.id, held)).copied().unwrap_or(view.now);
        // What the first time was not enough for has longer ones.
        let longest = Span(history.hold_max.max(view.summary.settings.hold_max).0 * HELD_LONGER);
        if until > since + longest && !history.holds.contains_key(&(agent.id, held)) {
            broken.push(format!("{} holds room for {held} until {until:?}, from {since:?}", agent.id));
        }
        if !view.conversations.get(&held).is_some_and(facts::waits) {
            broken.push(format!("{} holds room for {held}, which does not wait", agent.id));
        }
    }
    if !facts::settled(step, history) {
        return broken;
    }
    broken.extend(offer_rate::unduly(step, history));
    for c in facts::waiting(view) {
        let room = match step.touched {
            // An agent that did not change and a conversation that did not are no closer than before.
            Some(touched) if touched.conversations.binary_search(&c.id).is_err() => {
                step.agents().find(|agent| facts::eligible(view, agent, c))
            }
            _ => view.agents.values().find(|agent| facts::eligible(view, agent, c)),
        };
        if let Some(agent) = room {
            broken.push(format!(
                "{} ({} points, {}) waits while {} has {} free",
                c.id,
                c.weight.0,
                c.channel,
                agent.id,
                facts::free(view, agent, c.channel)
            ));
        }
    }
    broken
}
