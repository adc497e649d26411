//! The settings that diagnostics may show. A text is withheld unless it is listed here, so a new field cannot leak.

use axum::http::Uri;
use outside::form::{Control, Credentials, Field, Values};
use serde_json::Value;

const SHOWN_TEXTS: &[&str] =
    &["version", "allowed_countries", "mms_countries", "codecs", "external_id_field", "contact_id_field"];
/// The `address` of a connection is not listed: a webhook's host can be its secret.
const SHOWN_SERVERS: &[&str] = &["server", "second_server", "imap_host", "smtp_host"];
const WITHHELD: &str = "(set)";

/// The fields of a form that have a value.
pub(super) fn shown(form: &[Field], settings: &Values, credentials: &Credentials) -> Values {
    let value_of = |field: &Field| match field.control {
        Control::Secret => credentials.contains_key(field.name).then(|| WITHHELD.into()),
        _ => {
            let value = settings.get(field.name).filter(|value| !is_empty(value))?;
            Some(allowed(field, value).unwrap_or_else(|| WITHHELD.into()))
        }
    };
    form.iter().filter_map(|field| Some((field.name.to_owned(), value_of(field)?))).collect()
}

fn is_empty(value: &Value) -> bool {
    value.is_null() || *value == "" || value.as_array().is_some_and(Vec::is_empty)
}

fn allowed(field: &Field, value: &Value) -> Option<Value> {
    match field.control {
        Control::Checkbox | Control::Number { .. } | Control::Select { .. } => Some(value.clone()),
        Control::Server if SHOWN_SERVERS.contains(&field.name) => host(value.as_str()?).map(Value::from),
        _ => SHOWN_TEXTS.contains(&field.name).then(|| value.clone()),
    }
}

/// The host and the port, without user, path or query.
fn host(address: &str) -> Option<String> {
    let address: Uri = address.parse().ok()?;
    let port = address.port_u16().map(|port| format!(":{port}")).unwrap_or_default();
    Some(format!("{}{port}", address.host()?))
}
