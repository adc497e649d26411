//! The Voicemail step, which records a caller's message and leaves it for a queue.

use super::Behaviour;
use crate::check::OnCall;
use crate::check::settings::Check;
use crate::check::uses::{Kind, Uses};
use crate::exits::{ERROR, Exit};
use crate::format::{Step, part};
use crate::limits::{NAME_MAX, TEXT_MAX, VOICEMAIL_MAX_S};
use crate::run::machine::{Machine, StepResult, Transition};
use crate::run::state::after;
use crate::run::{Effect, Ending, Input};
use crate::spoken::{Exchange, ListensFor, Speaker, Utterance};

part! {
    /// Records a message after a greeting and a beep, and ends the call.
    #[ts(rename = "VoicemailStep")]
    pub struct Voicemail {
        /// The greeting.
        text: String,
        /// The prompt that is played instead of the text; optional.
        prompt: String,
        /// The queue that gets the case; empty: the fallback queue.
        queue: String,
        /// The longest message.
        max_s: u32 = 120,
        /// The prompt that is played before the hang-up; optional.
        farewell: String,
    }
}

impl Behaviour for Voicemail {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::optional(ERROR)]
    }

    fn check(&self, check: &mut Check) {
        if self.prompt.trim().is_empty() {
            check.text("text", &self.text, usize::MAX);
        }
        check.length("text", &self.text, TEXT_MAX);
        check.length("prompt", &self.prompt, NAME_MAX);
        check.range("max_s", self.max_s, 5..=VOICEMAIL_MAX_S);
    }

    fn uses(&self) -> Uses<'_> {
        let texts = vec![self.text.as_str()];
        Uses { texts, language_sample: Some(&self.text), needs_audio: true, ..Uses::default() }
            .naming(Kind::Queue, [&self.queue])
    }

    fn on_call(&self) -> Option<OnCall> {
        Some(OnCall::Fails)
    }

    fn utterances(&self, speaker: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        let greeting = speaker.say(&self.prompt, &self.text)?;
        Ok(greeting.into_iter().chain(speaker.prompt(&self.farewell)).collect())
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if !machine.run.facts.is_spoken() {
            return Err("this step needs a call on a line that carries audio".to_owned());
        }
        let greeting = machine.utterance(&self.prompt, &self.text).ok_or("the greeting cannot be spoken")?;
        machine.play(greeting)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            // A caller who has heard no greeting would not know about the recording.
            Input::Failure(cause) => Err(cause),
            Input::Played => {
                let listens_for =
                    ListensFor::Voicemail { starts_at: machine.now, ends_at: after(machine.now, self.max_s) };
                machine.start_exchange(Exchange { utterances: Vec::new(), listens_for }, 0)
            }
            Input::Done(_) => {
                let queue =
                    if self.queue.is_empty() { &machine.program.main().fallback_queue } else { &self.queue };
                machine.say_farewell(&self.farewell);
                machine.effects.push(Effect::Voicemail(queue.clone()));
                machine.end(Ending::Voicemail, queue.clone());
                Ok(Transition::Stay)
            }
            other => machine.resume_default(&other),
        }
    }
}
