//! Secrets as references. An item's `secrets` names a variable for each one, and a request gives their values.

use super::item::Object;
use messages::staff::people::fold;
use outside::form::{self, Control, Credentials, Field, Values};
use serde_json::Value;
use std::collections::BTreeMap;
use web_base::{Problem, Result};

pub(super) const FIELD: &str = "secrets";
/// The command reads only variables with this prefix, so that a file cannot send it any other.
const PREFIX: &str = "CENTRALITA_SECRET_";

/// The values of variables, by their names.
pub(super) type Variables = BTreeMap<String, String>;

/// Adds a variable's name for each secret of an exported item.
pub(super) fn add_references(fields: &mut Object, section: &str, item: &str, credentials: &Credentials) {
    let reference = |secret: &String| (secret.clone(), Value::String(variable(section, item, secret)));
    if !credentials.is_empty() {
        fields.insert(FIELD.to_owned(), Value::Object(credentials.keys().map(reference).collect()));
    }
}

/// Two names may differ only in signs or in another script, so a part of the name's hash keeps their variables apart.
fn variable(section: &str, item: &str, secret: &str) -> String {
    let hash = ring::digest::digest(&ring::digest::SHA256, format!("{section} {item}").as_bytes());
    let [first, second] = [hash.as_ref()[0], hash.as_ref()[1]];
    let text = fold(&format!("{item} {secret} {first:02x}{second:02x}")).to_ascii_uppercase();
    let words = text.split(|sign: char| !sign.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    format!("{PREFIX}{}", words.join("_"))
}

/// The variable that an item names for each of its secrets.
pub(super) struct References(BTreeMap<String, String>);

impl References {
    pub(super) fn of(fields: &Object) -> Result<Self> {
        let given = fields.get(FIELD).filter(|given| !given.is_null()).cloned();
        let references = given.map(serde_json::from_value::<BTreeMap<String, String>>).transpose();
        // The message must not quote a value, which may be a secret that was pasted in by mistake.
        let references = references.ok().map(Option::unwrap_or_default);
        let is_variable = |name: &String| name.starts_with(PREFIX);
        references.filter(|references| references.values().all(is_variable)).map(Self).ok_or_else(|| {
            Problem::invalid(format!(
                "{FIELD}: give each secret the name of a variable that starts with {PREFIX}, and never its value"
            ))
        })
    }

    /// The secrets whose variables are set.
    pub(super) fn values(&self, variables: &Variables) -> Credentials {
        let value = |variable| variables.get(variable).filter(|value| !value.trim().is_empty()).cloned();
        self.0.iter().filter_map(|(secret, variable)| Some((secret.clone(), value(variable)?))).collect()
    }

    /// Refuses an item that would be saved without one of the secrets that it names.
    pub(super) fn check(&self, given: &Credentials, outcome: Result<Credentials>) -> Result<Credentials> {
        for (secret, variable) in &self.0 {
            let is_given = given.contains_key(secret);
            match &outcome {
                Ok(credentials) if credentials.contains_key(secret) => {}
                Err(_) if is_given => {}
                Ok(_) if is_given => {
                    let message =
                        format!("{FIELD}.{secret:.80}: these settings use no such secret, so remove it");
                    return Err(Problem::invalid(message));
                }
                _ => {
                    let message = format!("{FIELD}.{secret:.80}: set the variable {variable:.200}");
                    return Err(Problem::invalid(message));
                }
            }
        }
        outcome
    }
}

/// The stored credentials that an administrator enters in a form, without one that comes from a sign-in.
pub(super) fn entered(form: &[Field], mut stored: Credentials, from_sign_in: Option<&str>) -> Credentials {
    let is_secret =
        |name: &str| form.iter().any(|field| field.name == name && matches!(field.control, Control::Secret));
    stored.retain(|name, _| is_secret(name) && Some(name.as_str()) != from_sign_in);
    stored
}

/// The credentials after a save. Stored ones never go to another server.
pub(super) fn after_save(
    form: &[Field],
    settings: &Values,
    former: Option<(&Values, &Credentials)>,
    given: &Credentials,
) -> Result<Credentials> {
    let kept =
        former.map(|(former, stored)| form::kept(form, former, settings, stored.clone())).unwrap_or_default();
    Ok(form::credentials(form, settings, given, &kept)?)
}
