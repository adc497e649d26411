//! A prompt, and the ways to refer to one.

use crate::encryption::hash;
use crate::{Error, Result};
use serde::Serialize;
use unicode_normalization::UnicodeNormalization;

/// The rate of all stored audio. A sample takes one byte.
pub const SAMPLES_PER_SECOND: i64 = 8_000;

words! {
    /// Where a prompt's audio came from.
    #[derive(ts_rs::TS)]
    #[ts(rename = "PromptSource")]
    pub enum Source { Uploaded = "uploaded", Recorded = "recorded", Text = "text" }
}

record! {
    /// A prompt without its audio.
    #[derive(ts_rs::TS)]
    #[ts(rename = "VoicePrompt")]
    pub struct Prompt in "prompt" {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        pub name: String,
        pub language: String,
        pub text: String,
        #[serde(skip)]
        pub name_key: String,
        #[serde(skip)]
        pub text_key: String,
        pub source: Source,
        #[serde(skip)]
        pub voice: String,
        pub clip: String,
        pub samples: i64,
        pub changed_at: i64,
    }
}

impl Prompt {
    pub(super) fn is_in_library(&self) -> bool {
        !self.name.is_empty()
    }
}

/// What a flow or a setting asks to be played.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reference {
    /// A prompt of the library.
    Name(String),
    /// The prompt of the library that has these words, or else the audio that was made from them.
    Text(String),
}

impl Reference {
    /// A hash that ignores case, spacing, and the encoding of accents.
    #[must_use]
    pub fn key(&self) -> String {
        let (kind, text) = match self {
            Self::Name(name) => ("name", name),
            Self::Text(text) => ("text", text),
        };
        let text: String = text.to_lowercase().replace('’', "'").nfc().collect();
        let words: Vec<&str> = text.split_whitespace().collect();
        hash(format!("{kind} {}", words.join(" ")))
    }
}

/// A text to be spoken.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, ts_rs::TS)]
#[ts(rename = "SpokenSentence")]
pub struct Sentence {
    /// Its words.
    pub text: String,
    /// The code of its language, which chooses the voice. It may be empty.
    pub language: String,
}

impl Sentence {
    /// The reference that finds its audio.
    #[must_use]
    pub fn reference(&self) -> Reference {
        Reference::Text(self.text.clone())
    }
}

/// A language's code in its usual spelling, such as `pt-BR` for `PT_br`. It may be empty.
pub fn checked_language(typed: &str) -> Result<String> {
    let code = typed.trim().to_ascii_lowercase();
    if code.is_empty() {
        return Ok(code);
    }
    let mut parts: Vec<String> = code.split(['-', '_']).map(str::to_owned).collect();
    let is_part = |part: &String| {
        (2..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };
    let starts_well = parts[0].len() <= 3 && parts[0].bytes().all(|byte| byte.is_ascii_lowercase());
    if !starts_well || parts.len() > 3 || !parts.iter().all(is_part) {
        return Err(Error::invalid(wording!(
            "prompt_language",
            "give the language as a code, such as en, es or pt-BR"
        )));
    }
    for region in parts.iter_mut().skip(1).filter(|part| part.len() == 2) {
        region.make_ascii_uppercase();
    }
    Ok(parts.join("-"))
}
