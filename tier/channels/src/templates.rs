//! Templates that a provider has approved.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use store::{Error, Result, validation as limits};

/// The most characters in a placeholder's value.
const VALUE_MAX: usize = 1_024;
const ENCODED_IN_PARAMETER: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
const ENCODED_IN_LINK: &AsciiSet =
    &ENCODED_IN_PARAMETER.remove(b'/').remove(b'?').remove(b'&').remove(b'=').remove(b'#');

/// An approved template in one language.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "ApprovedTemplate")]
#[allow(missing_docs)]
pub struct Template {
    pub name: String,
    /// Its language, as the provider writes it.
    pub language: String,
    /// Its category, which decides its price.
    pub category: String,
    /// All that the customer sees of it, with each placeholder as `{{KEY}}`.
    pub text: String,
    /// Its placeholders, in order.
    pub blanks: Vec<Placeholder>,
    /// The extensions of the file that it needs; empty if it has none.
    pub file_types: &'static [&'static str],
    /// The positions of its buttons that open a WhatsApp Flow, from 0.
    #[serde(skip)]
    pub flow_buttons: Vec<usize>,
}

/// A placeholder of a template.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "TemplatePlaceholder")]
#[allow(missing_docs)]
pub struct Placeholder {
    /// Its key, which only the connector takes apart.
    pub key: String,
    /// The provider's example of its value. May be empty.
    pub example: String,
    #[serde(skip)]
    pub placement: Placement,
}

/// Where a value goes, which decides how it is encoded.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Placement {
    /// Into a text.
    #[default]
    Text,
    /// At the end of a link. The value may have a path and a query of its own.
    LinkEnd,
    /// Into one parameter of a link's query.
    LinkParameter,
}

impl Placement {
    /// A value that was pasted from a link is not encoded twice.
    fn encode(self, value: &str) -> String {
        let set = match self {
            Self::Text => return value.to_owned(),
            Self::LinkEnd => ENCODED_IN_LINK,
            Self::LinkParameter => ENCODED_IN_PARAMETER,
        };
        let mut pieces = value.split('%');
        let mut encoded = utf8_percent_encode(pieces.next().unwrap_or_default(), set).to_string();
        for piece in pieces {
            let is_escape = piece.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
            encoded += if is_escape { "%" } else { "%25" };
            encoded.extend(utf8_percent_encode(piece, set));
        }
        encoded
    }
}

/// A template with the values of its placeholders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "FilledTemplate")]
#[allow(missing_docs)]
pub struct FilledTemplate {
    /// The template's name.
    pub name: String,
    pub language: String,
    /// The values by their placeholders' keys.
    pub values: limits::Fields,
    /// Copied from the template: the request must name each of these buttons.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(skip)]
    pub flow_buttons: Vec<usize>,
}

impl Template {
    /// Checks values, and returns them on one line each: providers reject line breaks.
    pub fn fill(&self, given: &limits::Fields) -> Result<FilledTemplate> {
        let mut values = limits::Fields::new();
        for Placeholder { key, placement, .. } in &self.blanks {
            let words: Vec<&str> = given.get(key).map_or("", String::as_str).split_whitespace().collect();
            if words.is_empty() {
                return Err(Error::invalid(wording!(
                    "empty_blank",
                    "the variable '{key}' is empty: fill it in",
                    key
                )));
            }
            limits::length("variable", &words.join(" "), VALUE_MAX)?;
            values.insert(key.clone(), placement.encode(&words.join(" ")));
        }
        Ok(FilledTemplate {
            name: self.name.clone(),
            language: self.language.clone(),
            values,
            flow_buttons: self.flow_buttons.clone(),
        })
    }

    /// The text that the customer sees.
    #[must_use]
    pub fn text_with(&self, filled: &FilledTemplate) -> String {
        replace_placeholders(&self.text, |key| filled.values.get(key).cloned())
    }
}

/// Replaces each `{{NAME}}` that has a value. A value is never searched for placeholders.
pub(crate) fn replace_placeholders(text: &str, mut value_of: impl FnMut(&str) -> Option<String>) -> String {
    let mut pieces = text.split("{{");
    let mut replaced = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let placeholder =
            piece.split_once("}}").and_then(|(name, rest)| Some((value_of(name.trim())?, rest)));
        match placeholder {
            Some((value, rest)) => replaced.extend([&value, rest]),
            None => replaced.extend(["{{", piece]),
        }
    }
    replaced
}
