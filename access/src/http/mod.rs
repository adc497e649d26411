//! Outgoing HTTP. [`Client`] makes every request; the functions here ask an identity provider.

pub mod bearer;
mod client;
mod redirect;
mod route;

pub use client::{Answer, Client};
pub use route::{Failure, Proxy};

use crate::{Error, json};
use bytes::Bytes;
use hyper::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE};
use hyper::http::request::Builder;
use hyper::{Request, Uri};
use std::net::{IpAddr, Ipv6Addr};
use std::sync::LazyLock;
use std::time::Duration;

const REQUEST_MAX: Duration = Duration::from_secs(5);
const BODY_BYTES_MAX: usize = 1 << 20;
/// A key set has about ten for each key.
const VALUES_MAX: usize = 8_192;

static PROVIDERS: LazyLock<Client> = LazyLock::new(|| Client::for_operators(REQUEST_MAX));

/// The body of a successful GET.
///
/// # Errors
/// The address with the cause.
pub async fn get(url: &str) -> Result<Bytes, Error> {
    send(url, Request::builder(), String::new()).await
}

/// The body of a successful POST of an encoded form.
///
/// # Errors
/// The address with the cause.
pub async fn post_form(url: &str, authorization: Option<&str>, form: String) -> Result<Bytes, Error> {
    let request = Request::post("/").header(CONTENT_TYPE, "application/x-www-form-urlencoded");
    send(
        url,
        authorization.iter().fold(request, |request, value| request.header(AUTHORIZATION, *value)),
        form,
    )
    .await
}

/// Reads an address that may be asked.
///
/// # Errors
/// When it is neither https nor on loopback.
pub fn check(url: &str) -> Result<Uri, Error> {
    let uri: Uri = url.parse().unwrap_or_default();
    let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
    let local = host == "localhost" || host.parse().is_ok_and(|address: IpAddr| address.is_loopback());
    match uri.scheme_str() {
        Some("https") => Ok(uri),
        Some("http") if local => Ok(uri),
        _ => Err(Error(format!("'{url}' is no https address: it looks like https://login.example.com/keys"))),
    }
}

/// Reads an address that a request can be sent to, by http or https.
///
/// # Errors
/// Its fault, as the rest of a sentence.
pub fn target(url: &str) -> Result<Uri, &'static str> {
    const MALFORMED: &str = "is malformed: it looks like https://app.example.com/hook, without blanks, \
        and with other alphabets in their xn-- form";
    let uri: Uri = url.parse().map_err(|_| MALFORMED)?;
    let authority = uri.authority().filter(|authority| !authority.host().is_empty()).ok_or(MALFORMED)?;
    if authority.as_str().contains('@') {
        return Err("must not have a user or password: check the signature instead");
    }
    let host = authority.host();
    let bracketed = host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    if host.contains(['[', ']']) && bracketed.is_none_or(|address| address.parse::<Ipv6Addr>().is_err()) {
        return Err(MALFORMED);
    }
    let has_port = authority.as_str().trim_end_matches(':') != host;
    if has_port && authority.port_u16().is_none_or(|port| port == 0) {
        return Err("needs a port from 1 to 65535");
    }
    if matches!(uri.scheme_str(), Some("http" | "https")) { Ok(uri) } else { Err(MALFORMED) }
}

async fn send(url: &str, request: Builder, body: String) -> Result<Bytes, Error> {
    let failed = |cause: &dyn std::fmt::Display| Error(format!("{url}: {cause}"));
    let request = request.uri(check(url)?).header(ACCEPT, "application/json").body(body);
    let answer = PROVIDERS.send(request.map_err(|error| failed(&error))?).await;
    let answer = answer.map_err(|failure| failed(&failure))?;
    let status = answer.status;
    let body = answer.body(BODY_BYTES_MAX).await.map_err(|failure| failed(&failure))?;
    if !status.is_success() {
        return Err(failed(&format_args!("{status} {:.200}", String::from_utf8_lossy(&body))));
    }
    if let Err(refusal @ json::Refusal::TooMany(_)) = json::parse(&body, VALUES_MAX) {
        return Err(failed(&format_args!("the answer {refusal}")));
    }
    Ok(body)
}
