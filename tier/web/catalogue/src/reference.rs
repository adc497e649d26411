//! How one thing refers to another.

use crate::Kind;
use messages::base::limits::Fields;
use messages::customers::custom_fields::Entity;
use serde::Serialize;

/// What the deletion of a thing does to one that uses it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "DeletionEffect")]
pub enum Effect {
    /// The deletion is refused.
    Refused,
    /// The user keeps the reference, which then leads nowhere.
    Broken,
    /// The user is deleted too.
    Deleted,
    /// The reference is taken out of the user.
    Removed,
}

/// It leads to the thing with its id, or else to one with its name. Either may be empty.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Reference {
    pub kind: Kind,
    pub id: String,
    pub name: String,
    pub effect: Effect,
}

/// Collects the references of one thing. Empty ones are left out.
///
/// It borrows the fields that hold ids, so that configuration files can put names in their place.
#[derive(Default)]
pub struct References<'a> {
    pub ids: Vec<(Kind, &'a mut String, Effect)>,
    /// Those that a configuration file has as they are stored.
    pub others: Vec<Reference>,
}

impl<'a> References<'a> {
    pub fn ids(&mut self, kind: Kind, effect: Effect, ids: impl IntoIterator<Item = &'a mut String>) {
        self.ids.extend(ids.into_iter().filter(|id| !id.is_empty()).map(|id| (kind, id, effect)));
    }

    pub fn names<'n>(&mut self, kind: Kind, effect: Effect, names: impl IntoIterator<Item = &'n String>) {
        for name in names {
            self.add(kind, effect, "", name);
        }
    }

    pub fn add(&mut self, kind: Kind, effect: Effect, id: &str, name: &str) {
        if !id.is_empty() || !name.is_empty() {
            self.others.push(Reference { kind, id: id.to_owned(), name: name.to_owned(), effect });
        }
    }

    /// A custom field, and one of its choices unless `value` is empty.
    pub fn field(&mut self, entity: Entity, name: &str, value: &str) {
        if name.is_empty() {
            return;
        }
        self.add(Kind::Field, Effect::Broken, &field_id(entity, name), "");
        if !value.is_empty() {
            self.add(Kind::FieldChoice, Effect::Broken, &choice_id(entity, name, value), "");
        }
    }

    pub fn fields(&mut self, entity: Entity, values: &Fields) {
        for (name, value) in values {
            self.field(entity, name, value);
        }
    }

    pub(crate) fn into_list(mut self) -> Vec<Reference> {
        for (kind, id, effect) in std::mem::take(&mut self.ids) {
            self.add(kind, effect, id, "");
        }
        self.others
    }
}

impl Reference {
    /// What it calls its target, without asking the workspace. It is empty if that is only an id.
    pub fn own_name(&self) -> &str {
        match self.kind {
            Kind::Field | Kind::FieldChoice => self.id.split_once(':').map_or("", |(_, rest)| rest),
            Kind::Hours => &self.id,
            _ => &self.name,
        }
    }
}

pub(crate) fn field_id(entity: Entity, name: &str) -> String {
    format!("{}:{name}", entity.word())
}

pub(crate) fn choice_id(entity: Entity, name: &str, value: &str) -> String {
    format!("{}:{value}", field_id(entity, name))
}
