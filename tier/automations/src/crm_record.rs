//! A contact's record in a CRM, as the desk shows it.

use crate::text;
use serde::Serialize;
use serde_json::Value;

/// The most open tickets or cases that are shown for a record.
pub(crate) const OPEN_MAX: usize = 5;
/// The most fields that a connection can show on the desk.
pub(crate) const SHOWN_FIELDS_MAX: usize = 12;
/// The most addresses of one kind that a search tries.
pub(crate) const ADDRESSES_MAX: usize = 3;
const VALUE_MAX: usize = 500;

/// The result of a search by verified addresses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[ts(rename = "CrmFound")]
pub enum Found {
    /// No record has one of the addresses.
    None,
    /// Several records match, so none is shown.
    Several,
    /// Exactly one record matches.
    One(Record),
}

/// A user of Zendesk, or a contact of Salesforce.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "CrmRecord")]
#[allow(missing_docs)]
pub struct Record {
    pub name: String,
    /// The record's page in the CRM.
    pub url: String,
    /// The connection's chosen fields that have a value.
    pub fields: Vec<RecordField>,
    /// Its latest open tickets or cases.
    pub open: Vec<OpenItem>,
}

/// A field of a record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "CrmField")]
#[allow(missing_docs)]
pub struct RecordField {
    /// The field's name in a readable form.
    pub label: String,
    pub value: String,
}

/// An open ticket or case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "CrmOpenItem")]
#[allow(missing_docs)]
pub struct OpenItem {
    /// The number that people know it by.
    pub number: String,
    pub subject: String,
    /// The status as the service names it.
    pub status: String,
    /// Its page in the CRM.
    pub url: String,
}

impl RecordField {
    /// `None` for an empty value.
    pub(crate) fn new(name: &str, value: &Value) -> Option<Self> {
        let value = plain(value);
        (!value.is_empty()).then(|| Self { label: label(name), value })
    }
}

/// Formats a field's value as text of limited length. The parts of a list or postal address are joined with commas.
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
