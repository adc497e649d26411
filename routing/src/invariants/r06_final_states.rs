//! a terminal state is final.

use super::{DomainHistory, Promise, SOURCE, Step};
use crate::event::Subject;

/// The invariant with its check.
pub const PROMISE: Promise = Promise {
    id: "R-6",
    text: "terminal is final",
    source: SOURCE,
    prevents: "a late write revives an ended call",
    check,
};

fn check(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let mut broken = Vec::new();
    for c in step.conversations() {
        if let Some(last) = history.ended.get(&c.id)
            && c.stage != *last
        {
            broken.push(format!("{} had ended as {last:?} and is {}", c.id, c.stage.name()));
        }
    }
    for event in step.events {
        if let Subject::Conversation(id) = event.kind.subject(event.domain)
            && history.ended.contains_key(&id)
        {
            broken.push(format!("{id} had ended, and then {:?}", event.kind));
        }
    }
    broken
}
