//! A contact's record in a CRM, as the desk shows it.

use crate::text;
use serde::Serialize;
use serde_json::Value;

/// Open tickets or cases of a record.
pub(crate) const OPEN_MAX: usize = 5;
/// Fields that a connection shows.
pub(crate) const SHOWN_FIELDS_MAX: usize = 12;
/// Addresses of one kind that a search tries.
pub(crate) const ADDRESSES_MAX: usize = 3;
const VALUE_MAX: usize = 500;

/// The result of a search by proven addresses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[ts(rename = "CrmFound")]
pub enum Found {
    /// No record has one of the addresses.
    None,
    /// Several have, so none is shown.
    Several,
    /// Exactly one has.
    One(Record),
}

/// A user of Zendesk, or a contact of Salesforce.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "CrmRecord")]
pub struct Record {
    /// The person's name.
    pub name: String,
    /// Its page.
    pub url: String,
    /// The connection's chosen fields that have a value.
    pub fields: Vec<RecordField>,
    /// Its latest open tickets or cases.
    pub open: Vec<OpenItem>,
}

/// A field of a record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "CrmField")]
pub struct RecordField {
    /// Its name in words.
    pub label: String,
    /// Its value as a text.
    pub value: String,
}

/// An open ticket or case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "CrmOpenItem")]
pub struct OpenItem {
    /// The number that people know it by.
    pub number: String,
    /// Its subject.
    pub subject: String,
    /// The service's word for its state.
    pub status: String,
    /// Its page.
    pub url: String,
}

impl RecordField {
    /// `None` for an empty value.
    pub(crate) fn new(name: &str, value: &Value) -> Option<Self> {
        let value = plain(value);
        (!value.is_empty()).then(|| Self { label: label(name), value })
    }
}

/// A value of a record as a bounded text. A list or an address has its parts between commas.
pub(crate) fn plain(value: &Value) -> String {
    let joined = |parts: Vec<&Value>| {
        let texts: Vec<String> = parts.into_iter().map(plain).filter(|text| !text.is_empty()).collect();
        texts.join(", ")
    };
    let whole = match value {
        Value::Null => String::new(),
        Value::String(text) => text.trim().to_owned(),
        Value::Array(items) => joined(items.iter().collect()),
        Value::Object(parts) => joined(parts.values().collect()),
        Value::Bool(_) | Value::Number(_) => value.to_string(),
    };
    text::cut(&whole, VALUE_MAX)
}

/// `Account.Support_Level__c` becomes `Account Support Level`, and `time_zone` `Time zone`.
fn label(name: &str) -> String {
    let mut label = String::new();
    for character in name.trim_end_matches("__c").replace("__r.", ".").chars() {
        match character {
            '_' | '.' | '-' => label.push(' '),
            _ if label.is_empty() => label.extend(character.to_uppercase()),
            _ if character.is_uppercase() && label.ends_with(char::is_lowercase) => {
                label.extend([' ', character])
            }
            _ => label.push(character),
        }
    }
    label.split_whitespace().collect::<Vec<_>>().join(" ")
}
