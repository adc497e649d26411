//! A PBX on one UDP port. The line registers there, callers dial it, and every agent's phone answers at once.

use super::sip::{Message, with_body};
use crate::centre::http::Fault;
use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::net::UdpSocket;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, timeout, timeout_at};

/// The line's user name.
pub(super) const LINE: &str = "9000";
/// A request is repeated after these pauses until it has a response, as RFC 3261 says.
const REPEATED_AFTER_MS: [u64; 10] = [500, 1_000, 2_000, 4_000, 4_000, 4_000, 4_000, 4_000, 4_000, 4_000];
/// Further messages for one caller are dropped.
const UNREAD_MAX: usize = 8;
const DATAGRAM_BYTES_MAX: usize = 1 << 16;

pub(in crate::centre) struct Pbx {
    socket: UdpSocket,
    pub(super) address: SocketAddr,
    /// Where the line has last registered from.
    line: watch::Sender<Option<SocketAddr>>,
    /// By their Call-IDs.
    callers: Mutex<HashMap<String, mpsc::Sender<Message>>>,
}

fn failed(cause: impl std::fmt::Display) -> Fault {
    Fault::unreached("a call", cause)
}

impl Pbx {
    pub(in crate::centre) fn new(socket: UdpSocket) -> std::io::Result<Self> {
        Ok(Self {
            address: socket.local_addr()?,
            socket,
            line: watch::Sender::new(None),
            callers: Mutex::default(),
        })
    }

    fn callers(&self) -> MutexGuard<'_, HashMap<String, mpsc::Sender<Message>>> {
        self.callers.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) async fn registration(&self) {
        let _ = self.line.subscribe().wait_for(Option::is_some).await;
    }

    /// A datagram that is not sent counts as lost.
    async fn send(&self, message: &str, to: SocketAddr) {
        let _ = self.socket.send_to(message.as_bytes(), to).await;
    }

    /// Names the discard port for the audio.
    fn session_description(&self) -> String {
        let host = format!("IN IP{} {}", if self.address.is_ipv4() { 4 } else { 6 }, self.address.ip());
        format!(
            "v=0\r\no=- 1 1 {host}\r\ns=-\r\nc={host}\r\nt=0 0\r\nm=audio 9 RTP/AVP 8\r\na=rtpmap:8 PCMA/8000\r\n"
        )
    }

    pub(in crate::centre) async fn serve(self: Arc<Self>) {
        let mut datagram = vec![0; DATAGRAM_BYTES_MAX];
        loop {
            let Ok((length, sender)) = self.socket.recv_from(&mut datagram).await else { continue };
            let message = Message(String::from_utf8_lossy(&datagram[..length]).into_owned());
            if let Some(reply) = self.reply_to(&message, sender) {
                self.send(&reply, sender).await;
            }
            if let Some(caller) = self.callers().get(message.header("Call-ID")) {
                let _ = caller.try_send(message);
            }
        }
    }

    /// It keeps no state for these, so a repeated message gets its reply again.
    fn reply_to(&self, message: &Message, sender: SocketAddr) -> Option<String> {
        match (message.method(), message.status()) {
            ("INVITE", Some(200..300)) => Some(self.in_dialog("ACK", 1, message, &self.via(), sender)),
            // The acknowledgement of a refusal belongs to the INVITE's transaction.
            ("INVITE", Some(300..)) => Some(self.in_dialog("ACK", 1, message, message.header("Via"), sender)),
            ("" | "ACK", _) | (_, Some(_)) => None,
            ("REGISTER", None) => {
                self.line.send_replace(Some(sender));
                let (contact, expires) = (message.header("Contact"), message.header("Expires"));
                Some(with_body(
                    &format!("{}Contact: {contact}\r\nExpires: {expires}\r\n", message.acceptance()),
                    "",
                ))
            }
            ("INVITE", None) => {
                let head = format!("{}Contact: <sip:phone@{}>\r\n", message.acceptance(), self.address);
                Some(with_body(&head, &self.session_description()))
            }
            (_, None) => Some(with_body(&message.acceptance(), "")),
        }
    }

    fn via(&self) -> String {
        format!("SIP/2.0/UDP {};rport;branch=z9hG4bK{}", self.address, uuid::Uuid::now_v7().simple())
    }

    /// A caller's request in the dialog of the final response to its INVITE.
    fn in_dialog(
        &self,
        method: &str,
        number: u32,
        response: &Message,
        via: &str,
        line: SocketAddr,
    ) -> String {
        let target = response.contact().map_or_else(|| format!("sip:{LINE}@{line}"), str::to_owned);
        let [from, to, id] = ["From", "To", "Call-ID"].map(|name| response.header(name));
        let head = format!(
            "{method} {target} SIP/2.0\r\nVia: {via}\r\nMax-Forwards: 70\r\n\
            From: {from}\r\nTo: {to}\r\nCall-ID: {id}\r\nCSeq: {number} {method}\r\n"
        );
        with_body(&head, "")
    }

    /// Calls the line from a number, and waits for the answer.
    pub(super) async fn dial(&self, number: &str) -> Result<Call<'_>, Fault> {
        let line = self.line.borrow().ok_or_else(|| failed("the line is not registered"))?;
        let (id, (sender, messages)) = (uuid::Uuid::now_v7().simple().to_string(), mpsc::channel(UNREAD_MAX));
        let (own, via) = (self.address, self.via());
        let head = format!(
            "INVITE sip:{LINE}@{line} SIP/2.0\r\nVia: {via}\r\nMax-Forwards: 70\r\n\
            From: <sip:{number}@{own}>;tag=caller\r\nTo: <sip:{LINE}@{line}>\r\n\
            Call-ID: {id}\r\nCSeq: 1 INVITE\r\nContact: <sip:{number}@{own}>\r\n"
        );
        self.callers().insert(id.clone(), sender);
        let mut call = Call { pbx: self, id, line, messages, response: Message(String::new()) };
        call.request("INVITE", &with_body(&head, &self.session_description())).await?;
        while call.response.status() < Some(200) {
            call.response = call.next("INVITE", true).await;
        }
        match call.response.status() {
            Some(refusal @ 300..) => Err(failed(format_args!("refused with {refusal}"))),
            _ => Ok(call),
        }
    }
}

/// A caller's side of a call.
pub(in crate::centre) struct Call<'a> {
    pbx: &'a Pbx,
    id: String,
    line: SocketAddr,
    messages: mpsc::Receiver<Message>,
    /// The latest response to the caller's last request.
    response: Message,
}

impl Call<'_> {
    async fn next(&mut self, method: &str, is_response: bool) -> Message {
        loop {
            let message =
                self.messages.recv().await.expect("the PBX keeps the sender until the call is dropped");
            if message.method() == method && message.status().is_some() == is_response {
                return message;
            }
        }
    }

    /// Sends a request until it has a first response.
    async fn request(&mut self, method: &str, request: &str) -> Result<(), Fault> {
        for pause_ms in REPEATED_AFTER_MS {
            self.pbx.send(request, self.line).await;
            if let Ok(response) = timeout(Duration::from_millis(pause_ms), self.next(method, true)).await {
                self.response = response;
                return Ok(());
            }
        }
        Err(failed(format_args!("its {method} got no response")))
    }

    /// Hangs up at a time. It is a failure if the line hangs up before that.
    pub(in crate::centre) async fn talk_until(mut self, end: Instant) -> Result<(), Fault> {
        if timeout_at(end, self.next("BYE", false)).await.is_ok() {
            return Err(failed("it was cut off"));
        }
        let bye = self.pbx.in_dialog("BYE", 2, &self.response, &self.pbx.via(), self.line);
        self.request("BYE", &bye).await
    }
}

impl Drop for Call<'_> {
    fn drop(&mut self) {
        self.pbx.callers().remove(&self.id);
    }
}
