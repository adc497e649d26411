//! Dispatches to each service's settings form, connection test and CRM lookup.

use crate::attempt::VerifiedAddresses;
use crate::connection::{Connection, Environment, Service, TestSuccess};
use crate::crm_record::Found;
use crate::http_client::HttpClient;
use crate::zendesk::{ZendeskList, ZendeskName};
use crate::{http, mail, salesforce, slack, zendesk};
use flows::action::Action;
use outside::form::{Credentials, Field, Values};
use outside::{Checklist, Fault, rate_limits};

impl Service {
    /// In the order in which the administration pages list them.
    pub const ALL: [Self; 5] = [Self::Zendesk, Self::Salesforce, Self::Slack, Self::Mail, Self::Http];

    /// The service that an action needs; none if it stays within the product.
    #[must_use]
    pub fn of(action: &Action) -> Option<Self> {
        action.service().and_then(Self::from_word)
    }

    /// Whether it has records of contacts.
    #[must_use]
    pub fn has_records(self) -> bool {
        matches!(self, Self::Zendesk | Self::Salesforce)
    }

    /// The fields of its settings and credentials.
    #[must_use]
    pub fn form(self) -> Vec<Field> {
        let own = match self {
            Self::Zendesk => zendesk::FORM,
            Self::Salesforce => salesforce::FORM,
            Self::Slack => slack::FORM,
            Self::Mail => mail::FORM,
            Self::Http => http::FORM,
        };
        [own, &[self.rate_field(), rate_limits::CONNECTIONS_FIELD]].concat()
    }

    /// Validates the entered settings, and returns them as they are stored.
    pub fn check(self, values: &Values) -> store::Result<Values> {
        let own = match self {
            Self::Zendesk => zendesk::check(values),
            Self::Salesforce => salesforce::check(values),
            Self::Slack => slack::check(values),
            Self::Mail => mail::check(values),
            Self::Http => http::check(values),
        };
        Ok(own?.into_iter().chain(rate_limits::check(values)?).collect())
    }

    /// Rejects credentials that cannot be right.
    pub fn check_credentials(self, credentials: &Credentials) -> store::Result {
        match self {
            Self::Slack => slack::check_credentials(credentials),
            Self::Http => http::check_credentials(credentials),
            Self::Zendesk | Self::Salesforce | Self::Mail => Ok(()),
        }
    }
}

/// Signs in and checks the setup. It changes nothing at the service.
pub async fn test(
    outside: &Environment<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    let mut http_client = HttpClient::new(outside, connection);
    let tested = match connection.service {
        Service::Zendesk => zendesk::test(&mut http_client, connection, checklist).await,
        Service::Salesforce => salesforce::test(&mut http_client, connection, checklist).await,
        Service::Slack => slack::test(&mut http_client, connection, checklist).await,
        Service::Mail => mail::test(outside, connection, checklist).await,
        Service::Http => http::test(&mut http_client, connection, checklist).await,
    };
    http_client.redacted(tested).map_err(Fault::repeatable)
}

/// The record with a contact's verified addresses: by the company's id, else by e-mail address, else by phone number.
pub async fn find_record(
    outside: &Environment<'_>,
    connection: &Connection,
    verified: &VerifiedAddresses,
) -> Result<Found, Fault> {
    let mut http_client = HttpClient::new(outside, connection);
    let found = match connection.service {
        Service::Zendesk => zendesk::find(&mut http_client, connection, verified).await,
        Service::Salesforce => salesforce::find(&mut http_client, connection, verified).await,
        Service::Slack | Service::Mail | Service::Http => Ok(Found::None),
    };
    http_client.redacted(found).map_err(Fault::repeatable)
}

/// The agents, groups, brands or forms that an action of a Zendesk connection can name, as they are now.
pub async fn zendesk_names(
    outside: &Environment<'_>,
    connection: &Connection,
    list: ZendeskList,
) -> Result<Vec<ZendeskName>, Fault> {
    let mut http_client = HttpClient::new(outside, connection);
    let names = zendesk::names(&mut http_client, connection, list).await;
    http_client.redacted(names).map_err(Fault::repeatable)
}
