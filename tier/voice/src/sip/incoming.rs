//! A request of the PBX, and our responses to it.

use std::sync::Arc;

use rsipstack::sip::headers::make_header;
use rsipstack::sip::{Header, Request, Response, StatusCode, Version};
use rsipstack::transaction::Transaction;
use rsipstack::transaction::transaction::{TransactionEvent, TransactionEventSender};
use tokio_util::sync::DropGuard;

use super::dialog::{ALLOWED, SDP, USER_AGENT, tagged};
use super::message::session_timer::SessionTimer;
use super::message::{address, parser};
use super::stack::Stack;
use super::transport::Link;

/// A request that waits for its final response.
pub struct Incoming {
    pub request: Request,
    pub link: Link,
    /// The `To` of its responses, which has a tag.
    pub to: String,
    pub stack: Arc<Stack>,
    transaction: TransactionEventSender,
    _answered: DropGuard,
}

/// Names an INVITE of the PBX.
pub struct Invite {
    pub call_id: String,
    pub sequence: u32,
}

impl Incoming {
    /// `answered` is dropped with the final response.
    pub fn new(transaction: &Transaction, link: Link, stack: Arc<Stack>, answered: DropGuard) -> Self {
        let request = transaction.original.clone();
        let to = parser::value(&request.headers, "To");
        let to = if address::tag(to).is_some() { to.to_owned() } else { tagged(to) };
        Self { request, link, to, stack, transaction: transaction.tu_sender.clone(), _answered: answered }
    }

    pub fn header(&self, name: &str) -> &str {
        parser::value(&self.request.headers, name)
    }

    pub fn sequence(&self) -> u32 {
        parser::sequence(&self.request)
    }

    /// Says that the answer will take a moment.
    pub fn trying(&self) {
        self.respond(StatusCode::Trying, Vec::new(), Vec::new());
    }

    pub fn ringing(&self) {
        self.respond(StatusCode::Ringing, self.dialog_headers(), Vec::new());
    }

    /// A 180 that the caller confirms with PRACK.
    pub fn ringing_reliably(&self, number: u32) {
        let mut headers = self.dialog_headers();
        headers.push(make_header("Require", "100rel".to_owned()));
        headers.push(make_header("RSeq", number.to_string()));
        self.respond(StatusCode::Ringing, headers, Vec::new());
    }

    /// The timer that accepting it starts. A line without audio takes none, so its PBX refreshes or does without.
    pub fn session_timer(&self) -> Option<SessionTimer> {
        SessionTimer::of_request(&self.request.headers).filter(|_| self.stack.account.audio.is_some())
    }

    /// Takes an INVITE or an UPDATE, with a description if there is one.
    pub fn accept(self, description: Vec<u8>) {
        let mut headers = self.dialog_headers();
        if let Some(timer) = self.session_timer() {
            headers.extend(timer.in_response(&self.request.headers));
        }
        headers.extend((!description.is_empty()).then(|| make_header("Content-Type", SDP.to_owned())));
        self.respond(StatusCode::OK, headers, description);
    }

    pub fn reply(self, status: StatusCode) {
        self.respond(status, Vec::new(), Vec::new());
    }

    pub fn reply_with(self, status: StatusCode, name: &str, value: &str) {
        self.respond(status, vec![make_header(name, value.to_owned())], Vec::new());
    }

    fn dialog_headers(&self) -> Vec<Header> {
        let routes = self.request.headers.iter().filter(|header| matches!(header, Header::RecordRoute(_)));
        let contact = make_header("Contact", format!("<{}>", self.stack.contact()));
        routes.cloned().chain([contact, make_header("Allow", ALLOWED.to_owned())]).collect()
    }

    fn respond(&self, status_code: StatusCode, extra: Vec<Header>, body: Vec<u8>) {
        let mut headers = self.request.headers.clone();
        headers.retain(|header| ["Via", "From", "Call-ID", "CSeq"].contains(&header.name()));
        headers.push(make_header("To", self.to.clone()));
        headers.extend(extra);
        headers.push(make_header("Server", USER_AGENT.to_owned()));
        headers.push(make_header("Content-Length", body.len().to_string()));
        let response = Response { status_code, wire_reason: None, version: Version::V2, headers, body };
        self.transaction.send(TransactionEvent::Respond(response)).ok();
    }
}
