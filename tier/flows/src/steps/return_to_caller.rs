//! The Return step, which ends a sub-flow.

use super::Behaviour;
use crate::exits::Exit;
use crate::format::{Step, part};
use crate::run::machine::{Machine, StepResult, Transition};

part! {
    /// The end of a sub-flow. Without a caller, the fallback queue takes the conversation.
    #[ts(rename = "ReturnStep", type = "object")]
    pub struct Return {}
}

impl Behaviour for Return {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        Vec::new()
    }

    fn enter(&self, _: &mut Machine<'_>) -> StepResult {
        Ok(Transition::Return)
    }
}
