//! The Wait step, which pauses the run.

use super::Behaviour;
use crate::check::settings::Check;
use crate::exits::{Exit, NEXT};
use crate::format::{Step, part};
use crate::limits::WAIT_MAX_S;
use crate::run::Input;
use crate::run::machine::{Machine, StepResult, exit};
use crate::run::state::Phase;

part! {
    /// A pause.
    #[ts(rename = "WaitStep")]
    pub struct Wait {
        wait_s: u32 = 5,
    }
}

impl Behaviour for Wait {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::required(NEXT)]
    }

    fn waits_before(&self, _: &str) -> bool {
        true
    }

    fn check(&self, check: &mut Check) {
        check.range("wait_s", self.wait_s, 1..=WAIT_MAX_S);
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        machine.wait(Phase::Sleeping, self.wait_s)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Timeout => exit(NEXT),
            other => machine.resume_default(&other),
        }
    }
}
