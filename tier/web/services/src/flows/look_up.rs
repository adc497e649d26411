//! A look-up's HTTP request. It follows no redirect, so a secret stays with its connection.

use super::Requester;
use crate::connections::Opened;
use access::http::{Client, Failure};
use automations::Authorization;
use axum::http::{Request, StatusCode, header};
use flows::check::Kind;
use flows::format::Method;
use flows::limits::RESPONSE_BYTES_MAX;
use flows::run::{Input, LookUpRequest, Response};
use messages::Clock;
use messages::accounts::daily_limits::{self, Spending};
use messages::automations::connections;
use outside::http::retry_after_ms;
use outside::{Cause, Fault};
use serde_json::Value;
use std::fmt::Display;
use std::time::Duration;
use web_base::Result;

/// Levels of a response's JSON. It becomes a part of the run's, which has a limit too.
const DEPTH_MAX: usize = 32;

type Outcome = std::result::Result<Response, Fault>;

/// `id` is the same when an attempt is repeated after a crash.
pub(super) async fn make(requester: &Requester<'_>, look_up: &LookUpRequest, id: &str) -> Result<Input> {
    let input = |outcome: Outcome| outcome.map_or_else(|fault| Input::Failure(fault.detail), Input::Response);
    let (tier, name) = (requester.tier, &look_up.connection);
    if name.is_empty() {
        if !daily_limits::spend_now(&tier.store, Spending::look_up(requester.domain)).await? {
            return Ok(Input::Failure(
                "the daily limit of look-ups without a connection is reached".to_owned(),
            ));
        }
        return Ok(input(with_timeout(look_up, send(tier.to_providers(), look_up, id)).await));
    }
    let Some(connection) = requester.find(Kind::Connection, name).await? else {
        return Ok(Input::Failure(format!("the connection '{name}' does not exist")));
    };
    let connection = connections::get(&tier.store, &connection).await?;
    if connection.pause_ms(tier.store.now()).is_some() {
        return Ok(Input::Failure(format!("the connection '{name}' is paused, as its server has asked")));
    }
    if !daily_limits::spend_now(&tier.store, Spending::request(&connection)).await? {
        return Ok(Input::Failure(format!("the connection '{name}' has reached its daily limit")));
    }
    let opened = Opened::of(tier, &connection)?;
    let outcome = with_timeout(look_up, send_with_connection(&opened, look_up, id)).await;
    // A refusal may be about the customer, such as an ended session.
    if !outcome.as_ref().is_ok_and(|response| response.status >= 300) {
        opened.note(outcome.as_ref().err()).await?;
    }
    Ok(input(outcome))
}

async fn with_timeout(look_up: &LookUpRequest, work: impl Future<Output = Outcome>) -> Outcome {
    let outcome = tokio::time::timeout(Duration::from_secs(look_up.timeout_s.into()), work).await;
    outcome.unwrap_or_else(|_| {
        Err(Cause::ProviderDown.with(format!("no response within {} s", look_up.timeout_s)))
    })
}

/// A token may have ended before its time, so after a 401 the request is made once more with a new one.
async fn send_with_connection(opened: &Opened<'_>, look_up: &LookUpRequest, id: &str) -> Outcome {
    let outside = opened.outside();
    let first = automations::authorize(&outside, &opened.connection, None).await?;
    let response = send(outside.http, &authorized(look_up, &first), id).await?;
    if response.status != StatusCode::UNAUTHORIZED || !first.is_renewable {
        return Ok(response);
    }
    let second = automations::authorize(&outside, &opened.connection, Some(&first)).await?;
    send(outside.http, &authorized(look_up, &second), id).await
}

fn authorized(look_up: &LookUpRequest, authorization: &Authorization) -> LookUpRequest {
    let mut request = look_up.clone();
    request.address = automations::joined(&authorization.address, &look_up.address);
    for (name, secret) in &authorization.headers {
        request.headers.retain(|other, _| !other.eq_ignore_ascii_case(name));
        request.headers.insert(name.clone(), secret.clone());
    }
    request
}

/// A failure that does not affect the connection's health.
fn unusable(cause: impl Display) -> Fault {
    Cause::Unsendable.with(cause)
}

async fn send(client: &Client, look_up: &LookUpRequest, id: &str) -> Outcome {
    let uri =
        access::http::target(&look_up.address).map_err(|fault| unusable(format!("the address {fault}")))?;
    let (mut request, body) = match look_up.method {
        Method::Get => (Request::get(uri), String::new()),
        Method::Post => {
            let request = Request::post(uri).header(header::CONTENT_TYPE, "application/json");
            (request.header("idempotency-key", id), serde_json::json!(look_up.body).to_string())
        }
    };
    if !look_up.headers.keys().any(|name| name.eq_ignore_ascii_case("accept")) {
        request = request.header(header::ACCEPT, "application/json");
    }
    for (name, value) in &look_up.headers {
        request = request.header(name, value.as_bytes());
    }
    let request = request.body(body).map_err(|_| unusable("a header cannot be sent"))?;
    let mut answer = client.send(request).await.map_err(|failure| match failure {
        Failure::Private => Cause::PrivateAddress
            .with("the address is private: an operator can allow it with --webhook-networks"),
        other => other.into(),
    })?;
    let status = answer.status.as_u16();
    let failed = |cause: Cause| cause.with(format!("the server answered {status}"));
    if answer.status == StatusCode::TOO_MANY_REQUESTS {
        let wait_ms = retry_after_ms(&answer.headers, Clock::system().now());
        return Err(Fault { wait_ms, ..failed(Cause::ProviderBusy) });
    }
    if answer.status.is_server_error() {
        return Err(failed(Cause::ProviderDown));
    }
    let mut bytes = Vec::new();
    // The status says all about a refusal.
    while answer.status.is_success()
        && let Some(chunk) = answer.next().await?
    {
        bytes.extend_from_slice(&chunk);
        if bytes.len() > RESPONSE_BYTES_MAX {
            return Err(unusable(format!("the response has more than {} KiB", RESPONSE_BYTES_MAX >> 10)));
        }
    }
    let body = serde_json::from_slice(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes))
        .unwrap_or_default();
    if depth(&body) > DEPTH_MAX {
        return Err(unusable(format!("the response's JSON has more than {DEPTH_MAX} levels")));
    }
    Ok(Response { status, body })
}

fn depth(value: &Value) -> usize {
    match value {
        Value::Array(items) => 1 + items.iter().map(depth).max().unwrap_or(0),
        Value::Object(fields) => 1 + fields.values().map(depth).max().unwrap_or(0),
        _ => 0,
    }
}
