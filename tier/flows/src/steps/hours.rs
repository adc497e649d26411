//! The Opening hours step, which checks whether a queue is open.

use super::Behaviour;
use crate::check::settings::Check;
use crate::check::uses::{Kind, Uses};
use crate::exits::{CLOSED, ERROR, Exit, OPEN};
use crate::format::{Step, part};
use crate::run::machine::{Machine, StepResult, exit};
use crate::run::{Input, Request};

part! {
    /// The opening hours of a queue.
    #[ts(rename = "HoursStep")]
    pub struct Hours {
        queue: String,
    }
}

impl Behaviour for Hours {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::required(OPEN), Exit::required(CLOSED), Exit::optional(ERROR)]
    }

    fn check(&self, check: &mut Check) {
        check.text("queue", &self.queue, usize::MAX);
    }

    fn uses(&self) -> Uses<'_> {
        Uses::default().naming(Kind::Queue, [&self.queue])
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        let queues = vec![self.queue.clone()];
        machine.request(Request::Figures { queues, agent: String::new(), has_waits: false }, 0)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Figures(figures) => exit(if figures.queue(&self.queue)?.open { OPEN } else { CLOSED }),
            other => machine.resume_default(&other),
        }
    }
}
