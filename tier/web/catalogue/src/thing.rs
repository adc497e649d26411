//! A configured thing, without its own type.

use crate::Kind;
use crate::reference::{Reference, References};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The fields of stored things that are no settings.
const BOOKKEEPING: [&str; 13] = [
    "revision",
    "version",
    "created_at",
    "made_at",
    "changed_at",
    "changed_by",
    "updated_at",
    "used_at",
    "due_at",
    "ending",
    "owner_name",
    "is_orphan",
    "has_changes",
];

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
    /// The values whose changes the audit log shows.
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

    /// Adds the fields of an object to its settings.
    pub(crate) fn with_settings(mut self, settings: &impl Serialize) -> Self {
        if let Value::Object(fields) = serde_json::json!(settings) {
            for (name, value) in fields.into_iter().filter(|(name, _)| !BOOKKEEPING.contains(&name.as_str()))
            {
                self.settings[name] = value;
            }
        }
        self
    }

    pub(crate) fn with_setting(self, name: &str, value: impl Serialize) -> Self {
        self.with_settings(&serde_json::json!({ name: value }))
    }

    pub(crate) fn has_settings(&self) -> bool {
        !self.settings.is_null()
    }
}
