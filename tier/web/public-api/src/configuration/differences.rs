//! Compares the JSON of items, and lays a file's fields over those that are stored.

use super::item::Object;
use crate::values::outputs;
use messages::base::json_differences::{child, is_empty, visit};
use serde_json::Value;

/// The most characters of a value that a plan shows.
const SHOWN_MAX: usize = 200;

outputs! {
    /// A value that changes.
    #[derive(Debug, Clone)]
    #[schemars(rename = "ConfigurationDifference")]
    pub(super) struct Difference {
        /// Its place in the item, such as `steps[ask].text`.
        pub(super) field: String,
        /// As JSON, cut after 200 characters. A secret is not shown.
        pub(super) before: String,
        pub(super) after: String,
    }
}

/// The stored fields with the given ones in their place. A field that is `null` returns to its default.
pub(super) fn merge(mut stored: Object, given: &Object, defaults: &Object, alternatives: &[&str]) -> Object {
    if alternatives.iter().any(|field| given.get(*field).is_some_and(|value| !value.is_null())) {
        stored.retain(|field, _| !alternatives.contains(&field.as_str()));
    }
    for (field, value) in given {
        let default = defaults.get(field).filter(|_| value.is_null());
        stored.insert(field.clone(), default.unwrap_or(value).clone());
    }
    stored.retain(|_, value| !value.is_null());
    stored
}

/// The first given field that was lost when the item was read. It is probably misspelt.
pub(super) fn unknown_field(path: &str, given: &Value, read: &Value) -> Option<String> {
    match (given, read) {
        (Value::Object(given), Value::Object(read)) => {
            given.iter().find_map(|(field, value)| match read.get(field) {
                Some(read) => unknown_field(&child(path, field), value, read),
                // Types leave out some of their fields while those are empty.
                None => (!is_empty(value)).then(|| child(path, field)),
            })
        }
        (Value::Array(given), Value::Array(read)) if given.len() == read.len() => {
            let mut pairs = given.iter().zip(read).enumerate();
            pairs.find_map(|(index, (given, read))| unknown_field(&format!("{path}[{index}]"), given, read))
        }
        _ => None,
    }
}

/// Adds the differences between two values, each at the deepest place that both have.
pub(super) fn gather(path: &str, before: &Value, after: &Value, found: &mut Vec<Difference>) {
    visit(path, before, after, &mut |field, before, after| {
        found.push(Difference { field: field.to_owned(), before: shown(before), after: shown(after) });
    });
}

pub(super) fn shown(value: &Value) -> String {
    let text = value.to_string();
    if text.chars().count() > SHOWN_MAX { format!("{text:.SHOWN_MAX$}…") } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_difference_is_named_at_its_deepest_place() {
        let [a, b] = ["a", "b"].map(|name| json!({ "name": name, "text": "Hi" }));
        for (before, after, expected) in [
            (json!({ "x": 1 }), json!({ "x": 1 }), vec![]),
            (json!({ "x": { "y": 1 } }), json!({ "x": { "y": 2 }, "z": true }), vec!["x.y", "z"]),
            (json!({ "x": [1, 2] }), json!({ "x": [1, 3] }), vec!["x[1]"]),
            (json!({ "x": [1, 2] }), json!({ "x": [1] }), vec!["x"]),
            (
                json!({ "x": [a] }),
                json!({ "x": [b, { "name": "a", "text": "Ho" }] }),
                vec!["x[a].text", "x[b]"],
            ),
            (json!({ "x": [a, b] }), json!({ "x": [b, a] }), vec!["x"]),
        ] {
            let mut found = Vec::new();
            gather("", &before, &after, &mut found);
            assert_eq!(found.iter().map(|one| one.field.as_str()).collect::<Vec<_>>(), expected, "{after}");
        }
    }

    #[test]
    fn a_field_that_is_left_out_stays_and_null_clears_it() {
        let stored = json!({ "a": 1, "b": 2, "left": {} });
        for (given, expected) in [
            (json!({ "a": 3 }), json!({ "a": 3, "b": 2, "left": {} })),
            (json!({ "b": null, "right": null }), json!({ "a": 1, "left": {} })),
            (json!({ "a": null }), json!({ "a": 9, "b": 2, "left": {} })),
            (json!({ "right": {} }), json!({ "a": 1, "b": 2, "right": {} })),
        ] {
            let [stored, given, defaults] =
                [&stored, &given, &json!({ "a": 9 })].map(|one| one.as_object().unwrap().clone());
            let merged = merge(stored, &given, &defaults, &["left", "right"]);
            assert_eq!(Value::Object(merged), expected);
        }
    }

    #[test]
    fn a_lost_field_is_unknown_unless_it_is_empty() {
        let read = json!({ "texts": [{ "text": "Hi" }] });
        for (given, expected) in [
            (json!({ "texts": [{ "text": " Hi", "html": "" }] }), None),
            (json!({ "texts": [{ "txt": "Hi" }] }), Some("texts[0].txt")),
            (json!({ "previews": false }), Some("previews")),
        ] {
            assert_eq!(unknown_field("", &given, &read).as_deref(), expected);
        }
    }
}
