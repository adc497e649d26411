//! Normalises the URLs and field names that administrators type or paste into settings.

use crate::crm_record::SHOWN_FIELDS_MAX;
use outside::form;
use store::{Error, Result, validation as limits};

/// Adds `https://` to a URL that has no scheme.
pub(crate) fn with_scheme(typed: &str) -> String {
    let typed = typed.trim();
    if typed.is_empty() || typed.contains("://") { typed.to_owned() } else { format!("https://{typed}") }
}

/// The host of a URL or of a bare name, in lower case.
pub(crate) fn host(typed: &str) -> String {
    let rest = typed.split_once("://").map_or(typed, |(_, rest)| rest);
    rest.split(['/', '?', '#']).next().unwrap_or_default().trim().to_ascii_lowercase()
}

/// Whether it is an account's name alone, such as `acme`.
pub(crate) fn is_bare_name(typed: &str) -> bool {
    !typed.is_empty() && typed.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
}

/// Validates the base URL of an API.
pub(crate) fn base(typed: &str) -> Result<String> {
    form::server(&with_scheme(typed.split(['?', '#']).next().unwrap_or_default()))
}

/// Whether it is a field's name in an API, so that it can be part of a query or a path.
pub(crate) fn is_field(name: &str) -> bool {
    let is_part =
        |part: &str| !part.is_empty() && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    name.split('.').all(is_part)
}

/// Validates the API name of a field.
pub(crate) fn field(typed: &str, example: &str) -> Result<String> {
    let name = limits::name("name of a field", typed)?;
    if is_field(&name) {
        return Ok(name);
    }
    Err(Error::invalid(wording!(
        "no_api_name",
        "'{name}' is not a field's API name: it looks like {example}",
        name,
        example
    )))
}

/// Parses the fields to show on the desk, separated by lines or commas, and removes duplicates.
pub(crate) fn shown_fields(lines: &[String], example: &str) -> Result<Vec<String>> {
    let mut fields: Vec<String> = Vec::new();
    for entry in
        lines.iter().flat_map(|line| line.split([',', ';', '\n'])).filter(|entry| !entry.trim().is_empty())
    {
        let name = field(entry, example)?;
        if !fields.iter().any(|other| other.eq_ignore_ascii_case(&name)) {
            fields.push(name);
        }
        limits::count("fields", fields.len(), SHOWN_FIELDS_MAX)?;
    }
    Ok(fields)
}
