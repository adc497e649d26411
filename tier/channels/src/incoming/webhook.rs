//! Describes how a provider's webhooks are addressed and acknowledged.

use hyper::Uri;
use hyper::http::request::Parts;
use outside::{Cause, Fault};

/// How a provider delivers its webhooks.
#[derive(Debug, Clone, Copy, serde::Serialize, ts_rs::TS)]
pub struct Hook {
    /// Set if one URL, `/hooks/CONNECTOR`, serves all touchpoints. Otherwise each has `/hooks/KEY`.
    #[serde(rename = "is_shared", serialize_with = "is_some")]
    #[ts(type = "boolean")]
    pub shared: Option<SharedHook>,
    /// The number that a body names, if it may be that of another touchpoint than the one whose URL was called.
    #[serde(skip)]
    pub recipient: fn(&[u8]) -> Option<String>,
    /// Options for the provider, at the end of the URL that it is given. May be empty.
    pub fragment: &'static str,
    /// The header without which no webhook is genuine. May be empty.
    #[serde(skip)]
    pub signature_header: Option<&'static str>,
    /// The content type of our response.
    #[serde(skip)]
    pub reply_type: &'static str,
    /// The body of our response.
    #[serde(skip)]
    pub reply: &'static str,
}

impl Hook {
    /// The defaults, which each connector overrides.
    pub const PLAIN: Self = Self {
        shared: None,
        recipient: |_| None,
        fragment: "",
        signature_header: None,
        reply_type: "text/plain",
        reply: "",
    };
}

fn is_some<S: serde::Serializer>(shared: &Option<SharedHook>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_bool(shared.is_some())
}

/// Finds the touchpoints for a request to a shared webhook URL.
#[derive(Debug, Clone, Copy)]
pub struct SharedHook {
    /// The [addresses](crate::Line::addresses) that a body is for. Its signature is not checked yet.
    pub recipients: fn(&[u8]) -> Result<Vec<String>, Fault>,
    /// Parses the query with which the provider verifies the URL.
    pub handshake: fn(&str) -> Handshake,
}

/// A provider's verification request for a shared webhook URL.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Handshake {
    /// The key of a touchpoint, which the administrator gave to the provider.
    pub key: String,
    /// The text to respond with.
    pub challenge: String,
}

/// A request to a touchpoint's webhook.
pub struct Webhook<'a> {
    /// Its method, path and headers.
    pub head: &'a Parts,
    /// The raw body.
    pub body: &'a [u8],
}

/// A webhook whose signature has been verified.
#[derive(Debug, Clone, Default)]
pub struct VerifiedWebhook {
    /// The query string of its URL.
    pub query: String,
    /// The raw body.
    pub body: Vec<u8>,
    /// When it was received.
    pub came_at: i64,
}

/// The value of a name in a query or a form; empty if it is missing.
pub(crate) fn parameter(encoded: &str, name: &str) -> String {
    let found = form_urlencoded::parse(encoded.as_bytes()).find(|(key, _)| key == name);
    found.map(|(_, value)| value.into_owned()).unwrap_or_default()
}

/// Checks that the webhook URL configured at a provider is ours.
pub(crate) fn check_address(at_provider: &str, ours: &str) -> Result<(), Fault> {
    match endpoint(at_provider) {
        None => Err(Cause::WrongWebhook.with("no webhook URL is set")),
        found if found == endpoint(ours) => Ok(()),
        // The path of another program's webhook may be its secret.
        Some(Endpoint { origin, .. }) => {
            Err(Cause::WrongWebhook.with(format!("the webhook is set to another URL at {origin}")))
        }
    }
}

/// The parts of a URL that decide where a request arrives.
#[derive(PartialEq)]
struct Endpoint {
    origin: String,
    path: String,
}

fn endpoint(address: &str) -> Option<Endpoint> {
    let uri: Uri = address.trim().parse().ok()?;
    let scheme = uri.scheme_str()?;
    let host = uri.host()?.to_ascii_lowercase();
    let origin = match (scheme, uri.port_u16()) {
        (_, None) | ("https", Some(443)) | ("http", Some(80)) => format!("{scheme}://{host}"),
        (_, Some(port)) => format!("{scheme}://{host}:{port}"),
    };
    Some(Endpoint { origin, path: uri.path().to_owned() })
}
