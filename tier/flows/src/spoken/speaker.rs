//! Chooses a step's audio. Publishing and runs share this code, so a run asks only for audio that was made.

use super::{Source, Utterance};
use crate::Flow;
use crate::answer::Language;
use crate::check::{Note, OnCall};
use crate::format::Step;
use crate::limits::{LANGUAGES_MAX, STEPS_MAX};
use crate::steps::translation::{Translation, closest_entry, or_main};
use crate::template::Template;

/// A step in a caller's language.
pub(crate) struct Speaker<'a> {
    pub(crate) main_language: &'a str,
    pub(crate) step: &'a Step,
    /// Empty if nothing names one.
    pub(crate) language: &'a str,
}

impl Speaker<'_> {
    pub(super) fn translation(&self) -> &Translation {
        self.step.translation(self.language)
    }

    /// The named prompt, or else the step's text. `None` if both are empty.
    pub(crate) fn say(&self, prompt: &str, text: &str) -> Result<Option<Utterance>, OnCall> {
        match self.prompt(prompt) {
            None => self.text(text, &self.translation().text),
            named => Ok(named),
        }
    }

    pub(crate) fn prompt(&self, name: &str) -> Option<Utterance> {
        let name = Some(name.trim()).filter(|name| !name.is_empty())?;
        let language = if self.language.is_empty() { self.main_language } else { self.language };
        Some(Utterance { source: Source::Prompt(name.to_owned()), language: language.to_owned() })
    }

    pub(super) fn text(&self, main: &str, translated: &str) -> Result<Option<Utterance>, OnCall> {
        let text =
            Template::lenient(or_main(translated, main)).with_defaults().ok_or(OnCall::HasPlaceholder)?;
        if text.trim().is_empty() {
            return Ok(None);
        }
        let language = match closest_entry(&self.step.translations, self.language) {
            Some((code, _)) if !translated.trim().is_empty() => code,
            _ => self.main_language,
        };
        Ok(Some(Utterance { source: Source::Text(text.trim().to_owned()), language: language.to_owned() }))
    }
}

/// The language of a flow's own texts. All of them decide, so that a short one does not get another language's voice.
pub(super) fn main_language(flow: &Flow) -> &'static str {
    Language::of_flow(flow).map_or("", Language::code)
}

/// A step's audio in each of its languages.
fn by_language(main_language: &str, step: &Step) -> impl Iterator<Item = Result<Vec<Utterance>, OnCall>> {
    let translated = step.translations.keys().take(LANGUAGES_MAX).map(String::as_str);
    let languages = std::iter::once("").chain(translated);
    languages
        .map(move |language| step.kind.behaviour().utterances(&Speaker { main_language, step, language }))
}

/// All that a flow can say, each with its step.
#[must_use]
pub fn utterances(flow: &Flow) -> Vec<(&Step, Utterance)> {
    let main_language = main_language(flow);
    let of_step =
        |step| by_language(main_language, step).flatten().flatten().map(move |utterance| (step, utterance));
    flow.steps.iter().take(STEPS_MAX).flat_map(of_step).collect()
}

/// The steps that would be silent, or would fail, on a line that carries audio.
#[must_use]
pub fn notes(flow: &Flow, has_audio: impl Fn(&Utterance) -> bool) -> Vec<Note> {
    let main_language = main_language(flow);
    let note = |step: &Step| {
        let on_call = by_language(main_language, step).find_map(|utterances| match utterances {
            Ok(utterances) => (!utterances.iter().all(&has_audio)).then_some(OnCall::LacksAudio),
            Err(on_call) => Some(on_call),
        })?;
        Some(Note { step: step.name.clone(), on_call })
    };
    flow.steps.iter().take(STEPS_MAX).filter_map(note).collect()
}
