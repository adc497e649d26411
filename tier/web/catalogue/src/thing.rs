//! A configured thing, without its own type.

use crate::Kind;
use crate::reference::{Reference, References};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeSet;

#[derive(Debug, Clone, Deserialize, ts_rs::TS)]
pub struct ThingId {
    pub kind: Kind,
    pub id: String,
}

#[derive(Debug, Clone)]
pub struct Thing {
    pub kind: Kind,
    /// Empty for settings that a workspace has once.
    pub id: String,
    pub name: String,
    /// False for one that only its name is left of, and for a flow that is not published.
    pub is_usable: bool,
    pub(crate) references: Vec<Reference>,
    /// The only user who sees it. It is empty if the kind's rights decide.
    pub(crate) owner: String,
    /// The settings whose changes the audit log names.
    pub(crate) settings: Value,
}

impl Thing {
    pub(crate) fn new(kind: Kind, id: &str, name: &str) -> Self {
        Self {
            kind,
            id: id.to_owned(),
            name: name.to_owned(),
            is_usable: true,
            references: Vec::new(),
            owner: String::new(),
            settings: Value::Null,
        }
    }

    /// A thing that has no id but its name.
    pub(crate) fn named(kind: Kind, name: &str) -> Self {
        Self::new(kind, name, name)
    }

    pub(crate) fn using(mut self, references: References<'_>) -> Self {
        self.references.extend(references.into_list());
        self
    }

    pub(crate) fn with_settings(self, settings: &impl Serialize) -> Self {
        Self { settings: serde_json::json!(settings), ..self }
    }

    pub fn has_settings(&self) -> bool {
        !self.settings.is_null()
    }

    /// The names of the settings in which a later version of it differs.
    pub fn changed_settings(&self, later: &Self) -> BTreeSet<String> {
        let (before, after) = (&self.settings, &later.settings);
        let names =
            [before, after].into_iter().filter_map(Value::as_object).flat_map(|settings| settings.keys());
        names.filter(|name| before[name] != after[name]).cloned().collect()
    }
}
