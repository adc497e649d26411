//! The Message step, which sends a text to the customer.

use super::Behaviour;
use crate::check::OnCall;
use crate::check::settings::Check;
use crate::check::uses::Uses;
use crate::exits::{Exit, NEXT};
use crate::format::{Step, part};
use crate::limits::{CHOICES_MAX, TEXT_MAX};
use crate::run::machine::{Machine, StepResult, exit};

part! {
    /// A message to the customer.
    #[ts(rename = "MessageStep")]
    pub struct Message {
        text: String,
        /// Suggested replies, for the question or the bot that follows.
        buttons: Vec<String>,
    }
}

impl Behaviour for Message {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::required(NEXT)]
    }

    fn check(&self, check: &mut Check) {
        check.text("text", &self.text, TEXT_MAX);
        if !self.buttons.is_empty() {
            check.names("buttons", self.buttons.iter(), CHOICES_MAX);
        }
    }

    fn uses(&self) -> Uses<'_> {
        Uses {
            texts: vec![&self.text],
            labels: &self.buttons,
            language_sample: Some(&self.text),
            ..Uses::default()
        }
    }

    fn on_call(&self) -> Option<OnCall> {
        Some(OnCall::Skipped)
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        machine.send_text(&self.text, &self.buttons)?;
        exit(NEXT)
    }
}
