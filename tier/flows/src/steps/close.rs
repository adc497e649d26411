//! The Close step, which ends the conversation without an agent.

use super::Behaviour;
use crate::check::OnCall;
use crate::check::settings::Check;
use crate::check::uses::Uses;
use crate::exits::Exit;
use crate::format::{Step, part};
use crate::limits::{NAME_MAX, TEXT_MAX};
use crate::run::machine::{Machine, StepResult, Transition};
use crate::run::{Effect, Ending, Input};
use crate::spoken::{Speaker, Utterance};

part! {
    /// Ends the conversation without an agent.
    #[ts(rename = "CloseStep")]
    pub struct Close {
        /// A last message; optional.
        text: String,
        /// On a call, the prompt that is played instead of the text; optional.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        prompt: String,
        /// The disposition in the history; optional.
        disposition: String,
    }
}

impl Behaviour for Close {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        Vec::new()
    }

    fn check(&self, check: &mut Check) {
        check.length("text", &self.text, TEXT_MAX);
        check.length("disposition", &self.disposition, NAME_MAX);
    }

    fn uses(&self) -> Uses<'_> {
        Uses {
            texts: vec![&self.text],
            language_sample: Some(&self.text),
            needs_audio: !self.prompt.is_empty(),
            ..Uses::default()
        }
    }

    fn on_call(&self) -> Option<OnCall> {
        (!self.text.trim().is_empty()).then_some(OnCall::HangsUp)
    }

    fn utterances(&self, speaker: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        Ok(speaker.say(&self.prompt, &self.text)?.into_iter().collect())
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if let Some(utterance) = machine.utterance(&self.prompt, &self.text) {
            return machine.play(utterance);
        }
        machine.send_translated(&self.text, &[])?;
        self.close(machine)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Played | Input::Failure(_) => self.close(machine),
            other => machine.resume_default(&other),
        }
    }
}

impl Close {
    fn close(&self, machine: &mut Machine<'_>) -> StepResult {
        // Some phones cannot send keys.
        if machine.run.caller_state.is_still_waiting {
            machine
                .fall_back("the caller has pressed no key, and would be cut off without a word".to_owned());
            return Ok(Transition::Stay);
        }
        machine.effects.push(Effect::Close(self.disposition.clone()));
        machine.end(Ending::Closed, self.disposition.clone());
        Ok(Transition::Stay)
    }
}
