//! A look-up's HTTP request. It follows no redirect, so a secret stays with its connection.

use super::Asker;
use crate::Result;
use access::http::{Client, Failure};
use axum::http::{Request, header};
use flows::check::Kind;
use flows::format::Method;
use flows::limits::RESPONSE_BYTES_MAX;
use flows::run::{Input, LookUpRequest, Response};
use messages::connections;
use serde_json::Value;
use std::time::Duration;

/// Levels of a response's JSON. It becomes a part of the run's, which has a limit too.
const DEPTH_MAX: usize = 32;

/// `id` is the same when an attempt is repeated after a crash.
pub(super) async fn make(asker: &Asker<'_>, look_up: &LookUpRequest, id: &str) -> Result<Input> {
    let mut look_up = look_up.clone();
    if !look_up.connection.is_empty() {
        let store = &asker.tier.store;
        let wanted = asker.find(Kind::Connection, &look_up.connection).await?;
        let all = connections::list(store, asker.domain).await?;
        let Some(connection) = all.into_iter().find(|one| Some(&one.id) == wanted.as_ref()) else {
            return Ok(Input::Failure(format!("the connection '{}' does not exist", look_up.connection)));
        };
        let joint =
            if look_up.address.is_empty() || look_up.address.starts_with(['/', '?']) { "" } else { "/" };
        look_up.address = format!("{}{joint}{}", connection.address, look_up.address);
        if connection.has_secret {
            look_up.headers.retain(|name, _| !name.eq_ignore_ascii_case(&connection.header));
            look_up.headers.insert(connection.header.clone(), connection.secret(store)?);
        }
    }
    let time = Duration::from_secs(look_up.timeout_s.into());
    Ok(match tokio::time::timeout(time, exchange(asker.tier.to_providers(), &look_up, id)).await {
        Ok(Ok(response)) => Input::Response(response),
        Ok(Err(cause)) => Input::Failure(cause),
        Err(_) => Input::Failure(format!("no response within {} s", look_up.timeout_s)),
    })
}

async fn exchange(
    client: &Client,
    look_up: &LookUpRequest,
    id: &str,
) -> std::result::Result<Response, String> {
    let uri = access::http::target(&look_up.address).map_err(|fault| format!("the address {fault}"))?;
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
    let request = request.body(body).map_err(|_| "a header cannot be sent")?;
    let mut answer = client.send(request).await.map_err(|failure| match failure {
        Failure::Private => {
            "the address is private: an operator can allow it with --webhook-networks".to_owned()
        }
        other => other.to_string(),
    })?;
    let mut bytes = Vec::new();
    // The status says all about a refusal.
    while answer.status.is_success()
        && let Some(chunk) = answer.next().await.map_err(|failure| failure.to_string())?
    {
        bytes.extend_from_slice(&chunk);
        if bytes.len() > RESPONSE_BYTES_MAX {
            return Err(format!("the response has more than {} KiB", RESPONSE_BYTES_MAX >> 10));
        }
    }
    let body = serde_json::from_slice(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes))
        .unwrap_or_default();
    if depth(&body) > DEPTH_MAX {
        return Err(format!("the response's JSON has more than {DEPTH_MAX} levels"));
    }
    Ok(Response { status: answer.status.as_u16(), body })
}

fn depth(value: &Value) -> usize {
    match value {
        Value::Array(items) => 1 + items.iter().map(depth).max().unwrap_or(0),
        Value::Object(fields) => 1 + fields.values().map(depth).max().unwrap_or(0),
        _ => 0,
    }
}
