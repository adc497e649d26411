//! The Message step, which sends a text, pictures and cards to the customer.

use super::Behaviour;
use crate::check::OnCall;
use crate::check::settings::Check;
use crate::check::uses::Uses;
use crate::exits::{Exit, NEXT};
use crate::format::{Card, Step, part};
use crate::limits::{CARDS_MAX, CHOICES_MAX, TEXT_MAX};
use crate::run::Input;
use crate::run::machine::{Machine, StepResult, exit};
use crate::spoken::{Speaker, Utterance};
use crate::template::Budget;

part! {
    /// A message to the customer.
    #[ts(rename = "MessageStep")]
    pub struct Message {
        text: String,
        /// On a call, the prompt that is played instead of the text; optional.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        prompt: String,
        /// Suggested replies, for the question or the bot that follows.
        buttons: Vec<String>,
        /// Its pictures and cards.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        #[ts(as = "Option<Vec<Card>>", optional)]
        cards: Vec<Card>,
    }
}

impl Behaviour for Message {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::required(NEXT)]
    }

    fn check(&self, check: &mut Check) {
        if self.cards.is_empty() && self.prompt.trim().is_empty() || !self.buttons.is_empty() {
            check.text("text", &self.text, TEXT_MAX);
        } else {
            check.length("text", &self.text, TEXT_MAX);
        }
        check.count("cards", self.cards.len(), CARDS_MAX);
        self.cards.iter().for_each(|card| card.check(check));
        if !self.buttons.is_empty() {
            check.names("buttons", self.buttons.iter(), CHOICES_MAX);
        }
    }

    fn uses(&self) -> Uses<'_> {
        Uses {
            texts: self.cards.iter().flat_map(Card::texts).chain([self.text.as_str()]).collect(),
            labels: &self.buttons,
            language_sample: Some(&self.text),
            needs_audio: !self.prompt.is_empty(),
            ..Uses::default()
        }
    }

    fn on_call(&self) -> Option<OnCall> {
        Some(OnCall::Skipped)
    }

    fn utterances(&self, speaker: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        Ok(vec![speaker.say(&self.prompt, &self.text)?.ok_or(OnCall::Skipped)?])
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if let Some(utterance) = machine.utterance(&self.prompt, &self.text) {
            return machine.play(utterance);
        }
        let budget = &mut Budget::of_step();
        let cards = self.cards.iter().take(CARDS_MAX).map(|card| card.filled(machine, budget));
        let cards = cards.collect::<Result<Vec<_>, _>>()?;
        if self.buttons.is_empty() {
            machine.send_translated(&self.text, &[])?;
            machine.send_cards(cards);
        } else {
            // Channels show only their last message's buttons.
            machine.send_cards(cards);
            machine.send_translated(&self.text, &self.buttons)?;
        }
        exit(NEXT)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Played | Input::Failure(_) => exit(NEXT),
            other => machine.resume_default(&other),
        }
    }
}
