//! Finds the Zendesk user that has a contact's verified address.

use super::api::Api;
use super::body::Ticket;
use crate::attempt::VerifiedAddresses;
use crate::connection::Connection;
use crate::crm_record::{self, ADDRESSES_MAX, Found, OPEN_MAX, OpenItem, Record, RecordField};
use crate::http_client::HttpClient;
use crate::text;
use outside::Fault;
use outside::form::Values;
use serde::Deserialize;
use serde_json::Value;

/// The most users whose secondary e-mail addresses are read in one search.
const CANDIDATES_MAX: usize = 3;
/// The open tickets are those among a user's latest.
const LATEST_TICKETS: &str = "50";

#[derive(Deserialize)]
pub(super) struct User {
    pub(super) id: u64,
    /// All other fields, since the settings may show any of them.
    #[serde(flatten)]
    fields: Values,
}

impl User {
    /// A standard field, or one of the account's own. People type a key as its title, with capitals.
    fn field(&self, name: &str) -> &Value {
        let key = name.to_ascii_lowercase();
        let name = if self.fields.get("user_fields").is_some_and(|own| own.get(name).is_some()) {
            name
        } else {
            &key
        };
        let own = || self.fields.get("user_fields")?.get(name);
        self.fields.get(name).or_else(own).unwrap_or(&Value::Null)
    }

    pub(super) fn text(&self, name: &str) -> &str {
        self.field(name).as_str().unwrap_or_default()
    }
}

#[derive(Deserialize)]
struct Users {
    users: Vec<User>,
}

#[derive(Deserialize)]
struct Identities {
    identities: Vec<Identity>,
}

#[derive(Deserialize)]
struct Identity {
    value: String,
}

#[derive(Deserialize)]
struct RequestedTickets {
    tickets: Vec<Ticket>,
}

pub(crate) async fn find(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    verified: &VerifiedAddresses,
) -> Result<Found, Fault> {
    let mut api = Api::new(http_client, connection);
    let user = match &matching(&mut api, verified).await?[..] {
        [] => return Ok(Found::None),
        [user] => record(&mut api, user).await?,
        _ => return Ok(Found::Several),
    };
    Ok(Found::One(user))
}

async fn record(api: &mut Api<'_, '_>, user: &User) -> Result<Record, Fault> {
    let query = [("sort_by", "updated_at"), ("sort_order", "desc"), ("per_page", LATEST_TICKETS)];
    let RequestedTickets { tickets } =
        api.get(&format!("users/{}/tickets/requested", user.id), &query).await?;
    let settings = &api.settings;
    let open = tickets.into_iter().filter(|ticket| !ticket.is_closed() && ticket.status != "solved");
    let item = |ticket: Ticket| OpenItem {
        number: ticket.id.to_string(),
        subject: crm_record::plain(&ticket.subject.into()),
        status: crm_record::plain(&ticket.status.into()),
        url: settings.ticket_url(ticket.id),
    };
    Ok(Record {
        name: crm_record::plain(user.field("name")),
        url: format!("{}/agent/users/{}", settings.address, user.id),
        fields: settings
            .shown_fields
            .iter()
            .filter_map(|name| RecordField::new(name, user.field(name)))
            .collect(),
        open: open.take(OPEN_MAX).map(item).collect(),
    })
}

/// Matches by the most reliable kind of address that finds any user. Zendesk's search is fuzzy, so each result is
/// compared again.
pub(super) async fn matching(
    api: &mut Api<'_, '_>,
    verified: &VerifiedAddresses,
) -> Result<Vec<User>, Fault> {
    let mut users = Vec::new();
    for id in verified.ids.iter().take(ADDRESSES_MAX) {
        // This parameter knows no search syntax.
        let found = search(api, "external_id", id).await?;
        users.extend(found.into_iter().filter(|user| user.text("external_id") == id));
    }
    if users.is_empty() {
        // The syntax has no escapes. An address that passes has no quote, space, colon or wildcard.
        for email in verified.emails.iter().filter(|email| text::is_email(email)).take(ADDRESSES_MAX) {
            users.extend(with_email(api, email).await?);
        }
    }
    if users.is_empty() {
        for phone in verified
            .phones
            .iter()
            .map(|phone| digits(phone))
            .filter(|phone| !phone.is_empty())
            .take(ADDRESSES_MAX)
        {
            let found = search(api, "query", &format!("phone:+{phone}")).await?;
            users.extend(found.into_iter().filter(|user| digits(user.text("phone")) == phone));
        }
    }
    users.sort_by_key(|user| user.id);
    users.dedup_by_key(|user| user.id);
    Ok(users)
}

/// An e-mail address belongs to one user at most, as its first or as a further one.
async fn with_email(api: &mut Api<'_, '_>, email: &str) -> Result<Vec<User>, Fault> {
    let found = search(api, "query", &format!("email:\"{email}\"")).await?;
    let (exact, others): (Vec<_>, Vec<_>) =
        found.into_iter().partition(|user| user.text("email").eq_ignore_ascii_case(email));
    if !exact.is_empty() {
        return Ok(exact);
    }
    for user in others.into_iter().take(CANDIDATES_MAX) {
        let Identities { identities } = api.get(&format!("users/{}/identities", user.id), &[]).await?;
        if identities.iter().any(|identity| identity.value.eq_ignore_ascii_case(email)) {
            return Ok(vec![user]);
        }
    }
    Ok(Vec::new())
}

pub(super) async fn search(api: &mut Api<'_, '_>, parameter: &str, value: &str) -> Result<Vec<User>, Fault> {
    Ok(api.get::<Users>("users/search", &[(parameter, value)]).await?.users)
}

pub(super) fn digits(phone: &str) -> String {
    phone.chars().filter(char::is_ascii_digit).collect()
}
