//! The form in which a configuration is sent and received: one JSON field for each section.

use super::comparison::Given;
use super::item::Object;
use super::secrets::Variables;
use super::section::Section;
use super::sections::SECTIONS;
use crate::values::inputs;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Value, json};
use std::borrow::Cow;

inputs! {
    #[schemars(rename = "ConfigurationRequest")]
    pub(crate) struct Request {
        pub(super) configuration: Files,
        /// The value of each variable that an item's `secrets` name. Without one, the stored secret stays.
        #[serde(default)]
        pub(super) secrets: Variables,
        /// Whether to delete the items that a given section does not list. Fields and roles are never deleted.
        #[serde(default)]
        pub(super) delete_others: bool,
    }
}

impl Request {
    pub(super) fn given(&self, section: &Section) -> Option<Given<'_>> {
        let items = self.configuration.get(section)?;
        Some(Given { items, variables: &self.secrets, deletes_others: self.delete_others })
    }
}

/// Some or all sections of a configuration. Each has the shape that its section asks for.
#[derive(Default, Serialize)]
#[serde(transparent)]
pub(crate) struct Files(Object);

impl Files {
    pub(super) fn insert(&mut self, section: &Section, mut items: Vec<Value>) {
        let content = if section.is_list { Value::Array(items) } else { items.pop().unwrap_or_default() };
        self.0.insert(section.key.to_owned(), content);
    }

    /// A section's items, if the section is given.
    pub(super) fn get(&self, section: &Section) -> Option<Vec<&Object>> {
        items(section, self.0.get(section.key)?)
    }
}

fn items<'a>(section: &Section, content: &'a Value) -> Option<Vec<&'a Object>> {
    if section.is_list {
        content.as_array()?.iter().map(Value::as_object).collect()
    } else {
        Some(vec![content.as_object()?])
    }
}

impl<'de> Deserialize<'de> for Files {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let sections = Object::deserialize(deserializer)?;
        for (key, content) in &sections {
            let Some(section) = SECTIONS.iter().find(|section| section.key == key) else {
                let known: Vec<&str> = SECTIONS.iter().map(|section| section.key).collect();
                let known = known.join(", ");
                return Err(D::Error::custom(format!("'{key:.80}' is not a section: use {known}")));
            };
            if items(section, content).is_none() {
                let shape = if section.is_list { "a list of objects" } else { "an object" };
                return Err(D::Error::custom(format!("'{key}' must be {shape}")));
            }
        }
        Ok(Self(sections))
    }
}

impl JsonSchema for Files {
    fn schema_name() -> Cow<'static, str> {
        // OpenAPI Generator's clients have a class `Configuration` of their own.
        "WorkspaceConfiguration".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        let property = |section: &Section| {
            let object = json!({ "type": "object", "additionalProperties": true });
            let mut schema =
                if section.is_list { json!({ "type": "array", "items": object }) } else { object };
            schema["description"] = format!("{} Needs `{}`.", section.about, section.right.word()).into();
            (section.key.to_owned(), schema)
        };
        json_schema!({
            "description": "A workspace's configuration, with names in place of ids. An export shows every field.",
            "type": "object",
            "properties": SECTIONS.iter().map(property).collect::<Object>(),
            "additionalProperties": false,
        })
    }
}
