//! A header such as `text/plain; charset=utf-8`, with the long and encoded values of RFC 2231.

use super::{charset, encoded_words, transfer};
use std::collections::BTreeMap;

const PARAMETERS_MAX: usize = 100;

#[derive(Default)]
pub struct Parameters {
    /// What stands before the first semicolon, in lower case.
    pub kind: String,
    values: BTreeMap<String, String>,
}

impl Parameters {
    pub fn parse(header: &str) -> Self {
        let (kind, mut rest) = header.split_at(header.find([';', ' ', '\t', '(']).unwrap_or(header.len()));
        let mut values = BTreeMap::new();
        for _ in 0..PARAMETERS_MAX {
            let Some((before, after)) = rest.split_once('=') else { break };
            let name = before.trim_end().rsplit([';', ' ', '\t']).next().unwrap_or_default();
            rest = after.trim_start();
            let value = take_value(&mut rest);
            values.entry(name.to_ascii_lowercase()).or_insert(value);
        }
        Self { kind: kind.trim_matches('"').to_ascii_lowercase(), values }
    }

    /// A value as it is written; empty if it is missing.
    pub fn get(&self, name: &str) -> &str {
        self.values.get(name).map_or("", String::as_str)
    }

    /// A machine-readable value, which may use the encodings of RFC 2231. Empty if it is missing.
    pub fn value(&self, name: &str) -> String {
        self.values.get(name).cloned().or_else(|| self.extended(name)).unwrap_or_default()
    }

    /// A value that is a single word, in lower case.
    pub fn word(&self, name: &str) -> String {
        let value = self.value(name);
        let word = value.split_whitespace().next().unwrap_or_default();
        word.trim_matches(['\'', '"', ',']).to_ascii_lowercase()
    }

    /// A human-readable value, joined and decoded.
    pub fn text(&self, name: &str) -> Option<String> {
        let text = self.extended(name).unwrap_or_else(|| self.get(name).to_owned());
        Some(encoded_words::decode(&text)).filter(|text| !text.is_empty())
    }

    fn extended(&self, name: &str) -> Option<String> {
        self.values.keys().find(|key| key.starts_with(name))?;
        let mut declared = String::new();
        let mut bytes = Vec::new();
        let numbered = (0..self.values.len() + 1).map(|number| format!("{name}*{number}"));
        for key in std::iter::once(name.to_owned()).chain(numbered) {
            if let Some(mut encoded) = self.values.get(&format!("{key}*")).map(String::as_str) {
                if let [set, _language, rest] = encoded.splitn(3, '\'').collect::<Vec<_>>()[..]
                    && bytes.is_empty()
                {
                    declared = set.to_ascii_lowercase();
                    encoded = rest;
                }
                bytes.extend(transfer::unescape(encoded, b'%'));
            } else if key != name {
                bytes.extend(self.get(&key).bytes());
            }
        }
        (!bytes.is_empty()).then(|| charset::decode(&bytes, &declared))
    }
}

fn take_value(rest: &mut &str) -> String {
    let Some(quoted) = rest.strip_prefix('"') else {
        let (value, after) = rest.split_once(';').unwrap_or((rest, ""));
        *rest = after;
        return value.trim_end().to_owned();
    };
    let mut value = String::new();
    let mut characters = quoted.chars();
    while let Some(character) = characters.next() {
        match character {
            '"' => break,
            // Before anything else it is part of a Windows path.
            '\\' if characters.as_str().starts_with(['"', '\\']) => value.extend(characters.next()),
            _ => value.push(character),
        }
    }
    *rest = characters.as_str();
    value
}
