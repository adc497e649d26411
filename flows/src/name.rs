//! The names of data in conditions and blanks, such as `contact.name`.

use crate::facts::{Scope, Value};

/// The names without parts.
pub(crate) const TEXTS: [&str; 5] = ["message", "channel", "touchpoint", "subject", "page"];
/// The names whose parts the company or the flow chooses.
pub(crate) const MAPS: [&str; 3] = ["vars", "form", "data"];
pub(crate) const CONTACT_FIELDS: [&str; 5] = ["name", "id", "email", "phone", "properties"];
pub(crate) const QUEUE_FIELDS: [&str; 4] = ["open", "available", "waiting", "wait_s"];

/// The name of one value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Name {
    Text(&'static str),
    Variable(String),
    Form(String),
    Data(String),
    Contact(&'static str),
    Property(String),
}

impl Name {
    pub(crate) fn read(dotted: &str) -> Option<Self> {
        let Some((root, rest)) = dotted.split_once('.') else {
            return TEXTS.into_iter().find(|text| *text == dotted).map(Self::Text);
        };
        if let Some(property) = dotted.strip_prefix("contact.properties.") {
            return Some(Self::Property(property.to_owned()));
        }
        match root {
            "vars" => Some(Self::Variable(rest.to_owned())),
            "form" => Some(Self::Form(rest.to_owned())),
            "data" => Some(Self::Data(rest.to_owned())),
            "contact" if rest != "properties" => {
                CONTACT_FIELDS.into_iter().find(|field| *field == rest).map(Self::Contact)
            }
            _ => None,
        }
    }

    pub(crate) fn value(&self, Scope { facts, variables, message }: Scope<'_>) -> Option<Value> {
        let text = match self {
            Self::Variable(name) => return variables.get(name).cloned(),
            Self::Form(name) => facts.form.get(name)?,
            Self::Data(name) => facts.data.get(name)?,
            Self::Property(name) => facts.contact.properties.get(name)?,
            Self::Text("message") => message,
            Self::Text("channel") => &facts.channel,
            Self::Text("touchpoint") => &facts.touchpoint,
            Self::Text("subject") => &facts.subject,
            Self::Text(_) => &facts.page,
            Self::Contact("name") => &facts.contact.name,
            Self::Contact("id") => &facts.contact.id,
            Self::Contact("email") => &facts.contact.email,
            Self::Contact(_) => &facts.contact.phone,
        };
        Some(Value::Text(text.to_owned()))
    }
}

/// Whether `vars.NAME` is CEL.
pub(crate) fn is_identifier(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_alphabetic())
        && name.chars().all(|character| character.is_ascii_alphanumeric() || character == '_')
        && !["true", "false", "null", "in"].contains(&name)
}
