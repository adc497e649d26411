//! The exits of each kind of step.

use crate::format::{Action, Expected, Step};

pub(crate) const NEXT: &str = "next";
pub(crate) const ANSWERED: &str = "answered";
pub(crate) const INVALID: &str = "invalid";
pub(crate) const TIMEOUT: &str = "timeout";
pub(crate) const OTHERWISE: &str = "otherwise";
pub(crate) const OPEN: &str = "open";
pub(crate) const CLOSED: &str = "closed";
pub(crate) const FOUND: &str = "found";
pub(crate) const REFUSED: &str = "refused";
/// A bot has solved the matter.
pub const SOLVED: &str = "solved";
/// A bot, or its customer, asks for a person.
pub const HAND_OVER: &str = "hand_over";
/// A bot's customer has not written in time.
pub const SILENCE: &str = "silence";
pub(crate) const DONE: &str = "done";
pub(crate) const NOBODY: &str = "nobody";
/// Without a next step it leads to the caller's `error`, and at last to the fallback queue.
pub const ERROR: &str = "error";

/// An exit that a step has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Exit<'a> {
    /// Its name.
    pub name: &'a str,
    /// Whether it needs a next step.
    pub is_required: bool,
}

impl Step {
    /// All its exits, connected or not.
    #[must_use]
    pub fn possible_exits(&self) -> Vec<Exit<'_>> {
        let required = |name| Exit { name, is_required: true };
        let optional = |name| Exit { name, is_required: false };
        match &self.action {
            Action::Message(_) | Action::Wait(_) => vec![required(NEXT)],
            Action::Question(question) => {
                let labels = if question.expects == Expected::Choice { &question.choices[..] } else { &[] };
                let is_covered = !labels.is_empty() && labels.iter().all(|label| self.next(label).is_some());
                let answered = Exit { name: ANSWERED, is_required: !is_covered };
                let choices = labels.iter().map(|label| optional(label));
                choices.chain([answered, required(INVALID), required(TIMEOUT), optional(ERROR)]).collect()
            }
            Action::Condition(condition) => {
                let branches = condition.branches.iter().map(|branch| required(&branch.name));
                branches.chain([required(OTHERWISE), optional(ERROR)]).collect()
            }
            Action::Split(split) => split.shares.iter().map(|share| required(&share.name)).collect(),
            Action::Hours(_) => vec![required(OPEN), required(CLOSED), optional(ERROR)],
            Action::Set(_) => vec![required(NEXT), optional(ERROR)],
            Action::LookUp(_) => vec![required(FOUND), required(REFUSED), optional(ERROR)],
            Action::Act(act) if act.wait_s > 0 => vec![required(NEXT), optional(ERROR)],
            Action::Act(_) => vec![required(NEXT)],
            Action::Bot(_) => vec![required(SOLVED), required(HAND_OVER), required(SILENCE), optional(ERROR)],
            Action::SubFlow(_) => vec![required(DONE), optional(ERROR)],
            Action::Assign(assign) if assign.wait_s > 0 => {
                vec![optional(NOBODY), required(TIMEOUT), optional(ERROR)]
            }
            Action::Assign(_) => vec![optional(NOBODY), optional(ERROR)],
            Action::SendLink(_) | Action::Callback(_) => vec![optional(ERROR)],
            Action::Return(_) | Action::Close(_) => Vec::new(),
        }
    }

    /// The name of the step that an exit leads to.
    #[must_use]
    pub fn next(&self, exit: &str) -> Option<&str> {
        self.exits.get(exit).map(String::as_str).filter(|name| !name.is_empty())
    }

    /// Whether a run has waited for its customer, or for some time, when it takes an exit.
    pub(crate) fn waits_before(&self, exit: &str) -> bool {
        match self.action {
            Action::Question(_) => exit != ERROR,
            Action::Wait(_) | Action::Bot(_) => true,
            Action::Assign(_) => exit == TIMEOUT,
            _ => false,
        }
    }
}
