//! The Callback step, which ends a call and keeps the caller's place in the queue.

use super::assign::Assign;
use super::{Behaviour, StepKind};
use crate::Program;
use crate::check::OnCall;
use crate::check::uses::{Kind, Uses};
use crate::exits::{ERROR, Exit, TIMEOUT};
use crate::facts::Figures;
use crate::format::{Step, part};
use crate::run::machine::{Machine, StepResult, Transition};
use crate::run::state::Phase;
use crate::run::{Effect, Ending, Input, Place, Request, Run};
use crate::spoken::{Speaker, Utterance};

part! {
    /// Ends a call, and keeps its caller's place in line. An agent calls back.
    #[ts(rename = "CallbackStep")]
    pub struct Callback {
        /// Empty: as the last assignment says, or else the fallback queue.
        queue: String,
        /// The prompt that is played before the hang-up; optional.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        farewell: String,
    }
}

impl Behaviour for Callback {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::optional(ERROR)]
    }

    fn uses(&self) -> Uses<'_> {
        Uses { needs_call: true, ..Uses::default() }.naming(Kind::Queue, [&self.queue])
    }

    fn utterances(&self, speaker: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        Ok(speaker.prompt(&self.farewell).into_iter().collect())
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        machine.caller()?;
        machine.request(Request::Callbacks, 0)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Figures(figures) => self.book(machine, &figures),
            Input::Done(_) => {
                machine.say_farewell(&self.farewell);
                Ok(self.assignment(machine).end_routed(machine, Ending::Callback))
            }
            Input::Taken => Ok(self.assignment(machine).end_routed(machine, Ending::Assigned)),
            Input::Timeout if machine.run.phase == Phase::Booking => {
                Err("the cluster has refused the callback".to_owned())
            }
            other => machine.resume_default(&other),
        }
    }
}

impl Callback {
    fn book(&self, machine: &mut Machine<'_>, figures: &Figures) -> StepResult {
        if !figures.has_callbacks {
            return Err("callbacks are disabled: enable them under Administration → Settings".to_owned());
        }
        machine.effects.push(Effect::Callback(self.assignment(machine)));
        machine.run.turn += 1;
        machine.run.phase = Phase::Booking;
        machine.run.due_at = None;
        Ok(Transition::Stay)
    }

    fn assignment(&self, machine: &Machine<'_>) -> Assign {
        if !self.queue.is_empty() {
            return Assign { queues: vec![self.queue.clone()], ..Assign::default() };
        }
        let passed = machine.run.path.iter().rev().filter_map(|passage| machine.program.step(&passage.place));
        let mut assignments = passed.filter_map(|step| match &step.kind {
            StepKind::Assign(assign) => Some(assign.clone()),
            _ => None,
        });
        let last = assignments.next().unwrap_or_default();
        Assign { queues: last.queues(machine), wait_s: 0, ..last }
    }
}

/// Whether a run waits for agents, and would book a callback in the same line when that wait runs out. The call then
/// need not leave the line.
#[must_use]
pub fn keeps_place(program: &Program, run: &Run) -> bool {
    let next = program.step(&run.place).and_then(|step| step.next(TIMEOUT));
    let next = next.and_then(|name| program.step(&Place { step: name.to_owned(), ..run.place.clone() }));
    let is_callback = next
        .is_some_and(|step| matches!(&step.kind, StepKind::Callback(callback) if callback.queue.is_empty()));
    is_callback && run.phase == Phase::Queued && run.facts.caller().is_some()
}
