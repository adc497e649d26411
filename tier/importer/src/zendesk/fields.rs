//! The fields of tickets, users and organisations, and their values as people read them.

use super::client::Client;
use super::or_default;
use crate::Result;
use crate::records::{Entity, Field, FieldKind, Values, on_one_line};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

/// The key of the field for a ticket's type.
pub(super) const TYPE: &str = "type";
/// The key of the field for the notes and details of a user or an organisation. Zendesk's own keys have no spaces.
pub(super) const NOTES: &str = "notes and details";

#[derive(Deserialize)]
struct Listed {
    id: u64,
    /// Users and organisations have their values under it.
    key: Option<String>,
    #[serde(rename = "type")]
    kind: String,
    title: String,
    active: bool,
    #[serde(default, deserialize_with = "or_default")]
    custom_field_options: Vec<Choice>,
    #[serde(default, deserialize_with = "or_default")]
    system_field_options: Vec<Choice>,
}

#[derive(Deserialize)]
struct Choice {
    name: String,
    value: String,
}

struct Definition {
    field: Field,
    /// The names of the choices, by their values.
    labels: BTreeMap<String, String>,
}

/// In Zendesk's order, and those that are switched off last.
pub(super) struct Definitions {
    all: Vec<Definition>,
    places: BTreeMap<String, usize>,
}

impl Definitions {
    pub(super) async fn read(client: &Client) -> Result<Self> {
        let mut all = Vec::new();
        for (entity, path) in [
            (Entity::Case, "ticket_fields"),
            (Entity::Contact, "user_fields"),
            (Entity::Company, "organization_fields"),
        ] {
            let listed: Vec<Listed> = client.list(path, path).await?;
            all.extend(listed.into_iter().filter_map(|one| definition(entity, one)));
        }
        for entity in [Entity::Contact, Entity::Company] {
            let (id, label) = (id_of(entity, NOTES), "Notes".to_owned());
            let field =
                Field { id, entity, label, kind: FieldKind::Text, choices: Vec::new(), is_active: true };
            all.push(Definition { field, labels: BTreeMap::new() });
        }
        all.sort_by_key(|one| !one.field.is_active);
        let places = all.iter().enumerate().map(|(place, one)| (one.field.id.clone(), place)).collect();
        Ok(Self { all, places })
    }

    pub(super) fn all(&self) -> Vec<Field> {
        self.all.iter().map(|one| one.field.clone()).collect()
    }

    /// The id of the field with a key, and a value's text. A choice that was removed keeps its raw value.
    pub(super) fn value(&self, entity: Entity, key: &str, value: &Value) -> Option<(String, String)> {
        let id = id_of(entity, key);
        let definition = &self.all[*self.places.get(&id)?];
        Some((id, definition.text(value)))
    }

    pub(super) fn values(&self, entity: Entity, given: impl Iterator<Item = (String, Value)>) -> Values {
        let values = given.filter_map(|(key, value)| self.value(entity, &key, &value));
        values.filter(|(_, text)| !text.is_empty()).collect()
    }
}

impl Definition {
    fn text(&self, value: &Value) -> String {
        let yes_no = |is_ticked| if is_ticked { "yes" } else { "no" }.to_owned();
        match value {
            Value::Null => String::new(),
            Value::Bool(is_ticked) => yes_no(*is_ticked),
            Value::Array(values) => values.iter().map(|one| self.text(one)).collect::<Vec<_>>().join(", "),
            Value::String(text) => match self.field.kind {
                FieldKind::YesNo => yes_no(text == "true"),
                // A user's date has a time too.
                FieldKind::Date => text.split_once('T').map_or(text.as_str(), |(day, _)| day).to_owned(),
                _ => self.labels.get(text).unwrap_or(text).clone(),
            },
            Value::Number(_) | Value::Object(_) => value.to_string(),
        }
    }
}

fn id_of(entity: Entity, key: &str) -> String {
    if entity == Entity::Case { key.to_owned() } else { format!("{} {key}", entity.word()) }
}

/// `None` for a field that every case has.
fn definition(entity: Entity, listed: Listed) -> Option<Definition> {
    let kind = match listed.kind.as_str() {
        "subject" | "description" | "status" | "custom_status" | "priority" | "group" | "assignee" => {
            return None;
        }
        "tagger" | "dropdown" | "tickettype" => FieldKind::Choice,
        "checkbox" => FieldKind::YesNo,
        "date" => FieldKind::Date,
        "integer" | "decimal" => FieldKind::Number,
        _ => FieldKind::Text,
    };
    let key = match listed.key {
        _ if listed.kind == "tickettype" => TYPE.to_owned(),
        Some(key) if entity != Entity::Case => key,
        _ => listed.id.to_string(),
    };
    let options = listed.custom_field_options.into_iter().chain(listed.system_field_options);
    let options: Vec<(String, String)> = options.map(|one| (one.value, on_one_line(&one.name))).collect();
    let field = Field {
        id: id_of(entity, &key),
        entity,
        label: on_one_line(&listed.title),
        kind,
        choices: options.iter().map(|(_, name)| name.clone()).collect(),
        is_active: listed.active,
    };
    Some(Definition { field, labels: options.into_iter().collect() })
}
