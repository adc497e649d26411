//! The Sub-flow step, which calls another flow.

use super::Behaviour;
use crate::check::settings::Check;
use crate::check::uses::{Kind, Uses};
use crate::exits::{DONE, ERROR, Exit};
use crate::format::{Step, part};
use crate::run::machine::{Machine, StepResult};

part! {
    /// Another flow, until it returns. Both have the same variables.
    #[ts(rename = "SubFlowStep")]
    pub struct SubFlow {
        flow: String,
    }
}

impl Behaviour for SubFlow {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::required(DONE), Exit::optional(ERROR)]
    }

    fn check(&self, check: &mut Check) {
        check.text("flow", &self.flow, usize::MAX);
    }

    fn uses(&self) -> Uses<'_> {
        Uses::default().naming(Kind::Flow, [&self.flow])
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if self.flow.is_empty() {
            return Err("the step names no flow".to_owned());
        }
        machine.start_flow(&self.flow)
    }
}
