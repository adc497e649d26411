//! Tests requests and responses against a scripted server. The stateful mock services are in `tier/tests`.

mod attempts;
mod error_tables;
mod escaping;
mod mail;
mod oauth;
mod pauses;
mod responses;
mod server;
mod settings;
mod sizes;
mod tokens;

use automations::occurrence::Occurrence;
use automations::{
    Attempt, AttemptResult, Connection, Environment, Gate, Link, Outcome, Request, RequestContext, Service,
    VerifiedAddresses,
};
use flows::rule::Context;
use outside::{Cause, Fault, Vault};
use serde_json::{Value, json};
use std::sync::LazyLock;
use std::time::Duration;

const CONVERSATION: &str = "conversation-1";
const ACTION_RUN: &str = "deed-1";
const CASE: &str = "500000000000001AAA";

static HTTP: LazyLock<access::http::Client> = LazyLock::new(|| {
    access::http::Client::for_accounts(vec!["127.0.0.1/32".parse().unwrap()], None, Duration::from_secs(60))
});

/// A vault that nothing may write to, and a gate that is open or shut.
struct Caller {
    is_open: bool,
}

#[async_trait::async_trait]
impl Vault for Caller {
    async fn replace(&self, name: &str, _: &str, _: &str) -> Result<(), Fault> {
        panic!("{name} was replaced")
    }
}

#[async_trait::async_trait]
impl Gate for Caller {
    async fn pass(&self) -> Result<(), Fault> {
        if self.is_open { Ok(()) } else { Err(Cause::Store.with("shut")) }
    }
}

const OPEN: &Caller = &Caller { is_open: true };

fn outside() -> Environment<'static> {
    Environment { http: &HTTP, vault: OPEN, now: 1_614_265_330_000 }
}

/// Each connection has a new secret, so it shares no cached token with an earlier server on the same port.
fn connection(service: Service, address: &str, more: Value) -> Connection {
    let mut typed = json!({ "address": address, "client_id": "us", "channel": "support" });
    typed.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
    let credentials = [
        ("client_secret", store::encryption::token()),
        ("token", "xoxb-0123456789".to_owned()),
        ("secret", "open/sesame".to_owned()),
        ("webhook", format!("{address}/services/T1/B1/KeyOfTheHook")),
    ];
    Connection {
        id: "connection-1".to_owned(),
        service,
        settings: service.check(typed.as_object().unwrap()).unwrap(),
        credentials: credentials.map(|(name, value)| (name.to_owned(), value)).into(),
    }
}

/// A request as it comes back from the store.
fn prepared(
    connection: &Connection,
    action: Value,
    context: &Context,
    verified: &VerifiedAddresses,
) -> Result<Request, Fault> {
    let subject = RequestContext {
        conversation: CONVERSATION,
        action_run: ACTION_RUN,
        verified,
        claimed_email: "claimed@example.com",
        occurrence: &Occurrence::default(),
    };
    let request =
        automations::prepare(connection, &serde_json::from_value(action).unwrap(), context, subject)?;
    Ok(serde_json::from_str(&json!(request).to_string()).unwrap())
}

/// A plain request of the connection's service.
fn usual(connection: &Connection) -> Request {
    let action = match connection.service {
        Service::Zendesk => json!({ "kind": "ticket", "comment": "Hello", "tags": ["From chat"] }),
        Service::Salesforce => json!({ "kind": "case", "subject": "Hello" }),
        Service::Slack => json!({ "kind": "slack", "text": "Hello" }),
        _ => json!({ "kind": "call" }),
    };
    prepared(connection, action, &Context::default(), &VerifiedAddresses::default()).unwrap()
}

async fn perform(
    connection: &Connection,
    request: &Request,
    is_repeat: bool,
    links: &[Link],
) -> AttemptResult {
    automations::perform(&outside(), connection, request, Attempt { is_repeat, links }, OPEN).await
}

/// Summarises an outcome for comparison.
fn verdict(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Done { link } => link.as_ref().map_or("done".to_owned(), |link| format!("done {}", link.id)),
        Outcome::Partial { link, fault } => format!("partial {} {}", link.id, fault.cause.word()),
        Outcome::Again(fault) => format!("again {}", fault.cause.word()),
        Outcome::Paused(fault) => format!("paused {} {}", fault.cause.word(), fault.wait_ms / 1_000),
        Outcome::Refused(fault) => format!("refused {}", fault.cause.word()),
        Outcome::Unclear(fault) => format!("unclear {}", fault.cause.word()),
    }
}
