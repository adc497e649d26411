//! Finds the browser that a datagram on the shared port belongs to.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::time::Duration;
use str0m::ice::StunMessage;
use str0m::net::Protocol;
use tokio::sync::mpsc;

/// A browser's end of a path.
pub(super) type Source = (Protocol, SocketAddr);

pub(super) struct Datagram {
    pub source: Source,
    pub bytes: Vec<u8>,
    pub arrival: Duration,
}

#[derive(Default)]
pub(super) struct Routes {
    /// By our ICE user name, which every check of a path carries.
    pub inboxes: HashMap<String, mpsc::Sender<Datagram>>,
    /// The user names of the sources that have proved that they know the ICE password.
    pub sources: HashMap<Source, String>,
    /// The writers of the open TCP connections.
    pub streams: HashMap<SocketAddr, mpsc::Sender<Vec<u8>>>,
}

impl Routes {
    /// Returns false for a stranger's datagram.
    pub(super) fn deliver(&self, source: Source, bytes: &[u8], arrival: Duration) -> bool {
        let Some(inbox) = self.inbox(source, bytes) else { return false };
        // A full inbox drops the datagram, as a full socket would.
        let _ = inbox.try_send(Datagram { source, bytes: bytes.to_vec(), arrival });
        true
    }

    fn inbox(&self, source: Source, bytes: &[u8]) -> Option<&mpsc::Sender<Datagram>> {
        if !is_stun(bytes) {
            return self.inboxes.get(self.sources.get(&source)?);
        }
        // Anyone can reach this parser, and the thread that calls it serves all browsers.
        let message = std::panic::catch_unwind(|| StunMessage::parse(bytes).ok()).ok()??;
        let (own_name, _) = message.username()?.split_once(':')?;
        self.inboxes.get(own_name)
    }
}

/// The first byte tells STUN from DTLS and RTP (RFC 7983).
fn is_stun(bytes: &[u8]) -> bool {
    matches!(bytes, [0..=3, ..])
}

/// Whether this is our answer to a check that had the right password.
pub(super) fn is_binding_success(bytes: &[u8]) -> bool {
    bytes.starts_with(&[1, 1])
}
