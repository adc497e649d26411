//! The settings of a Salesforce org.

use crate::settings_input;
use outside::form::{self, Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::{Error, Result, validation as limits};

const VERSION: &str = "v68.0";
const EXTERNAL_ID_FIELD: &str = "Centralita_Id__c";
/// The suffixes that follow the My Domain name in an org's host names.
const OWN_DOMAINS: [&str; 3] = [".my.salesforce.com", ".lightning.force.com", ".my.salesforce-setup.com"];

pub(crate) const FORM: &[Field] = &[
    Field::new("address", "salesforce.address", Control::Server).hint("salesforce.address_hint").required(),
    Field::new("client_id", "salesforce.client_id", Control::Text)
        .hint("salesforce.client_id_hint")
        .required(),
    Field::new("client_secret", "salesforce.client_secret", Control::Secret).required(),
    Field::new("external_id_field", "salesforce.external_id_field", Control::Text)
        .hint("salesforce.external_id_field_hint"),
    Field::new("shown_fields", "crm.shown_fields", Control::Lines).hint("salesforce.shown_fields_hint"),
    Field::new("contact_id_field", "salesforce.contact_id_field", Control::Text)
        .hint("salesforce.contact_id_field_hint")
        .advanced(),
    Field::new("version", "salesforce.version", Control::Text).hint("salesforce.version_hint").advanced(),
];

#[derive(Debug, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    pub(super) address: String,
    pub(super) client_id: String,
    /// The field of a case that has its conversation's id.
    pub(super) external_id_field: String,
    /// The field of a contact that has the company's id for it. May be empty.
    pub(super) contact_id_field: String,
    pub(super) version: String,
    pub(super) shown_fields: Vec<String>,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            address: String::new(),
            client_id: String::new(),
            external_id_field: EXTERNAL_ID_FIELD.to_owned(),
            contact_id_field: String::new(),
            version: VERSION.to_owned(),
            shown_fields: Vec::new(),
        }
    }
}

impl Settings {
    /// The URL of a record's page.
    pub(super) fn url(&self, object: &str, id: &str) -> String {
        format!("{}/lightning/r/{object}/{id}/view", self.address)
    }
}

pub(crate) fn check(values: &Values) -> Result<Values> {
    let given: Settings = form::read(&form::filled(FORM, values))?;
    let contact_id_field = match given.contact_id_field.trim() {
        "" => String::new(),
        name => settings_input::field(name, "Customer_Id__c")?,
    };
    Ok(form::write(&Settings {
        address: address(&limits::required("address", &given.address)?)?,
        client_id: limits::required("client ID", &given.client_id)?,
        external_id_field: settings_input::field(&given.external_id_field, EXTERNAL_ID_FIELD)?,
        contact_id_field,
        version: version(&given.version)?,
        shown_fields: settings_input::shown_fields(&given.shown_fields, "Account.Name")?,
    }))
}

/// Derives the API's URL from the My Domain name, or from the URL of any page of the org.
fn address(given: &str) -> Result<String> {
    let host = settings_input::host(given);
    if ["login.salesforce.com", "test.salesforce.com"].contains(&host.as_str()) {
        return Err(Error::invalid(wording!(
            "not_my_domain",
            "{host} does not issue tokens to apps: enter your My Domain, such as acme.my.salesforce.com (Setup, My Domain)",
            host
        )));
    }
    let name = OWN_DOMAINS.iter().find_map(|ending| host.strip_suffix(ending));
    match name.or(settings_input::is_bare_name(given).then_some(&host)) {
        Some(name) => settings_input::base(&format!("{name}.my.salesforce.com")),
        None => settings_input::base(given),
    }
}

/// `68`, `68.0` and `V68.0` are the same.
fn version(given: &str) -> Result<String> {
    let number = given.trim().trim_start_matches(['v', 'V']).trim_end_matches(".0");
    number.parse::<u16>().map(|number| format!("v{number}.0")).map_err(|_| {
        Error::invalid(wording!(
            "no_api_version",
            "'{given}' is not an API version: it looks like 68.0",
            given
        ))
    })
}
