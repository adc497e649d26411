//! A connector's settings: their description, from which the administration makes its form, and their values.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::collections::BTreeMap;
use store::input::{self as limits, VALUE_MAX};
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
    /// Its kind.
    #[serde(flatten)]
    pub control: Control,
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
        Self { name, label, hint: "", required: false, control }
    }

    /// The same with a hint.
    #[must_use]
    pub const fn hint(self, hint: &'static str) -> Self {
        Self { hint, ..self }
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
pub fn changes_server(form: &[Field], former: &Values, new: &Values) -> bool {
    let is_changed = |field: &Field| former.get(field.name) != new.get(field.name);
    form.iter().any(|field| matches!(field.control, Control::Server) && is_changed(field))
}

/// A form's credentials: the given ones, and for those left empty the kept ones.
pub fn credentials(form: &[Field], given: &Credentials, kept: &Credentials) -> Result<Credentials> {
    let mut credentials = Credentials::new();
    for Field { name, required, .. } in form.iter().filter(|field| matches!(field.control, Control::Secret)) {
        let given = given.get(*name).map(|value| value.trim()).filter(|value| !value.is_empty());
        match given.or(kept.get(*name).map(String::as_str)) {
            Some(value) => {
                limits::length("credential", value, 4 * VALUE_MAX)?;
                credentials.insert((*name).to_owned(), value.to_owned());
            }
            None if *required => {
                return Err(Error::invalid(wording!(
                    "no_credential",
                    "the credential '{name}' is missing: a new server address needs it again too",
                    name
                )));
            }
            None => {}
        }
    }
    Ok(credentials)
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
