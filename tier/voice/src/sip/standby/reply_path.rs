//! The way back for a datagram that came through a standby.

use std::io;
use std::net::SocketAddr;
use std::sync::{Mutex, PoisonError};

use tokio::net::UdpSocket;

use super::Secret;

pub struct ReplyPath {
    standby: SocketAddr,
    secret: Secret,
    last_response: Mutex<Vec<u8>>,
}

impl ReplyPath {
    pub fn new(standby: SocketAddr, secret: Secret) -> Self {
        Self { standby, secret, last_response: Mutex::default() }
    }

    /// A response must come from where its request went (RFC 3581), so it returns through the standby. That may have
    /// stopped by now, so a response that is repeated also goes directly, as do all of our own requests.
    pub async fn send(&self, socket: &UdpSocket, message: &[u8], peer: SocketAddr) -> io::Result<()> {
        if message.starts_with(b"SIP/2.0 ") {
            socket.send_to(&self.secret.pack(peer, message), self.standby).await?;
            let mut last_response = self.last_response.lock().unwrap_or_else(PoisonError::into_inner);
            if *last_response != message {
                *last_response = message.to_vec();
                return Ok(());
            }
        }
        socket.send_to(message, peer).await.map(drop)
    }
}
