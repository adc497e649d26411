//! A message's fields as `name=value`: `idle_timeout=15m`, `callback.attempts=3`, `leases.chat.grace=1m`.
//!
//! A field in milliseconds loses its `_ms` and takes a duration. A list of messages whose first field is a channel or a text
//! is addressed by that field. Other lists are separated by commas, or JSON.

use crate::output::time;
use crate::settings::{channel, millis};
use prost_reflect::{EnumDescriptor, FieldDescriptor, Kind, MessageDescriptor};
use serde_json::{Value, json};

const NONE: &str = "none";
const DEFAULT: &str = "default";

/// Names and values of all fields.
pub(super) fn rows(message: &MessageDescriptor, values: &Value) -> Vec<(String, String)> {
    let mut rows = Vec::new();
    for field in message.fields() {
        add_rows(&mut rows, name(&field).to_owned(), &field, &values[field.name()]);
    }
    rows
}

fn add_rows(rows: &mut Vec<(String, String)>, path: String, field: &FieldDescriptor, value: &Value) {
    match (value, field.kind(), keyed(field)) {
        (Value::Array(entries), _, Some((key, rest))) if !entries.is_empty() => {
            for entry in entries {
                let path = format!("{path}.{}", write(&key, &entry[key.name()]));
                for part in &rest {
                    let path = if rest.len() == 1 { path.clone() } else { format!("{path}.{}", name(part)) };
                    add_rows(rows, path, part, &entry[part.name()]);
                }
            }
        }
        (Value::Object(parts), Kind::Message(message), _) if !parts.is_empty() => {
            for part in message.fields() {
                add_rows(rows, format!("{path}.{}", name(&part)), &part, &value[part.name()]);
            }
        }
        _ => rows.push((path, write(field, value))),
    }
}

/// Carries out one `name=value`; the field of the message that it changes.
pub(super) fn assign(
    message: &MessageDescriptor,
    values: &mut Value,
    defaults: &Value,
    change: &str,
) -> Result<String, String> {
    let (path, text) = change.split_once('=').ok_or("write NAME=VALUE, without spaces around the sign")?;
    let (path, text, fields) = (path.trim(), text.trim(), message.fields().collect::<Vec<_>>());
    let field = find(&fields, first(path).0)?;
    let default = &defaults[field.name()];
    if text.eq_ignore_ascii_case(NONE)
        && (default.is_boolean() || default.as_u64().is_some_and(|number| number > 0))
    {
        return Err(format!("it needs a value, or '{DEFAULT}' for {}", write(field, default)));
    }
    set(&fields, values, path, text)?;
    Ok(field.name().to_owned())
}

/// Sets the one of `fields` that the path starts with.
fn set(fields: &[FieldDescriptor], values: &mut Value, path: &str, text: &str) -> Result<(), String> {
    let (head, path) = first(path);
    let field = find(fields, head)?;
    let clears = [NONE, DEFAULT].iter().any(|word| text.eq_ignore_ascii_case(word));
    let mut value = values.as_object_mut().and_then(|all| all.remove(field.name())).unwrap_or_default();
    match (field.kind(), keyed(field)) {
        (kind, _) if path.is_empty() && clears && (kind != Kind::String || field.is_list()) => return Ok(()),
        _ if path.is_empty() => value = read(field, text)?,
        (_, Some((key, rest))) => {
            let (name, path) = if rest.len() == 1 { (path, "") } else { first(path) };
            let (name, mut entries) = (read(&key, name)?, value.as_array().cloned().unwrap_or_default());
            let place = entries.iter().position(|entry| entry[key.name()] == name).unwrap_or_else(|| {
                entries.push(json!({ key.name(): name }));
                entries.len() - 1
            });
            match rest.as_slice() {
                _ if clears && path.is_empty() => drop(entries.remove(place)),
                [only] => set(&rest, &mut entries[place], only.name(), text)?,
                _ => set(&rest, &mut entries[place], path, text)?,
            }
            value = entries.into();
        }
        (Kind::Message(message), _) if !field.is_list() => {
            set(&message.fields().collect::<Vec<_>>(), &mut value, path, text)?
        }
        _ => return Err(format!("{} has no parts", name(field))),
    }
    if let (Some(oneof), Some(all)) = (field.containing_oneof(), values.as_object_mut()) {
        all.retain(|other, _| oneof.fields().all(|excluded| excluded.name() != other));
    }
    values[field.name()] = value;
    Ok(())
}

fn first(path: &str) -> (&str, &str) {
    path.split_once('.').unwrap_or((path, ""))
}

fn name(field: &FieldDescriptor) -> &str {
    field.name().strip_suffix("_ms").unwrap_or(field.name())
}

fn normal(word: &str) -> String {
    word.trim().to_lowercase().replace(['-', ' '], "_")
}

fn find<'a>(fields: &'a [FieldDescriptor], typed: &str) -> Result<&'a FieldDescriptor, String> {
    let wanted = normal(typed);
    fields.iter().find(|field| name(field) == wanted || field.name() == wanted).ok_or_else(|| {
        let mut names: Vec<&str> = fields.iter().map(name).collect();
        if let Some(near) = names.iter().copied().find(|name| strsim::damerau_levenshtein(name, &wanted) <= 2)
        {
            names = vec![near];
        }
        format!("'{typed}' is no setting: use {}", names.join(", "))
    })
}

/// The key and the other fields of a list whose entries have names.
fn keyed(field: &FieldDescriptor) -> Option<(FieldDescriptor, Vec<FieldDescriptor>)> {
    let Kind::Message(entry) = field.kind() else { return None };
    let mut fields = entry.fields();
    let key = fields
        .next()
        .filter(|key| field.is_list() && (key.name() == "channel" || key.kind() == Kind::String))?;
    Some((key, fields.collect()))
}

/// `PICK_POLICY_LEAST_LOADED` is `least_loaded`.
fn short(of: &EnumDescriptor, value: &str) -> String {
    value.trim_start_matches(of.default_value().name().trim_end_matches("UNSPECIFIED")).to_lowercase()
}

fn write(field: &FieldDescriptor, value: &Value) -> String {
    let is_plain = |item: &Value| {
        item.as_str().is_some_and(|text| !text.contains([',', '[']) && text != NONE && text != DEFAULT)
    };
    match (value, field.kind()) {
        (Value::Null, _) => NONE.to_owned(),
        (Value::Array(items), _) if items.is_empty() => NONE.to_owned(),
        (Value::Array(items), _) if items.iter().all(is_plain) => {
            items.iter().map(|item| write(field, item)).collect::<Vec<_>>().join(",")
        }
        (Value::String(value), Kind::Enum(of)) => short(&of, value),
        (Value::String(text), _) => text.clone(),
        (Value::Number(ms), _) if field.name().ends_with("_ms") => time(ms.as_u64().unwrap_or_default()),
        _ => value.to_string(),
    }
}

fn read(field: &FieldDescriptor, text: &str) -> Result<Value, String> {
    match field.kind() {
        Kind::Message(message) if !text.starts_with(['{', '[']) => {
            let parts: Vec<String> = message.fields().map(|part| name(&part).to_owned()).collect();
            Err(format!("it has parts ({}): name one after a dot, or give JSON", parts.join(", ")))
        }
        kind if kind.as_message().is_some() || (field.is_list() && text.starts_with('[')) => {
            let value: Value = serde_json::from_str(text).map_err(|error| format!("not JSON: {error}"))?;
            let fits = value.as_array().map_or(!field.is_list(), |_| field.is_list());
            if fits { Ok(value) } else { Err("a list stands in [], and nothing else does".to_owned()) }
        }
        _ if field.is_list() => text
            .split(',')
            .map(str::trim)
            .filter(|item| !item.is_empty())
            .map(|item| read_one(field, item))
            .collect(),
        _ => read_one(field, text),
    }
}

fn read_one(field: &FieldDescriptor, text: &str) -> Result<Value, String> {
    match field.kind() {
        Kind::String => Ok(text.into()),
        Kind::Bool => match normal(text).as_str() {
            "true" | "yes" | "on" => Ok(true.into()),
            "false" | "no" | "off" => Ok(false.into()),
            _ => Err("use true or false".to_owned()),
        },
        Kind::Enum(of) if of.name() == "Channel" => Ok(channel(text)?.as_str_name().into()),
        Kind::Enum(of) => {
            let wanted = normal(&short(&of, text));
            let found = of.values().skip(1).find(|value| short(&of, value.name()) == wanted);
            found.map(|value| value.name().into()).ok_or_else(|| {
                let names: Vec<String> = of.values().skip(1).map(|value| short(&of, value.name())).collect();
                format!("use {}", names.join(", "))
            })
        }
        _ if field.name().ends_with("_ms") => Ok(millis(text)?.into()),
        _ => text.parse::<u64>().map(Value::from).map_err(|_| "use a whole number".to_owned()),
    }
}
