//! Finds the Salesforce contact that has a verified address.

use super::api::{Api, Id};
use super::settings::Settings;
use super::soql::{any_of, quoted};
use crate::attempt::VerifiedAddresses;
use crate::connection::Connection;
use crate::crm_record::{self, ADDRESSES_MAX, Found, OPEN_MAX, OpenItem, Record, RecordField};
use crate::http_client::HttpClient;
use outside::Fault;
use outside::form::Values;
use rlibphonenumber::{PhoneNumber, PhoneNumberFormat};
use serde::Deserialize;
use serde_json::Value;

/// A record with the fields that its query names.
#[derive(Deserialize)]
struct Row {
    #[serde(rename = "Id")]
    id: Id,
    #[serde(flatten)]
    fields: Values,
}

impl Row {
    /// A field, or a parent's as in `Account.Name`. The response spells names in its own case.
    fn field(&self, path: &str) -> &Value {
        let mut fields = Some(&self.fields);
        let mut value = &Value::Null;
        for name in path.split('.') {
            let found = fields.into_iter().flatten().find(|(other, _)| other.eq_ignore_ascii_case(name));
            value = found.map_or(&Value::Null, |(_, value)| value);
            fields = value.as_object();
        }
        value
    }

    fn text(&self, name: &str) -> String {
        crm_record::plain(self.field(name))
    }
}

pub(crate) async fn find(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    verified: &VerifiedAddresses,
) -> Result<Found, Fault> {
    let mut api = Api::new(http_client, connection);
    let columns = shown_columns(&api.settings);
    match &matching(&mut api, &columns, verified).await?[..] {
        [] => Ok(Found::None),
        [contact] => record(&mut api, contact).await.map(Found::One),
        _ => Ok(Found::Several),
    }
}

/// The id of the contact with one of these addresses, if there is exactly one.
pub(super) async fn only_id(
    api: &mut Api<'_, '_>,
    verified: &VerifiedAddresses,
) -> Result<Option<Id>, Fault> {
    let mut contacts = matching(api, "Id", verified).await?;
    Ok(contacts.pop().filter(|_| contacts.is_empty()).map(|contact| contact.id))
}

/// A query may name a field only once.
pub(super) fn shown_columns(settings: &Settings) -> String {
    let fixed = ["Id", "Name"];
    let chosen = settings.shown_fields.iter().map(String::as_str);
    let further = chosen.filter(|name| !fixed.iter().any(|other| other.eq_ignore_ascii_case(name)));
    fixed.into_iter().chain(further).collect::<Vec<_>>().join(", ")
}

async fn record(api: &mut Api<'_, '_>, contact: &Row) -> Result<Record, Fault> {
    let Id(id) = &contact.id;
    let soql = format!(
        "SELECT Id, CaseNumber, Subject, Status FROM Case WHERE ContactId = {} AND IsClosed = false \
         ORDER BY LastModifiedDate DESC LIMIT {OPEN_MAX}",
        quoted(id)
    );
    let cases: Vec<Row> = api.query(&soql).await?;
    let settings = &api.settings;
    let item = |case: &Row| OpenItem {
        number: case.text("CaseNumber"),
        subject: case.text("Subject"),
        status: case.text("Status"),
        url: settings.url("Case", &case.id.0),
    };
    Ok(Record {
        name: contact.text("Name"),
        url: settings.url("Contact", id),
        fields: settings
            .shown_fields
            .iter()
            .filter_map(|name| RecordField::new(name, contact.field(name)))
            .collect(),
        open: cases.iter().take(OPEN_MAX).map(item).collect(),
    })
}

/// Returns at most two contacts, matched by the most reliable kind of address that finds any.
async fn matching(
    api: &mut Api<'_, '_>,
    columns: &str,
    verified: &VerifiedAddresses,
) -> Result<Vec<Row>, Fault> {
    let phones: Vec<String> = first(&verified.phones).iter().flat_map(|phone| spellings(phone)).collect();
    let conditions = [
        any_of(&[&api.settings.contact_id_field], first(&verified.ids)),
        any_of(&["Email"], first(&verified.emails)),
        any_of(&["Phone", "MobilePhone"], &phones),
    ];
    for condition in conditions.into_iter().flatten() {
        let contacts = api.query(&format!("SELECT {columns} FROM Contact WHERE {condition} LIMIT 2")).await?;
        if !contacts.is_empty() {
            return Ok(contacts);
        }
    }
    Ok(Vec::new())
}

fn first(addresses: &[String]) -> &[String] {
    &addresses[..addresses.len().min(ADDRESSES_MAX)]
}

/// Salesforce keeps a number as it was typed, and a query compares it as a text.
fn spellings(phone: &str) -> Vec<String> {
    let mut spellings = vec![phone.to_owned()];
    if let Ok(number) = PhoneNumber::parse(phone, None) {
        let national = number.format_as(PhoneNumberFormat::National).into_owned();
        spellings.push(number.format_as(PhoneNumberFormat::International).into_owned());
        spellings.push(national.chars().filter(char::is_ascii_digit).collect());
        spellings.push(national);
    }
    spellings.dedup();
    spellings
}
