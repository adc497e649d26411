//! The Forward step, which connects a caller to an outside number.

use super::Behaviour;
use crate::Fault;
use crate::check::OnCall;
use crate::check::settings::Check;
use crate::check::uses::Uses;
use crate::exits::{BUSY, ERROR, Exit, NO_ANSWER, REFUSED};
use crate::format::{Step, part};
use crate::run::machine::{Machine, StepResult, Transition, exit};
use crate::run::state::Phase;
use crate::run::{Effect, Ending, Input};
use crate::spoken::{Speaker, Utterance};

/// Longer than any line lets a phone ring, so it passes only if the line reports nothing.
const RESULT_MAX_S: u32 = 240;
/// An extension has at least two digits, and a number in E.164 at most fifteen.
const DIGITS: std::ops::RangeInclusive<usize> = 2..=15;

part! {
    /// Rings a number while the caller hears music, and leaves the two alone once it answers.
    #[ts(rename = "ForwardStep")]
    pub struct Forward {
        /// A number with its country code, or an extension. It has no placeholders, so no caller can choose it.
        number: String,
    }
}

impl Forward {
    fn bare_number(&self) -> String {
        self.number.replace([' ', '-', '.', '(', ')'], "")
    }
}

impl Behaviour for Forward {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        [BUSY, NO_ANSWER, REFUSED, ERROR].map(Exit::optional).into()
    }

    fn check(&self, check: &mut Check) {
        let number = self.bare_number();
        let digits = number.strip_prefix('+').unwrap_or(&number);
        let is_number = DIGITS.contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit());
        check.unless(is_number, Fault::BadPhone);
    }

    fn uses(&self) -> Uses<'_> {
        Uses { needs_audio: true, ..Uses::default() }
    }

    fn on_call(&self) -> Option<OnCall> {
        Some(OnCall::Fails)
    }

    fn utterances(&self, _: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        Ok(Vec::new())
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if !machine.run.facts.is_spoken() {
            return Err("this step needs a call on a line that carries audio".to_owned());
        }
        machine.effects.push(Effect::Forward(self.bare_number()));
        machine.wait(Phase::Forwarding, RESULT_MAX_S)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Done(_) => {
                machine.effects.push(Effect::Forwarded);
                machine.end(Ending::Forwarded, self.bare_number());
                Ok(Transition::Stay)
            }
            Input::Busy => exit(BUSY),
            Input::Timeout => exit(NO_ANSWER),
            Input::Refused(cause) => Ok(Transition::ExitWithCause(REFUSED.to_owned(), cause)),
            other => machine.resume_default(&other),
        }
    }
}
