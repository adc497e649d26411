//! Keeps one case for a conversation, by an upsert on the conversation's id.

use super::api::{Api, Id};
use super::contacts;
use super::settings::Settings;
use super::soql::quoted;
use crate::attempt::{Link, RequestContext, ShownRequest, VerifiedAddresses};
use crate::connection::Connection;
use crate::http_client::{HttpClient, Outgoing};
use crate::settings_input;
use crate::text::{self, ELLIPSIS};
use flows::action::Case;
use flows::rule::Context;
use hyper::Method;
use outside::form::Values;
use outside::{Cause, Fault};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use serde_json::Value;

const LINE_MAX: usize = 255;
const DESCRIPTION_MAX: usize = 32_000;
const SUPPLIED_MAX: usize = 80;
const PHONE_MAX: usize = 40;
const IN_SEGMENT: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_');

/// The request of a case's action.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Upsert {
    conversation: String,
    fields: Values,
    /// The fields that only a new case gets, such as what the customer says about themselves.
    supplied: Values,
    #[serde(rename = "proven")]
    verified: VerifiedAddresses,
}

#[derive(Deserialize)]
struct ExistingCase {
    #[serde(rename = "ContactId")]
    contact: Option<Id>,
}

#[derive(Deserialize)]
struct UpsertResult {
    id: Id,
}

pub(crate) fn prepare(
    action: &Case,
    context: &Context,
    subject: RequestContext<'_>,
) -> Result<Upsert, Fault> {
    let line = |template, max| Value::from(text::cut(&text::line(&context.text(template)), max));
    let paragraphs = |filled: &str| Value::from(text::cut(text::printable(filled).trim(), DESCRIPTION_MAX));
    let (mut fields, mut supplied) = (Values::new(), Values::new());
    let with_subject = if action.replaces_subject { &mut fields } else { &mut supplied };
    set(with_subject, "Subject", line(&action.subject, LINE_MAX));
    set(&mut fields, "Description", paragraphs(&context.text(&action.description)));
    set(&mut fields, "Status", line(&action.status, LINE_MAX));
    set(&mut fields, "Origin", line(&action.origin, LINE_MAX));
    for (name, template) in &action.fields {
        if !settings_input::is_field(name.trim()) {
            return Err(
                Cause::Unsendable.with(format!("'{name}' is not a field's API name: it looks like Order__c"))
            );
        }
        let value = serde_json::json!(context.value(template));
        set(&mut fields, name.trim(), value.as_str().map(paragraphs).unwrap_or(value));
    }

    let VerifiedAddresses { emails, phones, .. } = subject.verified;
    let mut addresses = emails.iter().map(String::as_str).chain([subject.claimed_email.trim()]);
    let email = addresses.find(|email| text::is_email(email) && email.len() <= SUPPLIED_MAX);
    set(&mut supplied, "SuppliedName", line("{contact.name}", SUPPLIED_MAX));
    set(&mut supplied, "SuppliedEmail", email.into());
    set(&mut supplied, "SuppliedPhone", phones.first().map(|phone| text::cut(phone, PHONE_MAX)).into());
    Ok(Upsert {
        conversation: subject.conversation.to_owned(),
        fields,
        supplied,
        verified: subject.verified.clone(),
    })
}

/// Sets a field unless the value is empty. Salesforce's field names are case-insensitive, and it rejects duplicates.
fn set(fields: &mut Values, name: &str, value: Value) {
    if !value.is_null() && value != "" {
        fields.retain(|other, _| !other.eq_ignore_ascii_case(name));
        fields.insert(name.to_owned(), value);
    }
}

impl Upsert {
    pub(crate) fn shown(&self, connection: &Connection, links: &[Link]) -> ShownRequest {
        let settings: Settings = connection.read();
        self.outgoing(&settings, links.is_empty(), None).at(&settings.address).bearer(ELLIPSIS).shown
    }

    fn outgoing(&self, settings: &Settings, is_new: bool, contact: Option<Id>) -> Outgoing {
        let mut body = if is_new { self.supplied.clone() } else { Values::new() };
        set(&mut body, "ContactId", contact.map(|id| id.0).into());
        for (name, value) in &self.fields {
            if !name.eq_ignore_ascii_case(&settings.external_id_field) {
                set(&mut body, name, value.clone());
            }
        }
        let value = utf8_percent_encode(&self.conversation, IN_SEGMENT);
        let path = format!("sobjects/Case/{}/{value}", settings.external_id_field);
        // Assignment rules run on updates too, and would take the case from its owner.
        let assigns = if is_new { "TRUE" } else { "FALSE" };
        settings.request(Method::PATCH, &path).header("Sforce-Auto-Assign", assigns).json(&body)
    }
}

pub(crate) async fn perform(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    upsert: &Upsert,
) -> Result<Link, Fault> {
    let mut api = Api::new(http_client, connection);
    // The stored link is not enough: the response that created the case may have been lost, or a user may have set its
    // contact.
    let condition = format!("{} = {}", api.settings.external_id_field, quoted(&upsert.conversation));
    let existing: Vec<ExistingCase> =
        api.query(&format!("SELECT Id, ContactId FROM Case WHERE {condition} LIMIT 2")).await?;
    let has_contact = existing.iter().any(|case| case.contact.is_some());
    let contact = if has_contact { None } else { contacts::only_id(&mut api, &upsert.verified).await? };
    let UpsertResult { id: Id(id) } =
        api.send(upsert.outgoing(&api.settings, existing.is_empty(), contact)).await?;
    Ok(Link { place: String::new(), url: api.settings.url("Case", &id), id })
}
