//! Requests to an identity provider that the operator has configured: https, or http on loopback; no redirects.

use crate::tls::{self, Trust};
use crate::{Error, json};
use bytes::Bytes;
use http_body_util::{BodyExt, Limited};
use hyper::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE, HOST, USER_AGENT};
use hyper::http::request::Builder;
use hyper::{Request, Uri};
use std::net::{IpAddr, Ipv6Addr};
use std::time::Duration;

const REQUEST_MAX: Duration = Duration::from_secs(5);
const BODY_BYTES_MAX: usize = 1 << 20;
/// A key set has about ten for each key.
const VALUES_MAX: usize = 8_192;

type Failure = Box<dyn std::error::Error + Send + Sync>;

pub mod bearer;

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
    let answer = tokio::time::timeout(REQUEST_MAX, exchange(check(url)?, request, body)).await;
    answer
        .unwrap_or_else(|_| Err("no answer in time".into()))
        .map_err(|error| Error(format!("{url}: {error}")))
}

async fn exchange(uri: Uri, request: Builder, body: String) -> Result<Bytes, Failure> {
    let (host, secure) = (uri.host().unwrap_or_default(), uri.scheme_str() == Some("https"));
    let address = format!("{host}:{}", uri.port_u16().unwrap_or(if secure { 443 } else { 80 }));
    let stream = tls::connect(&address, secure.then_some(&Trust::System), tls::HTTP_1).await?;
    let request = request
        .uri(uri.path_and_query().map_or("/", |target| target.as_str()))
        .header(HOST, uri.authority().map_or(host, |authority| authority.as_str()))
        .header(ACCEPT, "application/json")
        .header(USER_AGENT, "centralita")
        .body(body)?;
    let (mut sender, connection) =
        hyper::client::conn::http1::handshake(hyper_util::rt::TokioIo::new(stream)).await?;
    // It ends when the sender and the answer are dropped.
    tokio::spawn(connection);
    let (head, body) = sender.send_request(request).await?.into_parts();
    let body = read(body).await?;
    if !head.status.is_success() {
        return Err(format!("{} {:.200}", head.status, String::from_utf8_lossy(&body)).into());
    }
    if let Err(refusal @ json::Refusal::TooMany(_)) = json::parse(&body, VALUES_MAX) {
        return Err(format!("the answer {refusal}").into());
    }
    Ok(body)
}

/// Copies chunks as they come: kept one by one, tiny ones would take many times their size.
async fn read(body: hyper::body::Incoming) -> Result<Bytes, Failure> {
    let mut body = Limited::new(body, BODY_BYTES_MAX);
    let mut bytes = Vec::new();
    while let Some(frame) = body.frame().await {
        bytes.extend_from_slice(&frame?.into_data().unwrap_or_default());
    }
    Ok(bytes.into())
}
