//! SIP as text, without the crate's own parser.

use std::sync::atomic::{AtomicU32, Ordering};

/// The line does not admit this address, as with a PBX behind NAT, so nothing may be sent to it.
const ELSEWHERE: &str = "127.0.0.9:9";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message(pub String);

/// A description of audio at a port, by which a test tells the phones apart.
pub fn sound(port: u16, direction: &str) -> String {
    format!(
        "v=0\r\no=- 1 1 IN IP4 127.0.0.1\r\nc=IN IP4 127.0.0.1\r\nm=audio {port} RTP/AVP 0\r\na={direction}\r\n"
    )
}

impl Message {
    pub fn headers(&self, name: &str) -> Vec<&str> {
        let lines = self.0.lines().take_while(|line| !line.is_empty());
        lines.filter_map(|line| line.strip_prefix(name)?.strip_prefix(": ")).collect()
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers(name).first().unwrap_or_else(|| panic!("no {name} in {}", self.0))
    }

    pub fn sequence(&self) -> u32 {
        self.header("CSeq").split(' ').next().unwrap().parse().unwrap()
    }

    /// The session's id and version in its description.
    pub fn origin(&self) -> (u64, u64) {
        let line = self.0.lines().find_map(|line| line.strip_prefix("o=- ")).unwrap();
        let mut numbers = line.split(' ').map(|number| number.parse().unwrap());
        (numbers.next().unwrap(), numbers.next().unwrap())
    }

    #[track_caller]
    pub fn has(&self, parts: &[&str]) -> &Self {
        for part in parts {
            assert!(self.0.contains(part), "no {part:?} in {}", self.0);
        }
        self
    }

    pub fn with(self, header: &str) -> Self {
        Self(self.0.replacen("Content-Length", &format!("{header}\r\nContent-Length"), 1))
    }

    /// The same with another address in its `Contact`.
    pub fn at(self, address: impl std::fmt::Display) -> Self {
        Self(self.0.replace(&format!("phone@{ELSEWHERE}"), &format!("phone@{address}")))
    }

    /// The response to this request.
    pub fn reply(&self, status: u16, body: &str) -> Self {
        let [via, from, to, call_id, sequence] =
            ["Via", "From", "To", "Call-ID", "CSeq"].map(|name| self.header(name));
        let tag = if to.contains(";tag=") { "" } else { ";tag=phone" };
        Self(format!(
            "SIP/2.0 {status} Status\r\nVia: {via}\r\nFrom: {from}\r\nTo: {to}{tag}\r\nCall-ID: {call_id}\r\n\
             CSeq: {sequence}\r\nContact: <sip:phone@{ELSEWHERE}>\r\nContent-Length: {}\r\n\r\n{body}",
            body.len()
        ))
    }

    /// The CANCEL of this INVITE.
    pub fn cancel(&self) -> Self {
        Self(self.0.replace("INVITE", "CANCEL"))
    }
}

/// The far end of a dialog.
pub struct Phone {
    from: String,
    to: String,
    call_id: String,
    sequence: u32,
}

impl Phone {
    /// A party that is about to call.
    pub fn new() -> Self {
        let from = "\"Rosa\" <sip:+34600111222@pbx>;tag=phone".to_owned();
        Self {
            from,
            to: "<sip:+34910000000@pbx>".to_owned(),
            call_id: format!("call{}", unique()),
            sequence: 0,
        }
    }

    /// The one that this INVITE rings.
    pub fn rung_by(invite: &Message) -> Self {
        let [from, to, call_id] = ["From", "To", "Call-ID"].map(|name| invite.header(name).to_owned());
        Self { from: format!("{to};tag=phone"), to: from, call_id, sequence: 0 }
    }

    pub fn is_in(&self, message: &Message) -> bool {
        message.header("Call-ID") == self.call_id
    }

    pub fn learn_tag(&mut self, response: &Message) {
        response.header("To").clone_into(&mut self.to);
    }

    pub fn request(&mut self, method: &str, body: &str) -> Message {
        self.sequence += u32::from(method != "ACK");
        let Self { from, to, call_id, sequence } = self;
        Message(format!(
            "{method} sip:centre@127.0.0.1 SIP/2.0\r\nVia: SIP/2.0/UDP {ELSEWHERE};branch=z9hG4bK{}\r\n\
             From: {from}\r\nTo: {to}\r\nCall-ID: {call_id}\r\nCSeq: {sequence} {method}\r\n\
             Contact: <sip:phone@{ELSEWHERE}>\r\nContent-Length: {}\r\n\r\n{body}",
            unique(),
            body.len()
        ))
    }
}

fn unique() -> u32 {
    static LAST: AtomicU32 = AtomicU32::new(0);
    LAST.fetch_add(1, Ordering::Relaxed)
}
