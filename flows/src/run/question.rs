//! A question and its answers.

use super::Input;
use super::machine::{Course, Machine, exit};
use super::state::Phase;
use crate::exits::{ANSWERED, INVALID, TIMEOUT};
use crate::facts::Value;
use crate::format::{Expected, Question};
use crate::limits::FRAGMENTS_MAX;
use crate::{answer, person};

impl Machine<'_> {
    /// Asks, after some answers that did not fit.
    pub(super) fn ask(&mut self, question: &Question, text: &str, tries: u32) -> Course {
        let labels = if question.expects == Expected::Choice { &question.choices[..] } else { &[] };
        self.say_own(text, labels)?;
        // A choice reads its own numbers.
        if !labels.is_empty() {
            self.run.offered.clear();
        }
        self.wait(Phase::Asking { tries, fragments: Vec::new() }, question.timeout_s)
    }

    /// An answer that fits is taken at once. A text, or one that does not fit, may go on in further messages.
    pub(super) fn answer(&mut self, question: &Question, input: &Input) -> Course {
        let Phase::Asking { tries, mut fragments } = self.run.phase.clone() else { return exit(TIMEOUT) };
        match input {
            Input::Says(_) => {
                if question.expects != Expected::Text
                    && let Some(value) = self.read(question, &self.run.message)
                {
                    return self.accept(question, value);
                }
                fragments.push(self.run.message.clone());
                if question.expects != Expected::Text && person::is_wished(&self.run.message) {
                    return self.give_up(fragments);
                }
                if question.pause_s > 0 && fragments.len() < FRAGMENTS_MAX {
                    return self.wait(Phase::Asking { tries, fragments }, question.pause_s);
                }
            }
            Input::Pause => {}
            _ => return exit(TIMEOUT),
        }
        let joint = if question.expects == Expected::Text { "\n" } else { " " };
        match self.read(question, &fragments.join(joint)) {
            Some(value) => self.accept(question, value),
            None if tries + 1 >= question.tries => self.give_up(fragments),
            None if question.retry.trim().is_empty() => self.ask(question, &question.text, tries + 1),
            None => self.ask(question, &question.retry, tries + 1),
        }
    }

    /// The last words may be a question that a virtual agent can answer.
    fn give_up(&mut self, fragments: Vec<String>) -> Course {
        self.run.unheard = fragments;
        exit(INVALID)
    }

    fn read(&self, question: &Question, text: &str) -> Option<Value> {
        answer::read(question, text, self.program.addresses, &self.run.facts.country)
    }

    fn accept(&mut self, question: &Question, value: Value) -> Course {
        let label = value.to_string();
        let has_own_exit = question.expects == Expected::Choice && self.step()?.next(&label).is_some();
        self.run.offered.clear();
        self.set(&question.variable, value)?;
        exit(if has_own_exit { &label } else { ANSWERED })
    }
}
