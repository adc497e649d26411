//! Describes the settings form of a connector or connection, which the pages render, and validates its values.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::collections::BTreeMap;
use store::validation::{self as limits, VALUE_MAX};
use store::{Error, Result};

/// Settings as they are stored. Only the connector or service that owns them deserialises them.
pub type Values = serde_json::Map<String, Value>;

/// The values of a form's [`Control::Secret`] fields. They are encrypted, and never sent to a page.
pub type Credentials = BTreeMap<String, String>;

/// A field of a form.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[ts(rename = "SettingField")]
#[allow(missing_docs)]
pub struct Field {
    /// Its key in the settings. A dot leads into an object.
    pub name: &'static str,
    /// The key of its label among the pages' texts.
    pub label: &'static str,
    /// The key of the text below it. May be empty.
    pub hint: &'static str,
    pub required: bool,
    /// Whether the form shows it only on request.
    pub advanced: bool,
    /// The field applies only when this condition holds.
    pub when: Option<Condition>,
    /// The only field whose change discards this credential. Without one, a change of any server does.
    #[serde(skip)]
    pub tied_to: Option<&'static str>,
    #[serde(flatten)]
    pub control: Control,
}

/// The condition that another field has one of the given values.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[ts(rename = "SettingCondition")]
#[allow(missing_docs)]
pub struct Condition {
    pub field: &'static str,
    pub values: &'static [&'static str],
}

/// A value of a [`Control::Select`].
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[ts(rename = "SettingChoice")]
#[allow(missing_docs)]
pub struct Choice {
    pub value: &'static str,
    /// The key of its label.
    pub label: &'static str,
    /// The names and values of other fields that it fills.
    pub fills: &'static [(&'static str, &'static str)],
}

impl Choice {
    /// A choice that fills no other fields.
    #[must_use]
    pub const fn new(value: &'static str, label: &'static str) -> Self {
        Self { value, label, fills: &[] }
    }
}

/// The kind of a field.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[serde(tag = "type", rename_all = "lowercase")]
#[ts(rename = "SettingControl")]
#[allow(missing_docs)]
pub enum Control {
    /// One line.
    Text,
    /// A server that gets the credentials. When it changes, they must be given again.
    Server,
    /// A credential.
    Secret,
    /// Several lines.
    Textarea,
    /// A formatted text, as HTML.
    Rich,
    /// One of some values.
    Select {
        /// The first is the default.
        options: &'static [Choice],
    },
    /// A list of texts.
    Lines,
    /// A flag.
    Checkbox,
    /// A colour.
    Color {
        /// The initial value.
        preset: &'static str,
    },
    /// A whole number.
    Number {
        min: i64,
        /// The initial value.
        preset: Option<i64>,
    },
    /// A list of objects.
    Rows {
        /// The fields of each row.
        #[ts(type = "SettingField[]")]
        fields: &'static [Field],
    },
}

impl Field {
    /// An optional field without a hint.
    #[must_use]
    pub const fn new(name: &'static str, label: &'static str, control: Control) -> Self {
        Self { name, label, hint: "", required: false, advanced: false, when: None, tied_to: None, control }
    }

    /// Adds a hint.
    #[must_use]
    pub const fn hint(self, hint: &'static str) -> Self {
        Self { hint, ..self }
    }

    /// Makes the field apply only when another field has one of these values.
    #[must_use]
    pub const fn when(self, field: &'static str, values: &'static [&'static str]) -> Self {
        Self { when: Some(Condition { field, values }), ..self }
    }

    /// Keeps a credential for as long as another field stays the same.
    #[must_use]
    pub const fn tied_to(self, field: &'static str) -> Self {
        Self { tied_to: Some(field), ..self }
    }

    fn counts(&self, settings: &Values) -> bool {
        let value = |field| settings.get(field).and_then(Value::as_str).unwrap_or_default();
        self.when.is_none_or(|when| when.values.contains(&value(when.field)))
    }

    /// Moves the field to the advanced settings.
    #[must_use]
    pub const fn advanced(self) -> Self {
        Self { advanced: true, ..self }
    }

    /// Makes the field required.
    #[must_use]
    pub const fn required(self) -> Self {
        Self { required: true, ..self }
    }
}

/// Deserialises settings. An error names the invalid field.
pub fn read<T: DeserializeOwned>(values: &Values) -> Result<T> {
    serde_path_to_error::deserialize(values).map_err(|error| {
        Error::invalid(format!(
            "settings.{:.200}: {:.300}",
            error.path().to_string(),
            error.inner().to_string()
        ))
    })
}

/// Serialises settings.
pub fn write(settings: &impl Serialize) -> Values {
    match serde_json::to_value(settings) {
        Ok(Value::Object(values)) => values,
        _ => unreachable!("settings are a structure"),
    }
}

/// Whether new settings name another server than the previous ones.
#[must_use]
pub fn changes_server(form: &[Field], previous: &Values, new: &Values) -> bool {
    let is_changed = |field: &Field| previous.get(field.name) != new.get(field.name);
    form.iter().any(|field| matches!(field.control, Control::Server) && is_changed(field))
}

/// The stored credentials that new settings may go on using. None of them goes to another server.
#[must_use]
pub fn kept(form: &[Field], previous: &Values, new: &Values, mut stored: Credentials) -> Credentials {
    stored.retain(|name, _| {
        match form.iter().find(|field| field.name == name).and_then(|field| field.tied_to) {
            Some(field) => previous.get(field) == new.get(field),
            None => !changes_server(form, previous, new),
        }
    });
    stored
}

/// Merges the entered credentials with the stored ones. A field that was left empty keeps its stored value.
pub fn credentials(
    form: &[Field],
    settings: &Values,
    given: &Credentials,
    kept: &Credentials,
) -> Result<Credentials> {
    let mut credentials = Credentials::new();
    let is_needed = |field: &&Field| matches!(field.control, Control::Secret) && field.counts(settings);
    for Field { name, required, .. } in form.iter().filter(is_needed) {
        let given = given.get(*name).map(|value| value.trim()).filter(|value| !value.is_empty());
        match given.or(kept.get(*name).map(String::as_str)) {
            Some(value) => {
                limits::length("credential", value, 4 * VALUE_MAX)?;
                credentials.insert((*name).to_owned(), value.to_owned());
            }
            None if *required => {
                return Err(Error::invalid(wording!(
                    "no_credential",
                    "the credential '{name}' is missing: enter it, also after a change of its server",
                    name
                )));
            }
            None => {}
        }
    }
    Ok(credentials)
}

/// Fills empty fields with the presets of the chosen options.
#[must_use]
pub fn filled(form: &[Field], values: &Values) -> Values {
    let mut filled = values.clone();
    filled.retain(|_, value| !value.is_null() && *value != "");
    for field in form {
        let Control::Select { options } = field.control else { continue };
        let chosen =
            options.iter().find(|option| values.get(field.name).is_some_and(|value| value == option.value));
        for (name, text) in chosen.map_or(&[][..], |option| option.fills) {
            filled.entry(*name).or_insert(text.parse::<u16>().map_or(Value::from(*text), Value::from));
        }
    }
    filled
}

/// Validates an optional URL that requests will be sent to.
pub fn request_address(what: &str, typed: &str) -> Result<String> {
    let link = limits::link(what, typed)?;
    if !link.is_empty() {
        let refuse = |fault| Error::invalid(wording!("bad_address", "the {what} {fault}", what));
        access::http::target(&link).map_err(refuse)?;
    }
    Ok(link)
}

/// Deserialises stored settings, which have already been validated.
#[must_use]
pub fn stored<T: DeserializeOwned + Default>(values: &Values) -> T {
    read(values).unwrap_or_default()
}

/// Validates the URL of a provider's server, and removes trailing slashes.
pub fn server(typed: &str) -> Result<String> {
    let address = request_address("address", &limits::required("address", typed)?)?;
    Ok(address.trim_end_matches('/').to_owned())
}

/// Validates a provider's id or version, which becomes part of a URL. It must have the same kinds of characters as the
/// example.
pub fn identifier(what: &str, typed: &str, example: &str) -> Result<String> {
    let id = limits::required(what, typed)?;
    let has_letters = example.contains(|c: char| c.is_ascii_alphabetic());
    let fits = |c: char| c.is_ascii_digit() || has_letters && c.is_ascii_alphabetic() || example.contains(c);
    let prefix = example.trim_end_matches(|c: char| !c.is_ascii_alphabetic());
    if id.chars().all(fits) && id.starts_with(prefix) && id.contains(|c: char| c.is_ascii_alphanumeric()) {
        return Ok(id);
    }
    Err(Error::invalid(wording!(
        "bad_identifier",
        "'{id}' is not a valid {what}: it looks like {example}",
        id,
        what,
        example
    )))
}
