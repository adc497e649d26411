//! Accepts JSON as other languages write it, and converts it into the form that protobuf's JSON mapping expects.

use prost_reflect::{FieldDescriptor, Kind, MessageDescriptor};
use serde_json::{Map, Number, Value};

/// Beyond this, a number with a fraction or an exponent may have lost digits.
const EXACT_MAX: f64 = (1_u64 << 53) as f64;

/// Fixes the values that have one clear meaning, and leaves all others to be refused by name.
pub(super) fn fix(kind: &MessageDescriptor, json: &mut Value) {
    for (name, value) in as_object(json).into_iter().flatten() {
        if let Some(field) = kind.get_field_by_name(name).or_else(|| kind.get_field_by_json_name(name)) {
            fix_field(&field, value);
        }
    }
}

/// PHP writes an empty map as `[]`.
fn as_object(json: &mut Value) -> Option<&mut Map<String, Value>> {
    if json.as_array().is_some_and(Vec::is_empty) {
        *json = Map::new().into();
    }
    json.as_object_mut()
}

fn fix_field(field: &FieldDescriptor, json: &mut Value) {
    match field.kind() {
        Kind::Message(entry) if field.is_map() => {
            let Some(entries) = as_object(json) else { return };
            let kind = entry.map_entry_value_field().kind();
            entries.retain(|_, value| !value.is_null());
            entries.values_mut().for_each(|value| fix_value(&kind, value));
        }
        kind if field.is_list() => {
            json.as_array_mut().into_iter().flatten().for_each(|item| fix_value(&kind, item));
        }
        kind => fix_value(&kind, json),
    }
}

fn fix_value(kind: &Kind, json: &mut Value) {
    match (kind, &mut *json) {
        (Kind::Message(inner), _) => fix(inner, json),
        (Kind::String, Value::Bool(truth)) => *json = truth.to_string().into(),
        (Kind::String, Value::Number(number)) => {
            if let Some(text) = exact(number) {
                *json = text.into();
            }
        }
        (Kind::Bytes, Value::String(base64)) if base64.contains('\n') => *base64 = base64.lines().collect(),
        _ => {}
    }
}

fn exact(number: &Number) -> Option<String> {
    match number.as_f64() {
        Some(float) if number.is_f64() => (float.abs() < EXACT_MAX).then(|| float.to_string()),
        _ => Some(number.to_string()),
    }
}
