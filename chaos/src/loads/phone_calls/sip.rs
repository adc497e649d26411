//! As much SIP as the kit's trunk needs. It only ever reads what Centralita writes.

use std::net::SocketAddr;
use uuid::Uuid;

pub struct Message<'a>(pub &'a str);

impl Message<'_> {
    fn line_after(&self, start: &str) -> Option<&str> {
        self.0.lines().find_map(|line| line.strip_prefix(start))
    }

    pub fn header(&self, name: &str) -> &str {
        self.line_after(&format!("{name}: ")).unwrap_or_default()
    }

    /// Where its sender wants to receive audio.
    pub fn audio_address(&self) -> Option<SocketAddr> {
        let (port, _) = self.line_after("m=audio ")?.split_once(' ')?;
        Some(SocketAddr::new(self.line_after("c=IN IP4 ")?.parse().ok()?, port.parse().ok()?))
    }

    pub fn response(&self, status: &str, contact: &str, sdp: &str) -> String {
        let mut lines = vec![format!("SIP/2.0 {status}")];
        lines.extend(["Via", "From", "Call-ID", "CSeq"].map(|name| format!("{name}: {}", self.header(name))));
        let to = self.header("To");
        lines.push(if to.contains(";tag=") { format!("To: {to}") } else { format!("To: {to};tag=kit") });
        lines.push(format!("Contact: {contact}"));
        text(lines, sdp)
    }
}

/// A call that the trunk has made.
pub struct Dialog {
    pub id: String,
    pub from: String,
    pub to: String,
    /// The instance that has last spoken in it.
    pub peer: SocketAddr,
}

impl Dialog {
    pub fn request(&self, method: &str, sequence: u32, own: SocketAddr, sdp: &str) -> String {
        let lines = vec![
            format!("{method} sip:9000@{} SIP/2.0", self.peer),
            format!("Via: SIP/2.0/UDP {own};branch=z9hG4bK{}", Uuid::now_v7()),
            format!("From: {}", self.from),
            format!("To: {}", self.to),
            format!("Call-ID: {}", self.id),
            format!("CSeq: {sequence} {method}"),
            format!("Contact: <sip:trunk@{own}>"),
        ];
        text(lines, sdp)
    }
}

/// An offer or an answer with µ-law.
pub fn sdp(audio: SocketAddr) -> String {
    let (address, port) = (audio.ip(), audio.port());
    format!(
        "v=0\r\no=- 1 1 IN IP4 {address}\r\ns=-\r\nc=IN IP4 {address}\r\nt=0 0\r\nm=audio {port} RTP/AVP 0\r\n"
    )
}

fn text(mut lines: Vec<String>, sdp: &str) -> String {
    if !sdp.is_empty() {
        lines.push("Content-Type: application/sdp".to_owned());
    }
    format!("{}\r\nContent-Length: {}\r\n\r\n{sdp}", lines.join("\r\n"), sdp.len())
}
