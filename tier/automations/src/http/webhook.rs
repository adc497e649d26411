//! The "Send webhook" action. A retry has the same body and id, so that the receiver can detect duplicates.

use super::auth::{fixed_header, token_endpoint};
use super::event::WebhookEvent;
use super::settings::{Auth, SIGNING_SECRET, Settings, is_custom_header, joined};
use crate::attempt::{RequestContext, ShownRequest};
use crate::connection::{Connection, TestSuccess};
use crate::http_client::{HttpClient, Outgoing, Response};
use crate::text::{self, ELLIPSIS};
use flows::action;
use flows::rule::Context;
use hyper::{Method, StatusCode};
use outside::signed_webhook::sign;
use outside::{Cause, Checklist, Fault};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Servers take about 8 KB for a request's line, and for each header.
const PATH_BYTES_MAX: usize = 4_000;
const HEADER_BYTES_MAX: usize = 2_000;

/// The request of a webhook action. It stores only the path, so that a retry uses the connection's corrected URL.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Webhook {
    #[serde(rename = "deed")]
    action_run: String,
    method: action::Method,
    path: String,
    headers: BTreeMap<String, String>,
    body: Option<Value>,
}

pub(crate) fn prepare(
    action: &action::Call,
    context: &Context,
    subject: RequestContext<'_>,
) -> Result<Webhook, Fault> {
    let path = context.address(&action.path);
    let path =
        path.ok_or_else(|| Cause::Unsendable.with("the path is too long, or a part of it is . or .."))?;
    if path.len() > PATH_BYTES_MAX {
        let detail =
            format!("the path has more than {PATH_BYTES_MAX} characters: put long texts into the body");
        return Err(Cause::Unsendable.with(detail));
    }
    let mut headers = BTreeMap::new();
    for (name, template) in action.headers.iter().filter(|(name, _)| is_custom_header(name)) {
        headers.insert(name.clone(), text::cut_bytes(&text::line(&context.text(template)), HEADER_BYTES_MAX));
    }
    let body = match action.method {
        action::Method::Get | action::Method::Delete => None,
        _ if action.body.is_empty() => Some(json!(WebhookEvent::new(context, subject))),
        _ => {
            Some(action.body.iter().map(|(name, template)| (name, json!(context.value(template)))).collect())
        }
    };
    Ok(Webhook { action_run: subject.action_run.to_owned(), method: action.method, path, headers, body })
}

impl Webhook {
    pub(crate) fn shown(&self, connection: &Connection) -> ShownRequest {
        let settings: Settings = connection.read();
        let outgoing = self.outgoing(connection, &settings, ELLIPSIS);
        if settings.auth == Auth::Oauth { outgoing.bearer(ELLIPSIS).shown } else { outgoing.shown }
    }

    fn outgoing(&self, connection: &Connection, settings: &Settings, timestamp: &str) -> Outgoing {
        let method = match self.method {
            action::Method::Post => Method::POST,
            action::Method::Put => Method::PUT,
            action::Method::Patch => Method::PATCH,
            action::Method::Get => Method::GET,
            action::Method::Delete => Method::DELETE,
        };
        let mut outgoing = Outgoing::new(method, joined(&settings.address, &self.path));
        for (name, value) in &self.headers {
            outgoing = outgoing.header(name, value);
        }
        if let Some(body) = &self.body {
            outgoing = outgoing.json(body);
        }
        if let Some((name, value)) = fixed_header(connection, settings) {
            outgoing = outgoing.secret_header(&name, &value);
        }
        if let Some(secret) = connection.credentials.get(SIGNING_SECRET) {
            // The signature is kept out of the log, because a reader could use it to replay the request.
            let signature = sign(secret, &self.action_run, timestamp, &outgoing.shown.body);
            outgoing = outgoing.secret_header("webhook-signature", &signature);
        }
        outgoing
            .header("webhook-id", &self.action_run)
            .header("webhook-timestamp", timestamp)
            .header("Idempotency-Key", &self.action_run)
    }

    async fn send(
        &self,
        http_client: &mut HttpClient<'_>,
        connection: &Connection,
    ) -> Result<Response, Fault> {
        let settings: Settings = connection.read();
        let outgoing = self.outgoing(connection, &settings, &(http_client.outside.now / 1_000).to_string());
        match token_endpoint(connection, &settings) {
            Some(tokens) => http_client.send_as(&tokens, |_| Ok(outgoing.clone())).await,
            None => http_client.send(outgoing).await,
        }
    }
}

pub(crate) async fn perform(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    call: &Webhook,
) -> Result<(), Fault> {
    let response = call.send(http_client, connection).await?;
    match response.status {
        status if status.is_success() => Ok(()),
        // Form handlers redirect after doing the work, and login pages without doing it, so a retry is not safe.
        StatusCode::FOUND | StatusCode::SEE_OTHER => Err(response.fault(
            Cause::Declined,
            "the URL redirects, and may have done the work: make it respond with 2xx",
        )),
        _ => Err(response.default_fault()),
    }
}

/// Tests the endpoint with a GET, since other methods may have side effects. An endpoint that rejects GET passes only
/// partially.
pub(crate) async fn test(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    if let Some(tokens) = token_endpoint(connection, &connection.read()) {
        checklist.verify("http.token", tokens.verify(http_client.outside.http).await)?;
    }
    let call = Webhook { action_run: store::new_id(), method: action::Method::Get, ..Webhook::default() };
    let response = checklist.verify("http.reachable", call.send(http_client, connection).await)?;
    let is_partial = !response.status.is_success();
    if !is_partial {
        checklist.verified("http.accepted");
    } else if response.default_cause() == Cause::Declined || response.status == StatusCode::NOT_IMPLEMENTED {
        checklist.not_verified("http.accepted");
    } else {
        return checklist.verify("http.accepted", Err(response.default_fault()));
    }
    checklist.found(&response.status.to_string());
    checklist.not_verified("http.calls");
    Ok(TestSuccess { account: String::new(), is_partial })
}
