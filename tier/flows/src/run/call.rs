//! The steps that end a call instead of letting it wait: a link by SMS, and a callback.

use super::machine::{Course, Machine, Move};
use super::state::Phase;
use super::{Effect, Ending, Place, Run};
use crate::Program;
use crate::exits::TIMEOUT;
use crate::facts::Figures;
use crate::format::{Action, Assign, Callback, SendLink};
use crate::limits::{LINK_TEXT_MAX, REQUEST_MAX_S};
use crate::plain::cut;

/// Whether a run waits for agents, and would book a callback in the same line when that wait runs out. The call then
/// need not leave the line.
#[must_use]
pub fn keeps_place(program: &Program, run: &Run) -> bool {
    let next = program.step(&run.place).and_then(|step| step.next(TIMEOUT));
    let next = next.and_then(|name| program.step(&Place { step: name.to_owned(), ..run.place.clone() }));
    let is_callback = next
        .is_some_and(|step| matches!(&step.action, Action::Callback(callback) if callback.queue.is_empty()));
    is_callback && run.phase == Phase::Queued && run.facts.caller().is_some()
}

impl Machine<'_> {
    pub(super) fn caller(&self) -> Result<&str, String> {
        if !self.run.facts.is_call() {
            return Err("this step needs a call".to_owned());
        }
        self.run.facts.caller().ok_or_else(|| "the caller's number is withheld".to_owned())
    }

    pub(super) fn send_link(&mut self, send: &SendLink) -> Course {
        self.caller()?;
        let text = cut(&self.fill(&send.text)?, LINK_TEXT_MAX);
        self.effects.push(Effect::SendLink(SendLink { text, ..send.clone() }));
        self.wait(Phase::Sending, REQUEST_MAX_S)
    }

    pub(super) fn end_with_link(&mut self, send: &SendLink) -> Move {
        self.end(Ending::LinkSent, send.leads_to.clone());
        Move::Stay
    }

    pub(super) fn book(&mut self, callback: &Callback, figures: &Figures) -> Course {
        if !figures.has_callbacks {
            return Err("callbacks are disabled: enable them under Administration → Settings".to_owned());
        }
        self.effects.push(Effect::Callback(self.assignment_of(callback)));
        self.run.turn += 1;
        self.run.phase = Phase::Booking;
        self.run.due_at = None;
        Ok(Move::Stay)
    }

    pub(super) fn end_callback(&mut self, ending: Ending, callback: &Callback) -> Move {
        self.end_routed(ending, &self.assignment_of(callback))
    }

    fn assignment_of(&self, callback: &Callback) -> Assign {
        if !callback.queue.is_empty() {
            return Assign { queues: vec![callback.queue.clone()], ..Assign::default() };
        }
        let passed = self.run.path.iter().rev().filter_map(|passage| self.program.step(&passage.place));
        let mut assignments = passed.filter_map(|step| match &step.action {
            Action::Assign(assign) => Some(assign.clone()),
            _ => None,
        });
        let last = assignments.next().unwrap_or_default();
        Assign { queues: self.queues(&last), wait_s: 0, ..last }
    }
}
