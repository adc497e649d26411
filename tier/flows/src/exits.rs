//! The names of exits, and the step that an exit leads to.

use crate::format::{Flow, Step};

pub(crate) const NEXT: &str = "next";
pub(crate) const ANSWERED: &str = "answered";
pub(crate) const INVALID: &str = "invalid";
pub(crate) const TIMEOUT: &str = "timeout";
pub(crate) const OTHERWISE: &str = "otherwise";
pub(crate) const OPEN: &str = "open";
pub(crate) const CLOSED: &str = "closed";
pub(crate) const FOUND: &str = "found";
pub(crate) const REFUSED: &str = "refused";
pub(crate) const BUSY: &str = "busy";
pub(crate) const NO_ANSWER: &str = "no_answer";
/// A bot has solved the matter.
pub const SOLVED: &str = "solved";
/// A bot, or its customer, asks for a person.
pub const HAND_OVER: &str = "hand_over";
/// A bot's customer has not written in time.
pub const SILENCE: &str = "silence";
pub(crate) const DONE: &str = "done";
pub(crate) const NOBODY: &str = "nobody";
/// If this exit is not connected, the error passes to the calling flow, and finally to the fallback queue.
pub const ERROR: &str = "error";

/// An exit that a step has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Exit<'a> {
    pub name: &'a str,
    /// Whether it needs a next step.
    pub is_required: bool,
}

impl<'a> Exit<'a> {
    pub(crate) fn required(name: &'a str) -> Self {
        Self { name, is_required: true }
    }

    pub(crate) fn optional(name: &'a str) -> Self {
        Self { name, is_required: false }
    }
}

impl Flow {
    /// The name of the step that an exit leads to, by its own connection or by the flow's default for timeouts.
    pub(crate) fn next<'a>(&'a self, step: &'a Step, exit: &str) -> Option<&'a str> {
        let has_default = !self.on_timeout.is_empty() && step.kind.behaviour().silence_exit() == Some(exit);
        step.next(exit).or(has_default.then_some(self.on_timeout.as_str()))
    }
}

impl Step {
    /// All its exits, connected or not.
    #[must_use]
    pub fn possible_exits(&self) -> Vec<Exit<'_>> {
        self.kind.behaviour().exits(self)
    }

    /// The name of the step that an exit leads to.
    #[must_use]
    pub fn next(&self, exit: &str) -> Option<&str> {
        self.exits.get(exit).map(String::as_str).filter(|name| !name.is_empty())
    }
}
