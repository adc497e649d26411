//! Reads the values of a request by their attributes' definitions, and gives them the spelling of the schema.

use super::attribute::{Attribute, DataType};
use super::failure::{Failure, Result, ScimType};
use serde_json::{Map, Value};

/// The most entries of a list, other than a group's members.
pub(super) const ENTRIES_MAX: usize = 100;

pub(super) type Object = Map<String, Value>;

/// A field of an object, ignoring the case of its name. It is null if it is missing.
pub(super) fn field<'a>(object: &'a Value, name: &str) -> &'a Value {
    let mut fields = object.as_object().into_iter().flatten();
    fields.find(|(key, _)| key.eq_ignore_ascii_case(name)).map_or(&Value::Null, |(_, value)| value)
}

/// A text attribute of a resource that has been read; empty if it is missing.
pub(super) fn text<'a>(object: &'a Object, name: &str) -> &'a str {
    object.get(name).and_then(Value::as_str).unwrap_or_default()
}

/// The entries of a list. A single value counts as a list of one, and null as an empty one.
pub(super) fn as_list(value: &Value) -> &[Value] {
    match value {
        Value::Null => &[],
        Value::Array(entries) => entries,
        single => std::slice::from_ref(single),
    }
}

/// Entra ID writes a boolean as `"True"` or `"False"`, and scripts as 1 or 0.
pub(super) fn as_boolean(value: &Value) -> Option<bool> {
    match value.as_str().map_or_else(|| value.to_string(), |text| text.trim().to_ascii_lowercase()).as_str() {
        "true" | "1" => Some(true),
        "false" | "0" => Some(false),
        _ => None,
    }
}

pub(super) fn is_primary(entry: &Value) -> bool {
    entry["primary"] == true
}

fn wrong_type(attribute: &Attribute, expected: &str) -> Failure {
    ScimType::InvalidValue.because(format!("'{}' must be {expected}", attribute.name))
}

/// The stored attributes of a whole resource. Unknown and read-only ones are left out.
pub(super) fn read_resource(root: &Attribute, resource: &Value) -> Result<Object> {
    let attributes = read_object(root, resource)?;
    let mut required = root.sub_attributes.iter().filter(|attribute| attribute.is_required);
    match required.find(|attribute| text(&attributes, attribute.name).trim().is_empty()) {
        Some(missing) => Err(ScimType::InvalidValue.because(format!("'{}' is required", missing.name))),
        None => Ok(attributes),
    }
}

fn read_object(parent: &Attribute, object: &Value) -> Result<Object> {
    let mut attributes = Object::new();
    for attribute in parent.sub_attributes.iter().filter(|attribute| attribute.is_stored()) {
        if let Some(value) = read(attribute, field(object, attribute.name))? {
            attributes.insert(attribute.name.to_owned(), value);
        }
    }
    Ok(attributes)
}

/// An attribute's value. `None` for null, and for an empty list or object.
pub(super) fn read(attribute: &Attribute, value: &Value) -> Result<Option<Value>> {
    if !attribute.is_list {
        return read_single(attribute, value);
    }
    let entries = read_entries(attribute, value)?;
    Ok((!entries.is_empty()).then_some(Value::Array(entries)))
}

pub(super) fn read_entries(attribute: &Attribute, value: &Value) -> Result<Vec<Value>> {
    check_length(attribute, as_list(value))?;
    let mut entries = Vec::new();
    for entry in as_list(value) {
        if !entry.is_object() {
            return Err(wrong_type(attribute, "a list of objects"));
        }
        entries.extend(read_single(attribute, entry)?);
    }
    Ok(entries)
}

pub(super) fn check_length(attribute: &Attribute, entries: &[Value]) -> Result {
    if entries.len() > ENTRIES_MAX {
        return Err(wrong_type(attribute, &format!("a list of at most {ENTRIES_MAX} entries")));
    }
    Ok(())
}

fn read_single(attribute: &Attribute, value: &Value) -> Result<Option<Value>> {
    match (attribute.data_type, value) {
        (_, Value::Null) => Ok(None),
        (DataType::Boolean, _) => {
            let flag = as_boolean(value).ok_or_else(|| wrong_type(attribute, "true or false"))?;
            Ok(Some(flag.into()))
        }
        (DataType::Complex, Value::Object(_)) => {
            let object = read_object(attribute, value)?;
            Ok((!object.is_empty()).then_some(Value::Object(object)))
        }
        // Entra ID sends a manager as a plain id, or as a list of one.
        (DataType::Complex, Value::String(id)) if attribute.sub_attribute("value").is_some() => {
            Ok((!id.is_empty()).then(|| serde_json::json!({ "value": id })))
        }
        (DataType::Complex, Value::Array(list)) if list.len() == 1 => read_single(attribute, &list[0]),
        (DataType::Complex, _) => Err(wrong_type(attribute, "an object")),
        (_, Value::String(_)) => Ok(Some(value.clone())),
        _ => Err(wrong_type(attribute, "a text")),
    }
}
