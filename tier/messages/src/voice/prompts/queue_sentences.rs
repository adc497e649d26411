//! The sentences that a queue speaks. Positions and waits are rounded, so that all of them can be prepared or recorded.

use super::prompt::{Sentence, checked_language};
use crate::base::limits;
use crate::{Error, Result};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use texts::{Language, text};

/// A position up to this one is told exactly.
const EXACT_POSITION_MAX: u64 = 10;
/// Beyond that, the caller hears that at least so many are ahead.
const CALLERS_AHEAD: [u64; 4] = [EXACT_POSITION_MAX, 20, 50, 100];
const WAIT_MINUTES_MAX: u64 = 30;
/// A wait is rounded up to one of these.
const WAIT_MINUTES: [u64; 7] = [2, 3, 5, 10, 15, 20, WAIT_MINUTES_MAX];
const PLACEHOLDER: &str = "{number}";

words! {
    /// A kind of sentence, whose wording administrators can change.
    #[derive(ts_rs::TS)]
    #[ts(rename = "QueuePhrase")]
    pub enum Phrase {
        Next = "next",
        Position = "position",
        FarPosition = "far_position",
        ShortWait = "short_wait",
        Wait = "wait",
        LongWait = "long_wait",
        CallbackOffer = "callback_offer",
        CallbackBooked = "callback_booked",
        CallbackRefused = "callback_refused",
    }
}

/// The built-in wording of each phrase.
#[must_use]
pub fn built_in(language: Language) -> BTreeMap<Phrase, &'static str> {
    let texts = [
        (Phrase::Next, text!("queue_audio.next")),
        (Phrase::Position, text!("queue_audio.position")),
        (Phrase::FarPosition, text!("queue_audio.far_position")),
        (Phrase::ShortWait, text!("queue_audio.short_wait")),
        (Phrase::Wait, text!("queue_audio.wait")),
        (Phrase::LongWait, text!("queue_audio.long_wait")),
        (Phrase::CallbackOffer, text!("queue_audio.callback_offer")),
        (Phrase::CallbackBooked, text!("queue_audio.callback_booked")),
        (Phrase::CallbackRefused, text!("queue_audio.callback_refused")),
    ];
    texts.into_iter().map(|(phrase, text)| (phrase, text.in_language(language))).collect()
}

/// A phrase with its number: a position, minutes or a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Announcement(pub Phrase, pub u64);

impl Announcement {
    /// What a caller is told about a position, which counts from 1.
    #[must_use]
    pub fn of_position(position: u64) -> Self {
        match CALLERS_AHEAD.into_iter().rfind(|ahead| *ahead < position) {
            Some(ahead) => Self(Phrase::FarPosition, ahead),
            None if position <= 1 => Self(Phrase::Next, 1),
            None => Self(Phrase::Position, position),
        }
    }

    /// What a caller is told about an expected wait.
    #[must_use]
    pub fn of_wait(seconds: u64) -> Self {
        match WAIT_MINUTES.into_iter().find(|minutes| seconds <= minutes * 60) {
            _ if seconds < 60 => Self(Phrase::ShortWait, 1),
            Some(minutes) => Self(Phrase::Wait, minutes),
            None => Self(Phrase::LongWait, WAIT_MINUTES_MAX),
        }
    }

    pub(super) fn all_positions() -> impl Iterator<Item = Self> {
        (1..=EXACT_POSITION_MAX).chain(CALLERS_AHEAD.map(|ahead| ahead + 1)).map(Self::of_position)
    }

    pub(super) fn all_waits() -> impl Iterator<Item = Self> {
        let minutes = [0].into_iter().chain(WAIT_MINUTES).chain([WAIT_MINUTES_MAX + 1]);
        minutes.map(|minutes| Self::of_wait(minutes * 60))
    }
}

/// A language that a queue speaks.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct QueueLanguage {
    /// Its code.
    pub code: String,
    /// The wording of each phrase.
    pub phrases: BTreeMap<Phrase, String>,
}

impl QueueLanguage {
    /// The words of an announcement.
    #[must_use]
    pub fn sentence(&self, Announcement(phrase, number): Announcement) -> Sentence {
        let wording = self.phrases.get(&phrase).map_or("", String::as_str);
        Sentence { text: wording.replace(PLACEHOLDER, &number.to_string()), language: self.code.clone() }
    }

    /// Fills in the built-in wording. That is stored too, so that a new release cannot part a text from its audio.
    pub(super) fn checked(&self, needed: &[Announcement]) -> Result<Self> {
        let code = checked_language(&limits::required("language", &self.code)?)?;
        let built_in = code.split('-').next().and_then(Language::from_code).map(built_in).unwrap_or_default();
        let mut phrases: BTreeMap<Phrase, String> =
            built_in.into_iter().map(|(phrase, text)| (phrase, text.to_owned())).collect();
        for (phrase, typed) in &self.phrases {
            let text = limits::name("text", typed)?;
            if text.replace(PLACEHOLDER, "").contains(['{', '}']) {
                let placeholder = PLACEHOLDER;
                return Err(Error::invalid(wording!(
                    "queue_sentence_placeholder",
                    "'{text}' has an unknown placeholder: only {placeholder} is filled in",
                    text,
                    placeholder
                )));
            }
            if !text.is_empty() {
                phrases.insert(*phrase, text);
            }
        }
        if needed.iter().any(|Announcement(phrase, _)| !phrases.contains_key(phrase)) {
            return Err(Error::invalid(wording!(
                "queue_sentence_missing",
                "the language '{code}' has no built-in sentences: write each of them",
                code
            )));
        }
        Ok(Self { code, phrases })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_position_and_wait_has_a_prepared_sentence() {
        let prepared: Vec<_> = Announcement::all_positions().chain(Announcement::all_waits()).collect();
        for number in (0..4_000).chain([u64::MAX]) {
            assert!(prepared.contains(&Announcement::of_position(number)), "position {number}");
            assert!(prepared.contains(&Announcement::of_wait(number)), "{number} seconds");
        }
    }

    #[test]
    fn callers_ahead_are_rounded_down_and_waits_are_rounded_up() {
        assert_eq!(Announcement::of_position(10), Announcement(Phrase::Position, 10));
        assert_eq!(Announcement::of_position(20), Announcement(Phrase::FarPosition, 10));
        assert_eq!(Announcement::of_position(21), Announcement(Phrase::FarPosition, 20));
        assert_eq!(Announcement::of_wait(59), Announcement(Phrase::ShortWait, 1));
        assert_eq!(Announcement::of_wait(181), Announcement(Phrase::Wait, 5));
        assert_eq!(Announcement::of_wait(1_801), Announcement(Phrase::LongWait, 30));
    }
}
