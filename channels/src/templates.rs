//! Templates that a provider has approved.

use serde::{Deserialize, Serialize};
use store::{Error, Result, input as limits};

/// Characters of a blank's value.
const VALUE_MAX: usize = 1_024;

/// An approved template in one language.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "ApprovedTemplate")]
pub struct Template {
    /// Its name.
    pub name: String,
    /// Its language, as the provider writes it.
    pub language: String,
    /// Its category, which decides its price.
    pub category: String,
    /// All that the customer sees of it, with each blank as `{{KEY}}`.
    pub text: String,
    /// Its blanks, in order.
    pub blanks: Vec<Blank>,
    /// The endings of the file that it needs; empty if it has none.
    pub file_types: &'static [&'static str],
}

/// A blank of a template.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "TemplateBlank")]
pub struct Blank {
    /// Its key, which only the connector takes apart.
    pub key: String,
    /// The provider's example of its value; optional.
    pub example: String,
}

/// A template with the values of its blanks.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "FilledTemplate")]
pub struct Filled {
    /// The template's name.
    pub name: String,
    /// Its language.
    pub language: String,
    /// The values by their blanks' keys.
    pub values: limits::Fields,
}

impl Template {
    /// Checks values, and returns them on one line each: providers refuse line breaks.
    pub fn fill(&self, given: &limits::Fields) -> Result<Filled> {
        let mut values = limits::Fields::new();
        for Blank { key, .. } in &self.blanks {
            let words: Vec<&str> = given.get(key).map_or("", String::as_str).split_whitespace().collect();
            if words.is_empty() {
                return Err(Error::invalid(wording!(
                    "empty_blank",
                    "the blank '{key}' is empty: fill it in",
                    key
                )));
            }
            limits::length("blank", &words.join(" "), VALUE_MAX)?;
            values.insert(key.clone(), words.join(" "));
        }
        Ok(Filled { name: self.name.clone(), language: self.language.clone(), values })
    }

    /// The text that the customer sees.
    #[must_use]
    pub fn text_with(&self, filled: &Filled) -> String {
        replace_blanks(&self.text, |key| filled.values.get(key).cloned())
    }
}

/// Replaces each `{{NAME}}` that has a value. A value is never searched for blanks.
pub(crate) fn replace_blanks(text: &str, mut value_of: impl FnMut(&str) -> Option<String>) -> String {
    let mut pieces = text.split("{{");
    let mut replaced = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let blank = piece.split_once("}}").and_then(|(name, rest)| Some((value_of(name.trim())?, rest)));
        match blank {
            Some((value, rest)) => replaced.extend([&value, rest]),
            None => replaced.extend(["{{", piece]),
        }
    }
    replaced
}
