//! The settings of a Zendesk account.

use crate::settings_input;
use outside::form::{self, Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::{Result, validation as limits};

pub(crate) const FORM: &[Field] = &[
    Field::new("address", "zendesk.address", Control::Server).hint("zendesk.address_hint").required(),
    Field::new("client_id", "zendesk.client_id", Control::Text).hint("zendesk.client_id_hint").required(),
    Field::new("client_secret", "zendesk.client_secret", Control::Secret).required(),
    Field::new("shown_fields", "crm.shown_fields", Control::Lines).hint("zendesk.shown_fields_hint"),
];

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    pub(super) address: String,
    pub(super) client_id: String,
    pub(super) shown_fields: Vec<String>,
}

pub(crate) fn check(values: &Values) -> Result<Values> {
    let given: Settings = form::read(&form::filled(FORM, values))?;
    Ok(form::write(&Settings {
        address: address(&limits::required("address", &given.address)?)?,
        client_id: limits::required("client ID", &given.client_id)?,
        shown_fields: settings_input::shown_fields(&given.shown_fields, "time_zone")?,
    }))
}

/// From the subdomain, or from the URL of any page of the account.
fn address(given: &str) -> Result<String> {
    let host = settings_input::host(given);
    if settings_input::is_bare_name(given) {
        settings_input::base(&format!("{host}.zendesk.com"))
    } else if host.ends_with(".zendesk.com") {
        settings_input::base(&host)
    } else {
        settings_input::base(given)
    }
}
