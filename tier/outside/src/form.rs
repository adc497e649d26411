//! A connector's settings: their description, from which the administration makes its form, and their values.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::collections::BTreeMap;
use store::validation::{self as limits, VALUE_MAX};
use store::{Error, Result};

/// A connector's settings as they are stored. Only its own folder reads them, into a structure.
pub type Values = serde_json::Map<String, Value>;

/// The values of a form's [`Control::Secret`] fields. They are sealed, and never sent to a page.
pub type Credentials = BTreeMap<String, String>;

/// A field of a form.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[ts(rename = "SettingField")]
pub struct Field {
    /// Its key in the settings. A dot leads into an object.
    pub name: &'static str,
    /// The key of its label among the pages' texts.
    pub label: &'static str,
    /// The key of the text below it; optional.
    pub hint: &'static str,
    /// Whether the form insists on it.
    pub required: bool,
    /// Whether the form shows it only on request.
    pub advanced: bool,
    /// It counts only then; optional.
    pub when: Option<Condition>,
    /// Its kind.
    #[serde(flatten)]
    pub control: Control,
}

/// A field has one of some values.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[ts(rename = "SettingCondition")]
pub struct Condition {
    /// The field's name.
    pub field: &'static str,
    /// The values.
    pub values: &'static [&'static str],
}

/// A value of a [`Control::Select`].
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[ts(rename = "SettingChoice")]
pub struct Choice {
    /// The value.
    pub value: &'static str,
    /// The key of its label.
    pub label: &'static str,
    /// The names and values of other fields that it fills.
    pub fills: &'static [(&'static str, &'static str)],
}

impl Choice {
    /// One that fills nothing.
    #[must_use]
    pub const fn new(value: &'static str, label: &'static str) -> Self {
        Self { value, label, fills: &[] }
    }
}

/// The kind of a field.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[serde(tag = "type", rename_all = "lowercase")]
#[ts(rename = "SettingControl")]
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
        /// The value at first.
        preset: &'static str,
    },
    /// A whole number.
    Number {
        /// The least.
        min: i64,
        /// The value at first.
        preset: Option<i64>,
    },
    /// A list of objects.
    Rows {
        /// The fields of each.
        #[ts(type = "SettingField[]")]
        fields: &'static [Field],
    },
}

impl Field {
    /// An optional field without a hint.
    #[must_use]
    pub const fn new(name: &'static str, label: &'static str, control: Control) -> Self {
        Self { name, label, hint: "", required: false, advanced: false, when: None, control }
    }

    /// The same with a hint.
    #[must_use]
    pub const fn hint(self, hint: &'static str) -> Self {
        Self { hint, ..self }
    }

    /// The same for some values of another field alone.
    #[must_use]
    pub const fn when(self, field: &'static str, values: &'static [&'static str]) -> Self {
        Self { when: Some(Condition { field, values }), ..self }
    }

    fn counts(&self, settings: &Values) -> bool {
        let value = |field| settings.get(field).and_then(Value::as_str).unwrap_or_default();
        self.when.is_none_or(|when| when.values.contains(&value(when.field)))
    }

    /// The same, but shown only on request.
    #[must_use]
    pub const fn advanced(self) -> Self {
        Self { advanced: true, ..self }
    }

    /// The same, but required.
    #[must_use]
    pub const fn required(self) -> Self {
        Self { required: true, ..self }
    }
}

/// Reads values into a connector's structure.
pub fn read<T: DeserializeOwned>(values: &Values) -> Result<T> {
    serde_path_to_error::deserialize(values).map_err(|error| {
        Error::invalid(format!(
            "settings.{:.200}: {:.300}",
            error.path().to_string(),
            error.inner().to_string()
        ))
    })
}

/// The values of a connector's structure.
pub fn write(settings: &impl Serialize) -> Values {
    match serde_json::to_value(settings) {
        Ok(Value::Object(values)) => values,
        _ => unreachable!("settings are a structure"),
    }
}

/// Whether new settings name another server than the former ones.
#[must_use]
pub fn changes_server(form: &[Field], previous: &Values, new: &Values) -> bool {
    let is_changed = |field: &Field| previous.get(field.name) != new.get(field.name);
    form.iter().any(|field| matches!(field.control, Control::Server) && is_changed(field))
}

/// A form's credentials: the given ones, and for those left empty the kept ones.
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

/// The same values, with the empty ones that the chosen options fill.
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

/// An optional address that requests can be sent to.
pub fn request_address(what: &str, typed: &str) -> Result<String> {
    let link = limits::link(what, typed)?;
    if !link.is_empty() {
        let refuse = |fault| Error::invalid(wording!("bad_address", "the {what} {fault}", what));
        access::http::target(&link).map_err(refuse)?;
    }
    Ok(link)
}

/// Reads stored values, which a check has passed.
#[must_use]
pub fn stored<T: DeserializeOwned + Default>(values: &Values) -> T {
    read(values).unwrap_or_default()
}

/// The address of a provider's server, without a slash at its end.
pub fn server(typed: &str) -> Result<String> {
    let address = request_address("address", &limits::required("address", typed)?)?;
    Ok(address.trim_end_matches('/').to_owned())
}

/// A provider's id or version, which becomes part of an address. It has the same kinds of characters as the example.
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
        "'{id}' is no {what}: it looks like {example}",
        id,
        what,
        example
    )))
}
