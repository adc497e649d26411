//! Finds the places in which two JSON values differ.

use serde_json::Value;
use std::collections::BTreeMap;

/// It gets a place, such as `steps[ask].text`, with the value before and after.
type Visitor<'a> = dyn FnMut(&str, &Value, &Value) + 'a;

/// The place of an object's field.
#[must_use]
pub fn child(path: &str, field: &str) -> String {
    if path.is_empty() { format!("{field:.80}") } else { format!("{path}.{field:.80}") }
}

/// Whether a value is `null`, or a text, list or object with nothing in it.
#[must_use]
pub fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        Value::Bool(_) | Value::Number(_) => false,
    }
}

/// Visits each difference at the deepest place that both values have. True if there is any.
pub fn visit(path: &str, before: &Value, after: &Value, visitor: &mut Visitor<'_>) -> bool {
    let parts = match (before, after) {
        _ if before == after => return false,
        (Value::Object(former), Value::Object(new)) => {
            let fields = former.keys().chain(new.keys().filter(|field| !former.contains_key(*field)));
            fields.map(|field| (child(path, field), &before[field], &after[field])).collect()
        }
        (Value::Array(former), Value::Array(new)) => pairs_in_lists(path, former, new),
        _ => Vec::new(),
    };
    let differing = parts.into_iter().filter(|(path, before, after)| visit(path, before, after, visitor));
    if differing.count() == 0 {
        visitor(path, before, after);
    }
    true
}

/// Entries with names, such as a flow's steps, are matched by those. Others are matched by their position.
fn pairs_in_lists<'a>(
    path: &str,
    before: &'a [Value],
    after: &'a [Value],
) -> Vec<(String, &'a Value, &'a Value)> {
    if let Some((former, new)) = by_name(before).zip(by_name(after)) {
        let pair = |name: &&str| {
            let [before, after] = [&former, &new].map(|list| list.get(name).copied().unwrap_or(&Value::Null));
            (format!("{path}[{name:.80}]"), before, after)
        };
        return former
            .keys()
            .chain(new.keys().filter(|name| !former.contains_key(*name)))
            .map(pair)
            .collect();
    }
    if before.len() != after.len() {
        return Vec::new();
    }
    let pairs = before.iter().zip(after).enumerate();
    pairs.map(|(index, (before, after))| (format!("{path}[{index}]"), before, after)).collect()
}

fn by_name(list: &[Value]) -> Option<BTreeMap<&str, &Value>> {
    let named = list.iter().map(|entry| Some((entry["name"].as_str()?, entry)));
    named.collect::<Option<BTreeMap<_, _>>>().filter(|named| named.len() == list.len())
}
