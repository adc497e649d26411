//! The old and new values that an entry of the audit log shows. All of them pass through [`Changes::compare`], which
//! leaves out secrets and customers' data.

use crate::base::json_differences;
use crate::encryption;
use crate::staff::users::User;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

const CHANGES_MAX: usize = 200;
/// The most characters of a value.
const VALUE_MAX: usize = 500;
/// The characters of a long text that are shown before its first difference.
const CONTEXT_CHARS: usize = 20;
/// Stands for a value that is not shown.
pub const HIDDEN: &str = "(hidden)";
/// Ends the part of a text that is shown. A hash of the whole text follows, so that any change is noticed.
const SHOWN_END: char = '\0';
/// The settings, at any depth, into which people paste secrets or what customers have written.
const HIDDEN_SETTINGS: [&str; 8] =
    ["headers", "body", "path", "extra_fields", "examples", "out_of_scope", "cases", "search"];

/// One setting of one thing.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "AuditChange")]
pub struct Change {
    /// The thing's kind, such as `queue`.
    pub kind: String,
    /// It is empty for settings that exist once.
    pub id: String,
    /// The thing's name at that time.
    pub name: String,
    /// The setting's place, such as `steps[ask].text`.
    pub field: String,
    /// It is `null` for a new thing.
    #[ts(type = "unknown")]
    pub old: Value,
    /// It is `null` for a deleted thing.
    #[ts(type = "unknown")]
    pub new: Value,
}

/// All that an action has changed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "AuditChanges")]
pub struct Changes {
    /// The settings that differ.
    pub list: Vec<Change>,
    /// Whether there were too many, or some could not be read.
    pub is_incomplete: bool,
}

/// The thing whose settings are compared.
#[derive(Debug, Clone, Copy, Default)]
#[allow(missing_docs, reason = "they are those of a change")]
pub struct Target<'a> {
    pub kind: &'a str,
    pub id: &'a str,
    pub name: &'a str,
}

impl<'a> Target<'a> {
    /// Settings that an account or a workspace has once.
    #[must_use]
    pub fn settings(kind: &'a str) -> Self {
        Self { kind, ..Self::default() }
    }

    /// A person.
    #[must_use]
    pub fn user(user: &'a User) -> Self {
        Self { kind: "person", id: &user.id, name: &user.name }
    }
}

impl Changes {
    /// The changes of one user. A new one has no former id.
    #[must_use]
    pub fn of_user(former: &User, user: &User) -> Self {
        let old = if former.id.is_empty() { Value::Null } else { json!(former) };
        let mut changes = Self::default();
        changes.compare(Target::user(user), old, json!(user));
        changes
    }

    /// Adds the differences between two objects. `null` stands for a thing that does not exist.
    pub fn compare(&mut self, target: Target<'_>, old: Value, new: Value) {
        let has_both = !old.is_null() && !new.is_null();
        let [old, new] =
            [old, new].map(|settings| if settings.is_null() { json!({}) } else { concealed(settings) });
        json_differences::visit("", &old, &new, &mut |field, old, new| {
            let is_unset = |value: &Value| json_differences::is_empty(value) || !has_both && *value == false;
            if field == "id" || is_unset(old) && is_unset(new) {
                return;
            }
            if self.list.len() == CHANGES_MAX {
                self.is_incomplete = true;
                return;
            }
            let Target { kind, id, name } = target;
            let [kind, id, name, field] = [kind, id, name, field].map(|text| format!("{text:.VALUE_MAX$}"));
            self.list.push(Change { kind, id, name, field, old: shown(old, new), new: shown(new, old) });
        });
    }

    /// Notes that a secret was given a new value.
    pub fn add_secret(&mut self, target: Target<'_>, field: &str) {
        self.compare(target, json!({}), json!({ field: HIDDEN }));
    }
}

/// A value that differs whenever the given one does, and is shown as hidden.
#[must_use]
pub fn hidden(value: Value) -> Value {
    if json_differences::is_empty(&value) { value } else { with_hash(HIDDEN, &value.to_string()) }
}

fn with_hash(shown: &str, whole: &str) -> Value {
    format!("{shown}{SHOWN_END}{}", encryption::hash(whole)).into()
}

fn concealed(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(concealed).collect(),
        Value::Object(fields) => {
            let conceal = |(name, value): (String, Value)| {
                // The values of custom fields are a map, and the fields of a form are a list.
                let is_hidden =
                    HIDDEN_SETTINGS.contains(&name.as_str()) || name == "fields" && value.is_object();
                (name, if is_hidden { hidden(value) } else { concealed(value) })
            };
            Value::Object(fields.into_iter().map(conceal).collect())
        }
        Value::String(text) if text.contains("://") => with_hash(&with_urls_cut(&text), &text),
        value => value,
    }
}

/// Leaves only the server of each URL. Many services keep their secret in the user, the path or the query.
pub(super) fn with_urls_cut(text: &str) -> String {
    Vec::from_iter(text.split(' ').map(server_only)).join(" ")
}

fn server_only(word: &str) -> String {
    let Some((scheme, rest)) = word.split_once("://") else { return word.to_owned() };
    let (authority, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let server = authority.rsplit('@').next().unwrap_or_default();
    format!("{scheme}://{server}{}", if path.len() > 1 { "/…" } else { path })
}

fn without_hashes(value: &Value) -> Value {
    match value {
        Value::String(text) => text.split(SHOWN_END).next().into(),
        Value::Array(items) => items.iter().map(without_hashes).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(name, value)| (name.clone(), without_hashes(value))).collect()
        }
        value => value.clone(),
    }
}

/// A value within the limit. A long text starts where it differs from the other, and a long list has what that lacks.
fn shown(value: &Value, other: &Value) -> Value {
    let is_long = |value: &Value| value.to_string().chars().count() > VALUE_MAX;
    let value = match (value, other) {
        (Value::Array(own), Value::Array(others)) if is_long(value) || is_long(other) => {
            let differing = own.iter().filter(|entry| !others.contains(entry)).map(without_hashes);
            std::iter::once("…".into()).chain(differing).collect()
        }
        (Value::String(own), Value::String(others)) if is_long(value) || is_long(other) => {
            let own = own.split(SHOWN_END).next().unwrap_or_default();
            let alike = own.chars().zip(others.chars()).take_while(|(one, other)| one == other).count();
            match alike.saturating_sub(CONTEXT_CHARS) {
                0 => own.into(),
                skipped => std::iter::once('…').chain(own.chars().skip(skipped)).collect::<String>().into(),
            }
        }
        _ => without_hashes(value),
    };
    if !is_long(&value) {
        return value;
    }
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    format!("{text:.VALUE_MAX$}…").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(old: Value, new: Value) -> Changes {
        let mut changes = Changes::default();
        changes.compare(Target::settings("test"), old, new);
        changes
    }

    #[test]
    fn a_change_is_noticed_without_showing_a_secret() {
        let many: Vec<String> = (0..100).map(|number| format!("queue_1_{number}")).collect();
        for (old, new, expected) in [
            (json!({ "days": 0, "x": 1 }), json!({ "days": 30, "x": 1 }), json!([["days", 0, 30]])),
            (
                json!({ "text": "a".repeat(600) + "ES11" }),
                json!({ "text": "a".repeat(600) + "XX99" }),
                json!([["text", format!("…{}ES11", "a".repeat(20)), format!("…{}XX99", "a".repeat(20))]]),
            ),
            (json!({ "on": true }), json!({ "on": false }), json!([["on", true, false]])),
            (
                json!(null),
                json!({ "id": "1", "name": "A", "on": false, "tags": [] }),
                json!([["name", null, "A"]]),
            ),
            (json!({ "name": "A" }), json!(null), json!([["name", "A", null]])),
            (
                json!({ "url": "https://ann:pw@a.example/hook/S1" }),
                json!({ "url": "see https://a.example?key=S2 now" }),
                json!([["url", "https://a.example/…", "see https://a.example/… now"]]),
            ),
            (
                json!({ "call": { "headers": { "x": "S1" } } }),
                json!({ "call": { "headers": { "x": "S2" } } }),
                json!([["call.headers", HIDDEN, HIDDEN]]),
            ),
            (
                json!({ "steps": [] }),
                json!({ "steps": [{ "body": { "x": "S1" }, "fields": { "diagnosis": "flu" } }] }),
                json!([["steps", [], [{ "body": HIDDEN, "fields": HIDDEN }]]]),
            ),
            (
                json!({ "queues": many }),
                json!({ "queues": many[1..] }),
                json!([["queues", ["…", "queue_1_0"], ["…"]]]),
            ),
        ] {
            let found = compared(old, new).list.into_iter().map(|one| json!([one.field, one.old, one.new]));
            assert_eq!(found.collect::<Value>(), expected);
        }
    }

    #[test]
    fn an_entry_has_a_limit_and_says_when_it_is_reached() {
        let settings =
            (0..=CHANGES_MAX).map(|number| (number.to_string(), json!("x".repeat(9_000)))).collect();
        let changes = compared(Value::Null, settings);
        assert!(changes.is_incomplete && changes.list.len() == CHANGES_MAX);
        assert_eq!(changes.list[0].new, format!("{}…", "x".repeat(VALUE_MAX)));
    }
}
