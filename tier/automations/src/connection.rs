//! A connection, and the means to reach it.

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

/// A company's account at a service, with its credentials in clear.
#[derive(Clone, Default)]
pub struct Connection {
    /// Its id.
    pub id: String,
    /// Its kind.
    pub service: Service,
    /// Values that [`Service::check`] has passed.
    pub settings: Values,
    /// The values of the form's secret fields.
    pub credentials: Credentials,
}

impl Connection {
    /// The settings in their service's structure.
    pub(crate) fn read<T: DeserializeOwned + Default>(&self) -> T {
        form::stored(&self.settings)
    }

    /// Empty if it is missing.
    pub(crate) fn credential(&self, name: &str) -> &str {
        self.credentials.get(name).map_or("", String::as_str)
    }
}

/// The means to reach a service.
#[derive(Clone, Copy)]
pub struct Outside<'a> {
    /// The client for all requests. It refuses private addresses, and follows no redirect.
    pub http: &'a access::http::Client,
    /// The place for the connection's renewed credentials.
    pub vault: &'a dyn Vault,
    /// The present time.
    pub now: i64,
}

/// The result of a test that has passed.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "ConnectionTested")]
pub struct Tested {
    /// The user or workspace that the service takes us for; optional.
    pub account: String,
    /// The address answers, but only a real request can tell whether it takes ours.
    pub is_partial: bool,
}
