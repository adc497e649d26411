//! The state that the requests of one dialog share (RFC 3261, section 12).

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use rsipstack::sip::headers::make_header;
use rsipstack::sip::{Header, Headers, Host, HostWithPort, Method, Request, Response, Uri, Version};
use rsipstack::transaction::random_text;

use super::message::address::{self, Address};
use super::message::parser::{value, values};
use super::message::route::Routing;
use super::transport::Link;
use crate::Trunk;

pub const SDP: &str = "application/sdp";
pub const ALLOWED: &str = "INVITE, ACK, CANCEL, BYE, OPTIONS, UPDATE, INFO, PRACK";
pub const USER_AGENT: &str = "Centralita";
/// More requests than a call ever has. `CSeq` may skip numbers (RFC 3261, section 12.2.2), so it need not be saved.
pub const RESTORED_SEQUENCE: u32 = 1_000_000;

/// A dialog, or requests that are numbered like one. Clones share the numbering.
#[derive(Clone)]
pub struct Dialog {
    pub call_id: String,
    /// Our `From`, with its tag.
    local: String,
    /// Our `To`, with its tag once the other side has answered.
    remote: String,
    pub target: String,
    routes: Vec<String>,
    sequence: Arc<AtomicU32>,
    /// The link on which it started.
    pub link: Option<Link>,
    /// The far end of that link, which a successor connects to.
    pub peer: Option<SocketAddr>,
    pub trunk: Trunk,
}

impl Dialog {
    /// A dialog that we start.
    pub fn outgoing(from: &str, to: &str, target: String) -> Self {
        Self {
            call_id: random_text(32),
            local: tagged(from),
            remote: format!("<{to}>"),
            target,
            routes: Vec::new(),
            sequence: Arc::default(),
            link: None,
            peer: None,
            trunk: Trunk::First,
        }
    }

    /// The one that an INVITE starts. `None` without a `Contact`.
    pub fn incoming(invite: &Request, link: Link, trunk: Trunk) -> Option<Self> {
        let headers = &invite.headers;
        Some(Self {
            call_id: value(headers, "Call-ID").to_owned(),
            local: tagged(value(headers, "To")),
            remote: value(headers, "From").to_owned(),
            target: contact(headers)?,
            routes: record_routes(headers),
            sequence: Arc::default(),
            peer: link.address(),
            link: Some(link),
            trunk,
        })
    }

    /// The one that a 2xx or a reliable provisional response makes of ours.
    pub fn answered(&self, response: &Response, link: Link) -> Self {
        let mut dialog = self.clone();
        dialog.remote = value(&response.headers, "To").to_owned();
        dialog.routes = record_routes(&response.headers);
        dialog.routes.reverse();
        dialog.peer = link.address();
        dialog.link = Some(link);
        dialog.retarget(&response.headers);
        dialog
    }

    /// Its parts, one a line. This text is stored, and the next release must be able to read it.
    pub fn save(&self) -> String {
        let parts = [&self.call_id, &self.local, &self.remote, &self.target].into_iter().chain(&self.routes);
        parts.map(String::as_str).collect::<Vec<_>>().join("\n")
    }

    /// Its next request has the number after `sequence`.
    pub fn restore(saved: &str, sequence: u32) -> Option<Self> {
        let mut parts = saved.lines().map(str::to_owned);
        Some(Self {
            call_id: parts.next()?,
            local: parts.next()?,
            remote: parts.next()?,
            target: parts.next()?,
            routes: parts.collect(),
            sequence: Arc::new(AtomicU32::new(sequence)),
            link: None,
            peer: None,
            trunk: Trunk::First,
        })
    }

    /// Follows a new `Contact`.
    pub fn retarget(&mut self, headers: &Headers) {
        if let Some(target) = contact(headers) {
            self.target = target;
        }
    }

    /// Sets the routes of a first request (RFC 3608). The answer replaces them.
    pub fn preload(&mut self, routes: Vec<String>) {
        self.routes = routes;
    }

    pub fn routing(&self) -> Routing {
        Routing::new(&self.target, &self.routes)
    }

    /// The value of `To` in our responses.
    pub fn local(&self) -> &str {
        &self.local
    }

    pub fn remote_tag(&self) -> Option<&str> {
        address::tag(&self.remote)
    }

    /// Whether a request with this dialog's `Call-ID` is for it. Before an answer, any sender's is.
    pub fn owns(&self, request: &Request) -> bool {
        let from = address::tag(value(&request.headers, "From"));
        address::tag(value(&request.headers, "To")) == address::tag(&self.local)
            && self.remote_tag().is_none_or(|tag| from == Some(tag))
    }

    pub fn draft(&self, method: Method) -> Draft {
        Draft { method, dialog: self.clone(), headers: Vec::new(), body: Vec::new() }
    }
}

/// An address with a new tag.
pub fn tagged(address: &str) -> String {
    format!("{address};tag={}", random_text(12))
}

fn contact(headers: &Headers) -> Option<String> {
    let uri = Address::parse(value(headers, "Contact")).uri;
    (uri.contains(':') && !uri.contains(char::is_whitespace)).then(|| uri.to_owned())
}

fn record_routes(headers: &Headers) -> Vec<String> {
    values(headers, "Record-Route").flat_map(address::list).map(str::to_owned).collect()
}

/// A request without its `CSeq` and `Via` yet. It is sent again after each challenge.
#[derive(Clone)]
pub struct Draft {
    pub method: Method,
    pub dialog: Dialog,
    headers: Vec<Header>,
    body: Vec<u8>,
}

impl Draft {
    /// Sets a header, or replaces it.
    pub fn with(mut self, name: &str, value: impl Into<String>) -> Self {
        self.headers.retain(|header| !header.name().eq_ignore_ascii_case(name));
        self.headers.push(make_header(name, value.into()));
        self
    }

    pub fn with_body(self, kind: &str, body: Vec<u8>) -> Self {
        Self { body, ..self.with("Content-Type", kind) }
    }

    /// The request, with the dialog's next number.
    pub fn request(&self, via: String) -> Request {
        let dialog = &self.dialog;
        let sequence = dialog.sequence.fetch_add(1, Ordering::Relaxed) + 1;
        let mut headers = vec![make_header("Via", via)];
        headers.extend(dialog.routes.iter().map(|route| make_header("Route", route.clone())));
        headers.extend([
            make_header("Max-Forwards", "70".to_owned()),
            make_header("From", dialog.local.clone()),
            make_header("To", dialog.remote.clone()),
            make_header("Call-ID", dialog.call_id.clone()),
            make_header("CSeq", format!("{sequence} {}", self.method)),
            make_header("User-Agent", USER_AGENT.to_owned()),
        ]);
        headers.extend(self.headers.iter().cloned());
        Request {
            method: self.method,
            uri: verbatim_uri(&dialog.target),
            version: Version::V2,
            headers: headers.into(),
            body: self.body.clone(),
        }
    }
}

/// A URI that rsipstack writes as it stands, because it takes all of it for the host.
pub fn verbatim_uri(uri: &str) -> Uri {
    let host_with_port = HostWithPort { host: Host::Domain(uri.into()), port: None };
    Uri { host_with_port, ..Uri::default() }
}

/// The CANCEL of an INVITE.
pub fn cancel_of(invite: &Request) -> Request {
    let mut cancel = Request { method: Method::Cancel, body: Vec::new(), ..invite.clone() };
    let kept = ["Via", "Route", "Max-Forwards", "From", "To", "Call-ID"];
    cancel.headers.retain(|header| kept.contains(&header.name()));
    cancel.headers.push(make_header("CSeq", format!("{} CANCEL", super::message::parser::sequence(invite))));
    cancel
}
