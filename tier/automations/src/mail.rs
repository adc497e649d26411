//! The action that sends an e-mail through a company's SMTP account. It is not idempotent.

pub(crate) use channels::email::smtp::sender::{FORM, check};

use crate::attempt::{AttemptResult, Gate, LoggedRequest, Outcome, RequestContext, ShownRequest};
use crate::connection::{Connection, Environment, Service, TestSuccess};
use crate::text;
use channels::TEXT_MAX;
use channels::email::smtp::sender::{self, AUTOMATIC_HEADERS, Notice, Sender};
use flows::action;
use flows::rule::Context;
use outside::{Cause, Checklist, Fault, oauth};
use serde::{Deserialize, Serialize};
use std::time::Instant;

const SUBJECT_MAX: usize = 250;
/// Leaves room for a long transcript.
const BODY_BYTES_MAX: usize = 16 * TEXT_MAX;
/// The SMTP reply code for an accepted e-mail.
const TAKEN: u16 = 250;

/// An e-mail with its placeholders filled.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mail(Notice);

fn sender(connection: &Connection) -> Sender<'_> {
    Sender::new(&connection.id, &connection.settings, &connection.credentials)
}

/// The OAuth client for an administrator's sign-in, if the connection uses one.
#[must_use]
pub fn sign_in(connection: &Connection) -> Option<oauth::Client> {
    (connection.service == Service::Mail).then(|| sender(connection).sign_in()).flatten()
}

pub(crate) fn prepare(
    connection: &Connection,
    action::Mail { to, subject, text, .. }: &action::Mail,
    context: &Context,
    trigger_event: RequestContext<'_>,
) -> Result<Mail, Fault> {
    // A mail client would decode a customer's `=?…?=`.
    let subject = text::line(&context.text(subject)).replace("=?", "= ?");
    Ok(Mail(Notice {
        id: sender(connection).message_id(trigger_event.action_run),
        to: recipients(to, context)?,
        subject: text::cut(&subject, SUBJECT_MAX),
        text: text::cut_bytes(&text::printable(&context.text(text)), BODY_BYTES_MAX),
    }))
}

/// Each entry yields at most one address, so a customer's input can neither add a recipient nor block the e-mail.
fn recipients(entries: &[String], context: &Context) -> Result<Vec<String>, Fault> {
    let mut addresses = Vec::new();
    for address in entries.iter().filter_map(|entry| sender::recipient(&context.text(entry))) {
        if !addresses.contains(&address) {
            addresses.push(address);
        }
    }
    if addresses.is_empty() {
        let entries = entries.join(", ");
        return Err(
            Cause::Unsendable.with(format!("the e-mail has no recipient: {entries} gives no address here"))
        );
    }
    Ok(addresses)
}

impl Mail {
    pub(crate) fn shown(&self, connection: &Connection) -> ShownRequest {
        let (Notice { id, to, subject, text }, sender) = (&self.0, sender(connection));
        let (to, id) = (to.join(", "), format!("<{id}>"));
        let own = [("From", sender.address()), ("To", &to), ("Subject", subject), ("Message-ID", &id)];
        let headers = own.into_iter().chain(AUTOMATIC_HEADERS);
        ShownRequest {
            method: "SMTP".to_owned(),
            address: sender.server(),
            headers: headers.map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
            body: text.clone(),
        }
    }
}

pub(crate) async fn perform(
    outside: &Environment<'_>,
    connection: &Connection,
    mail: &Mail,
    gate: &dyn Gate,
) -> AttemptResult {
    let began_at = Instant::now();
    let send = async {
        let announced = sender(connection).announce(outside.http, outside.vault, &mail.0).await?;
        gate.pass().await?;
        announced.transfer().await
    };
    // Only a timeout during the transfer leaves the outcome unconfirmed. An earlier one means that the server is down.
    let outcome = match send.await {
        Ok(()) => Outcome::Done { link: None },
        Err(fault) => Outcome::of_unrepeatable(of_connection(fault, connection)),
    };
    let logged = LoggedRequest {
        request: mail.shown(connection),
        status: outcome.fault().map_or(TAKEN, |fault| fault.trace.status.unwrap_or(0)),
        answer: outcome.fault().map(|fault| fault.detail.clone()).unwrap_or_default(),
        trace: outcome.fault().map_or_else(|| outside::Trace::of_status(TAKEN), |fault| fault.trace.clone()),
        duration_ms: i64::try_from(began_at.elapsed().as_millis()).unwrap_or(i64::MAX),
    };
    AttemptResult { outcome, exchanges: vec![logged] }
}

pub(crate) async fn test(
    outside: &Environment<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    let sender = sender(connection);
    sender
        .test(outside.http, outside.vault, checklist)
        .await
        .map_err(|fault| of_connection(fault, connection))?;
    Ok(TestSuccess { account: sender.address().to_owned(), is_partial: false })
}

/// Removes credentials from an error, and chooses a cause whose remedy refers to an action instead of a customer.
fn of_connection(fault: Fault, connection: &Connection) -> Fault {
    let cause = match fault.cause {
        Cause::Rejected | Cause::NoRecipient | Cause::TooLarge => Cause::Declined,
        other => other,
    };
    Fault { cause, ..fault.redacted(&connection.credentials) }
}
