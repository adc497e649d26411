//! The envelope of WhatsApp's webhooks: who wrote, statuses, changes of address and errors.

use super::content;
use super::customer::Customer;
use crate::incoming::update::{self, Kind, Update};
use crate::meta::Step::{EachItem, Field};
use crate::meta::{self, Lenient};
use outside::{Cause, Fault};
use serde_json::Value;
use std::collections::BTreeMap;

/// The lists of a change that have an update in each entry.
const LISTS: [&str; 4] = ["messages", "message_echoes", "statuses", "user_id_update"];
/// The error of a placeholder for a message whose content Meta does not have yet.
const UNAVAILABLE: i64 = 131_060;
/// Added to a placeholder's id, so that content which follows under the same id is not dropped as a repeat.
pub(super) const PLACEHOLDER_SUFFIX: &str = "#unavailable";

/// The values of a body's changes.
fn changes(body: &Value) -> impl Iterator<Item = &Value> {
    body["entry"].list().iter().flat_map(|entry| entry["changes"].list()).map(|change| &change["value"])
}

/// A notification about the account may name the phone number instead of its id.
fn line(change: &Value) -> String {
    match change["metadata"]["phone_number_id"].short_text() {
        id if id.is_empty() => Customer::among([change["phone_number"].short_text()]).number,
        id => id,
    }
}

pub(super) fn recipients(body: &[u8]) -> Result<Vec<String>, Fault> {
    let change = [Field("entry"), EachItem, Field("changes"), EachItem, Field("value")];
    let in_changes = |path: &[meta::Step]| meta::ids_at(body, &[&change, path].concat());
    let mut recipients = in_changes(&[Field("metadata"), Field("phone_number_id")])?;
    let numbers = in_changes(&[Field("phone_number")])?;
    recipients.extend(numbers.into_iter().map(|number| Customer::among([number]).number));
    Ok(recipients)
}

/// The updates of a webhook's body.
pub fn read(body: &[u8]) -> Result<Vec<Update>, Fault> {
    update::distinct(changes(&meta::parse(body)?).flat_map(updates))
}

/// They are made one by one, so that a body with too many is rejected before they take memory.
fn updates(change: &Value) -> impl Iterator<Item = Update> {
    let (contacts, line) = (Contacts::of(change), line(change));
    let errors = change["errors"].list();
    let entries =
        LISTS.into_iter().flat_map(|list| change[list].list().iter().map(move |entry| (list, entry)));
    let has_entries = entries.clone().next().is_some();
    let of_entries = entries.map(move |(list, entry)| match list {
        "messages" => message(entry, &contacts, errors.first()),
        "message_echoes" => echo(entry),
        "statuses" => status(entry, &contacts),
        _ => new_user_id(entry),
    });
    let alert = |error| with_error(Update { kind: Kind::Alert, ..Update::default() }, error);
    let alerts = errors.iter().filter(move |_| !has_entries).map(alert);
    let news = (!has_entries && errors.is_empty()).then(|| restriction(change).unwrap_or_default());
    of_entries.chain(alerts).chain(news).map(move |update| Update { line: line.clone(), ..update })
}

/// The profiles that come with a change.
struct Contacts<'a> {
    by_address: BTreeMap<String, &'a Value>,
    only: Option<&'a Value>,
}

impl<'a> Contacts<'a> {
    fn of(change: &'a Value) -> Self {
        let all = change["contacts"].list();
        let addresses = |one: &'a Value| ["wa_id", "user_id"].map(|field| (one[field].text(), one));
        Self {
            by_address: all.iter().flat_map(addresses).collect(),
            only: all.first().filter(|_| all.len() == 1),
        }
    }

    /// The customer that two fields name, completed from its profile; and its name.
    fn find(&self, entry: &Value, fields: [&str; 2]) -> (Customer, String) {
        let named: Vec<String> =
            fields.iter().map(|field| entry[field].text()).filter(|one| !one.is_empty()).collect();
        let known = named.iter().find_map(|address| self.by_address.get(address).copied());
        let contact = known.or(self.only.filter(|_| named.is_empty())).unwrap_or(&Value::Null);
        let customer = Customer::among(
            named.into_iter().chain(["wa_id", "user_id"].map(|field| contact[field].short_text())),
        );
        let profile = &known.or(self.only).unwrap_or(&Value::Null)["profile"];
        let names = ["name", "username"].map(|field| profile[field].short_text());
        (customer, names.into_iter().find(|name| !name.is_empty()).unwrap_or_default())
    }
}

fn with_error(update: Update, error: &Value) -> Update {
    Update { error: error["code"].number(), fault: Some(meta::fault_of(error)), ..update }
}

fn restriction(change: &Value) -> Option<Update> {
    let event = change["event"].text();
    let is_bad = ["DISABLED_UPDATE", "ACCOUNT_RESTRICTION", "ACCOUNT_VIOLATION"].contains(&event.as_str());
    if !is_bad || change["ban_info"]["waba_ban_state"].to_string().contains("REINSTATE") {
        return None;
    }
    Some(Update {
        kind: Kind::Alert,
        fault: Some(Cause::Restricted.with(&event)),
        text: event,
        ..Update::default()
    })
}

fn sent_by(customer: Customer, update: Update) -> Update {
    Update { customer: customer.sender(), sender: customer.number, user_id: customer.user_id, ..update }
}

fn sent_to(customer: Customer, update: Update) -> Update {
    Update { customer: customer.sender(), recipient: customer.number, user_id: customer.user_id, ..update }
}

fn written(message: &Value) -> Update {
    let context = &message["context"];
    Update {
        id: message["id"].text(),
        time_ms: message["timestamp"].time_ms(),
        reply_to: context["id"].text(),
        forwarded: context["forwarded"] == true || context["frequently_forwarded"] == true,
        group: message["group_id"].text(),
        ..content::of(message)
    }
}

fn message(message: &Value, contacts: &Contacts<'_>, error: Option<&Value>) -> Update {
    let (customer, name) = contacts.find(message, ["from", "from_user_id"]);
    if let Some(update) = new_address(message, &customer) {
        return update;
    }
    // These are WhatsApp's own notices: the customer has written nothing.
    if matches!(message["type"].as_str(), Some("system" | "request_welcome")) {
        return Update::default();
    }
    let mut update = Update { name, ..written(message) };
    if update.kind == Kind::Unsupported {
        update.error = message["errors"].list().first().or(error).and_then(|error| error["code"].number());
    }
    if update.error == Some(UNAVAILABLE) && !update.id.is_empty() {
        update.id += PLACEHOLDER_SUFFIX;
    }
    if customer.is_anonymous() {
        return if message.is_object() { update.without_customer() } else { Update::default() };
    }
    sent_by(customer, update)
}

fn echo(message: &Value) -> Update {
    let customer = Customer::among([message["to"].text(), message["to_user_id"].text()]);
    let update = written(message);
    if customer.is_anonymous() || !update.about.is_empty() {
        return Update::default();
    }
    sent_to(customer, Update { kind: Kind::Echo, ..update })
}

fn status(status: &Value, contacts: &Contacts<'_>) -> Update {
    let word = status["status"].text();
    if !matches!(word.as_str(), "sent" | "delivered" | "read" | "played" | "failed") {
        return Update::default();
    }
    let update = Update {
        kind: Kind::Status,
        about: status["id"].text(),
        time_ms: status["timestamp"].time_ms(),
        callback_data: status["biz_opaque_callback_data"].text(),
        status: word,
        ..Update::default()
    };
    let update = if update.status == "failed" { with_error(update, &status["errors"][0]) } else { update };
    sent_to(contacts.find(status, ["recipient_id", "recipient_user_id"]).0, update)
}

fn moved(former: Customer, new: Customer, entry: &Value) -> Update {
    let update = Update {
        kind: Kind::NewAddress,
        id: entry["id"].text(),
        time_ms: entry["timestamp"].time_ms(),
        new_customer: new.sender(),
        new_address: if new.number.is_empty() { new.user_id } else { new.number },
        ..Update::default()
    };
    sent_by(former, update)
}

/// Older notices have the previous user id only in their sentence: "… changed from OLD to NEW".
fn new_address(message: &Value, sender: &Customer) -> Option<Update> {
    let system = &message["system"];
    let new = Customer::among(["wa_id", "new_wa_id", "user_id"].map(|field| system[field].text()));
    if new.is_anonymous() || system["type"] == "customer_identity_changed" {
        return None;
    }
    let sentence = system["body"].text();
    let named = sentence.rsplit_once(" changed from ").and_then(|(_, rest)| rest.split(' ').next());
    let known = [
        system["previous_user_id"].text(),
        sender.number.clone(),
        sender.user_id.clone(),
        named.unwrap_or_default().to_owned(),
    ];
    Some(moved(Customer::among(known), new, message))
}

fn new_user_id(update: &Value) -> Update {
    let former = Customer::among([update["wa_id"].text(), update["user_id"]["previous"].text()]);
    let new = Customer::among([update["user_id"]["current"].text()]);
    if new.is_anonymous() {
        return Update::default();
    }
    let new_customer = Customer { number: former.number.clone(), ..new.clone() }.sender();
    Update { new_customer, ..moved(former, new, update) }
}
