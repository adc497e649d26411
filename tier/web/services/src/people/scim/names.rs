//! A user's name in SCIM's attributes. One who was added manually has a single name, from which they are made up.

use super::values::{Object, text};
use messages::base::limits;
use serde_json::{Value, json};

fn part<'a>(attributes: &'a Object, name: &str) -> &'a str {
    attributes.get("name").and_then(|parts| parts[name].as_str()).unwrap_or_default()
}

fn set_part(attributes: &mut Object, name: &str, value: &str) {
    attributes.entry("name").or_insert(Value::Null)[name] = json!(value);
}

/// The first that is given of: `displayName`, the first name and surname, the formatted name, and the `userName`.
pub(super) fn full_name(attributes: &Object) -> String {
    let joined = format!("{} {}", part(attributes, "givenName"), part(attributes, "familyName"));
    let candidates = [
        text(attributes, "displayName"),
        &joined,
        part(attributes, "formatted"),
        text(attributes, "userName"),
    ];
    candidates.into_iter().find_map(|name| limits::required("name", name).ok()).unwrap_or_default()
}

/// Takes a missing first name or surname from `displayName`. Okta requires both, so a single word serves as both.
pub(super) fn add_missing_parts(attributes: &mut Object) {
    let whole = text(attributes, "displayName").to_owned();
    let (given, family) = whole.rsplit_once(' ').unwrap_or((&whole, &whole));
    for (name, value) in [("givenName", given), ("familyName", family)] {
        if part(attributes, name).trim().is_empty() {
            set_part(attributes, name, value);
        }
    }
}

/// Makes a `displayName` that is still the made-up one of `former` follow the first name and surname.
pub(super) fn follow_parts(attributes: &mut Object, former: &Object) {
    add_missing_parts(attributes);
    let [given, family] = ["givenName", "familyName"].map(|name| part(attributes, name).to_owned());
    let whole = if given == family { given } else { format!("{given} {family}") };
    if part(attributes, "formatted") == text(former, "displayName") {
        set_part(attributes, "formatted", &whole);
    }
    attributes.insert("displayName".to_owned(), json!(whole));
}
