//! The texts and numbers in a request, by which it names the things that it changes.

use crate::Kind;
use crate::thing::Thing;
use serde_json::Value;
use std::collections::BTreeSet;

/// No id or name is longer.
const MENTION_BYTES_MAX: usize = 800;

/// They keep another user's change at the same moment out of its entry.
#[derive(Default)]
pub(crate) struct Mentions(BTreeSet<String>);

impl Mentions {
    pub(crate) fn add(&mut self, value: &Value) {
        match value {
            Value::String(text) if !text.is_empty() && text.len() <= MENTION_BYTES_MAX => {
                self.0.insert(text.trim().to_owned());
            }
            Value::Number(number) => drop(self.0.insert(number.to_string())),
            Value::Array(items) => items.iter().for_each(|item| self.add(item)),
            Value::Object(fields) => fields.values().for_each(|field| self.add(field)),
            _ => {}
        }
    }

    pub(crate) fn has(&self, text: &str) -> bool {
        self.0.contains(text)
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = &String> {
        self.0.iter()
    }

    /// Those that have the form of the store's ids.
    pub(crate) fn stored_ids(&self) -> Vec<String> {
        let is_id = |text: &&String| {
            text.len() == 36 && text.chars().all(|sign| sign == '-' || sign.is_ascii_hexdigit())
        };
        self.all().filter(is_id).cloned().collect()
    }

    /// Some ids have parts, such as a day and a queue. Settings that exist once have an empty one.
    pub(crate) fn has_id(&self, thing: &Thing) -> bool {
        self.has(&thing.id)
            || thing.settings["slug"].as_str().is_some_and(|slug| self.has(slug))
            || thing.id.split_terminator([' ', ':']).all(|part| self.has(part))
    }

    /// All statuses are saved as one list, and an agent is read only for a person who is mentioned.
    pub(crate) fn cover(&self, thing: &Thing) -> bool {
        matches!(thing.kind, Kind::Status | Kind::Agent | Kind::Article)
            || self.has_id(thing)
            || self.has(&thing.name)
    }
}
