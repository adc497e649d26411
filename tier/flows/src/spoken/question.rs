//! The Question step on a line that carries audio, where the caller answers with keys.

use super::{Exchange, KeyEntry, ListensFor, Source, Speaker, Utterance, secrets};
use crate::Fault;
use crate::check::OnCall;
use crate::check::settings::Check;
use crate::exits::{ANSWERED, INVALID, TIMEOUT};
use crate::facts::Value;
use crate::format::{Expected, Question};
use crate::limits::{KEY_WAIT_MAX_S, KEYS_MAX, NAME_MAX};
use crate::run::Input;
use crate::run::machine::{Machine, StepResult, exit};
use crate::text_normalisation::words;

const USUAL_KEYS: &str = "1234567890";
/// A text with one of these words explains its keys itself.
const PRESS_WORDS: [&str; 14] = [
    "press",
    "dial",
    "pulse",
    "pulsa",
    "marque",
    "presione",
    "oprima",
    "drucken",
    "tapez",
    "appuyez",
    "premi",
    "prema",
    "pressione",
    "tecle",
];

impl Question {
    /// The key of each choice.
    fn choice_keys(&self) -> impl Iterator<Item = char> {
        let keys = if self.keys.trim().is_empty() { USUAL_KEYS } else { &self.keys };
        keys.chars().filter(|key| !key.is_whitespace() && !",;".contains(*key))
    }

    pub(crate) fn check_keys(&self, check: &mut Check) {
        check.length("prompt", &self.prompt, NAME_MAX);
        check.range("key_wait_s", self.key_wait_s, 1..=KEY_WAIT_MAX_S);
        check.range("digits", self.digits, 0..=KEYS_MAX as u32);
        check.unless(!self.is_secret || self.expects == Expected::Code, Fault::SecretNeedsCode);
        if self.expects == Expected::Choice && !self.keys.trim().is_empty() {
            let usable = "1234567890*#".chars().filter(|key| self.keys.contains(*key));
            let counts = [usable.count(), self.choice_keys().count()];
            check.unless(counts == [self.choices.len(); 2], Fault::BadKeys);
        }
    }

    /// The question, after its text for a wrong answer if there was one.
    pub(crate) fn spoken(
        &self,
        speaker: &Speaker<'_>,
        follows_mistake: bool,
    ) -> Result<Vec<Utterance>, OnCall> {
        if matches!(self.expects, Expected::Text | Expected::Email | Expected::Date) {
            return Err(OnCall::NeedsWords);
        }
        let mut question = speaker.say(&self.prompt, &self.text)?.ok_or(OnCall::Fails)?;
        if let Source::Text(text) = &mut question.source
            && self.expects == Expected::Choice
            && !self.explains_keys(text)
        {
            for (label, key) in speaker.translation().labels_for(&self.choices).iter().zip(self.choice_keys())
            {
                text.push(' ');
                text.push_str(&instruction(&question.language, label, key));
            }
        }
        // The question can be asked again without this text.
        let retry = speaker.text(&self.retry, &speaker.translation().retry).unwrap_or_default();
        Ok(retry.filter(|_| follows_mistake).into_iter().chain([question]).collect())
    }

    fn explains_keys(&self, text: &str) -> bool {
        let words = words(text);
        words.iter().any(|word| PRESS_WORDS.contains(&word.as_str()))
            || self.choice_keys().take(self.choices.len()).all(|key| words.contains(&key.to_string()))
    }

    /// `tries` counts the silences and wrong answers so far.
    pub(crate) fn ask_aloud(
        &self,
        machine: &mut Machine<'_>,
        tries: u32,
        follows_mistake: bool,
    ) -> StepResult {
        let utterances =
            self.spoken(&machine.speaker()?, follows_mistake).map_err(|cause| cause.to_string())?;
        let keys_max = match (self.expects, self.digits) {
            (Expected::Choice, _) => 1,
            (_, 0) => KEYS_MAX,
            (_, digits) => digits as usize,
        };
        let entry =
            KeyEntry { keys_max, wait_s: self.key_wait_s, is_secret: self.is_secret, follows_mistake };
        machine.start_exchange(Exchange { utterances, listens_for: ListensFor::Keys(entry) }, tries)
    }

    pub(crate) fn resume_aloud(&self, machine: &mut Machine<'_>, input: Input, tries: u32) -> StepResult {
        let has_tries = tries + 1 < self.tries;
        let keys = match input {
            Input::Keys(keys) => keys,
            Input::Timeout if has_tries => return self.ask_aloud(machine, tries + 1, false),
            Input::Timeout => {
                machine.run.caller_state.is_still_waiting = true;
                return exit(TIMEOUT);
            }
            other => return machine.resume_default(&other),
        };
        machine.run.unanswered = 0;
        machine.run.caller_state.is_still_waiting = false;
        match self.read_keys(machine, &keys) {
            Some(value) if self.is_secret => {
                secrets::keep(machine, &self.variable, value)?;
                exit(ANSWERED)
            }
            Some(value) => {
                machine.run.message = value.to_string();
                self.accept(machine, value)
            }
            None if has_tries => self.ask_aloud(machine, tries + 1, true),
            None => exit(INVALID),
        }
    }

    fn read_keys(&self, machine: &Machine<'_>, keys: &str) -> Option<Value> {
        let keys = keys.strip_suffix('#').filter(|rest| !rest.is_empty()).unwrap_or(keys);
        if self.expects == Expected::Choice {
            let position = self.choice_keys().position(|key| keys.chars().eq([key]))?;
            return self.choices.get(position).cloned().map(Value::Text);
        }
        let has_length = !keys.is_empty() && (self.digits == 0 || keys.len() == self.digits as usize);
        if !has_length || !keys.bytes().all(|key| key.is_ascii_digit()) {
            return None;
        }
        match self.expects {
            Expected::Number => {
                let range = self.min.unwrap_or(f64::MIN)..=self.max.unwrap_or(f64::MAX);
                let number = keys.parse().ok()?;
                range.contains(&keys.parse::<f64>().ok()?).then_some(Value::Whole(number))
            }
            Expected::Phone => {
                let phone = (machine.program.addresses.phone)(keys, &machine.run.facts.country)?;
                phone.is_valid.then_some(Value::Text(phone.normal))
            }
            _ => Some(Value::Text(keys.to_owned())),
        }
    }
}

fn instruction(language: &str, label: &str, key: char) -> String {
    let (before, between, star, hash) = match language.split('-').next().unwrap_or_default() {
        "en" => ("For ", ", press", "star", "the hash key"),
        "es" => ("Para ", ", pulse", "asterisco", "almohadilla"),
        "de" => ("Für ", " drücken Sie die", "Sterntaste", "Rautetaste"),
        "fr" => ("Pour ", ", tapez", "étoile", "dièse"),
        "it" => ("Per ", ", prema", "asterisco", "cancelletto"),
        "pt" => ("Para ", ", pressione", "asterisco", "cardinal"),
        _ => ("", ":", "*", "#"),
    };
    let key = key.to_string().replace('*', star).replace('#', hash);
    format!("{before}{label}{between} {key}.")
}
