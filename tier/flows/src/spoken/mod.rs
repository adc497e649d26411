//! Flows on lines that carry audio.
//!
//! A step that speaks makes its run wait with an [`Exchange`]. The instance that has the call plays it, and reports the
//! result as the run's next input. So no step passes before the caller has heard the one before it.

mod keypad;
mod question;
pub(crate) mod secrets;
mod speaker;

pub use keypad::Keypad;
pub(crate) use speaker::Speaker;
pub use speaker::{notes, utterances};

use crate::facts::Variables;
use crate::limits::EXCHANGE_MAX_S;
use crate::run::machine::{Machine, StepResult};
use crate::run::state::Phase;
use crate::run::{Effect, Run};
use serde::{Deserialize, Serialize};

/// One piece of audio.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "FlowUtterance")]
pub struct Utterance {
    /// Where its audio comes from.
    pub source: Source,
    /// The code of its language; empty if that is not known.
    pub language: String,
}

/// The origin of a piece of audio.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "FlowAudioSource")]
pub enum Source {
    /// The prompt with this name.
    Prompt(String),
    /// A text, whose audio is made when its flow is published.
    Text(String),
}

/// What a caller hears next, and what the run then waits for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exchange {
    /// In their order. Only the last one is essential: without its audio, the result is a failure.
    pub utterances: Vec<Utterance>,
    /// The caller's part.
    pub listens_for: ListensFor,
}

/// The caller's part of an exchange.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ListensFor {
    /// The result is `Played`.
    Nothing,
    /// The result is `Keys` or `Timeout`.
    Keys(KeyEntry),
    /// The caller speaks after a beep. The result is `Done`.
    Voicemail {
        /// The time of the beep.
        starts_at: i64,
        /// The time at which the message is cut off.
        ends_at: i64,
    },
}

/// How the keys of one answer are read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyEntry {
    /// The answer is complete with this many keys. It also ends with `#` or a pause.
    pub keys_max: usize,
    /// The wait for the first key after the prompt, and for each further key.
    pub wait_s: u32,
    /// Whether nobody may hear or record the caller meanwhile.
    pub is_secret: bool,
    /// Whether the last answer was wrong. The keys that followed it were then meant for another question.
    pub follows_mistake: bool,
}

/// What a run keeps only on a line that carries audio.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct CallerState {
    /// The answers to secret questions, until the run ends.
    pub(crate) secrets: Variables,
    /// Whether the caller has pressed nothing at a question, and has heard nothing since.
    pub(crate) is_still_waiting: bool,
    farewell: Option<Utterance>,
}

impl Run {
    /// The exchange whose result it waits for.
    #[must_use]
    pub fn exchange(&self) -> Option<&Exchange> {
        match &self.phase {
            Phase::Speaking { exchange, .. } => Some(exchange),
            _ => None,
        }
    }

    /// What the caller hears between the run's end and the hang-up.
    #[must_use]
    pub fn farewell(&self) -> Option<&Utterance> {
        self.caller_state.farewell.as_ref()
    }
}

impl Machine<'_> {
    pub(crate) fn speaker(&self) -> Result<Speaker<'_>, String> {
        let main_language = speaker::main_language(self.flow());
        Ok(Speaker { main_language, step: self.step()?, language: self.run.language() })
    }

    /// The current step's audio, if the line carries audio and the step can be spoken.
    pub(crate) fn utterance(&self, prompt: &str, text: &str) -> Option<Utterance> {
        if !self.run.facts.is_spoken() {
            return None;
        }
        self.speaker().ok()?.say(prompt, text).ok()?
    }

    /// `tries` counts a question's attempts so far.
    pub(crate) fn start_exchange(&mut self, exchange: Exchange, tries: u32) -> StepResult {
        self.run.turn += 1;
        self.run.unanswered += 1;
        self.effects.extend(exchange.utterances.iter().cloned().map(Effect::Speak));
        self.wait(Phase::Speaking { exchange, tries }, EXCHANGE_MAX_S)
    }

    pub(crate) fn play(&mut self, utterance: Utterance) -> StepResult {
        self.start_exchange(Exchange { utterances: vec![utterance], listens_for: ListensFor::Nothing }, 0)
    }

    /// Confirms a step that has ended the call. It follows the step's success, so it promises nothing that has failed.
    pub(crate) fn say_farewell(&mut self, prompt: &str) {
        let farewell = self.utterance(prompt, "");
        self.effects.extend(farewell.clone().map(Effect::Speak));
        self.run.caller_state.farewell = farewell;
    }
}
