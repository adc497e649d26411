//! A connection to a service, and the resources needed to use it.

use outside::Vault;
use outside::form::{self, Credentials, Values};
use serde::de::DeserializeOwned;

words! {
    /// The kind of a connection.
    #[derive(ts_rs::TS)]
    pub enum Service {
        Http = "http",
        Zendesk = "zendesk",
        Salesforce = "salesforce",
        Slack = "slack",
        Mail = "mail",
    }
}

/// A company's account at a service, with its decrypted credentials.
#[derive(Clone, Default)]
#[allow(missing_docs)]
pub struct Connection {
    pub id: String,
    pub service: Service,
    /// Validated by [`Service::check`].
    pub settings: Values,
    /// The values of the form's secret fields.
    pub credentials: Credentials,
}

impl Connection {
    /// Deserialises the settings into the service's own type.
    pub(crate) fn read<T: DeserializeOwned + Default>(&self) -> T {
        form::stored(&self.settings)
    }

    /// Empty if it is missing.
    pub(crate) fn credential(&self, name: &str) -> &str {
        self.credentials.get(name).map_or("", String::as_str)
    }
}

/// The resources that the caller provides for requests to a service.
#[derive(Clone, Copy)]
pub struct Environment<'a> {
    /// The client for all requests. It rejects private addresses, and follows no redirect.
    pub http: &'a access::http::Client,
    /// Saves the connection's renewed credentials.
    pub vault: &'a dyn Vault,
    /// The current time in Unix milliseconds.
    pub now: i64,
}

/// The result of a test that has passed.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "ConnectionTested")]
pub struct TestSuccess {
    /// The user or workspace that we are signed in as. May be empty.
    pub account: String,
    /// The endpoint responds, but only a real request can show whether it accepts ours.
    pub is_partial: bool,
}
