//! A SIP trunk on loopback. Callers come from it, and the agents' phones behind it answer at once.

use super::phone::{Phone, Voice};
use super::sip::{self, Dialog, Message};
use crate::checks::phone_calls::Hearing;
use anyhow::{Context, Result};
use audio::FRAME_TIME;
use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;
use tokio::net::UdpSocket;
use tokio::time::{Instant, sleep};
use uuid::Uuid;

/// The kit does not repeat requests, so it must not overflow an instance's socket with them.
const REQUEST_EVERY: Duration = Duration::from_millis(100);

pub struct Trunk {
    pub address: SocketAddr,
    socket: UdpSocket,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// The instance that has registered last.
    line: Option<SocketAddr>,
    /// The connected phones, by Call-ID.
    phones: BTreeMap<String, Phone>,
    callers: BTreeMap<String, Dialog>,
}

impl Trunk {
    pub async fn open() -> Result<Self> {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0)).await?;
        Ok(Self { address: socket.local_addr()?, socket, state: Mutex::default() })
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn is_registered(&self) -> bool {
        self.state().line.is_some()
    }

    /// What each connected phone has heard until now.
    pub fn hearing(&self) -> Vec<Hearing> {
        self.state().phones.values().map(|phone| phone.hearing.until(Instant::now())).collect()
    }

    /// The connected phones that have heard the other side.
    pub fn talking_phones(&self) -> usize {
        self.hearing().iter().filter(|hearing| !hearing.total.is_zero()).count()
    }

    pub async fn call(&self, number: usize) -> Result<()> {
        let peer = self.state().line.context("the phone line is not registered")?;
        let id = Uuid::now_v7().to_string();
        let from = format!("<sip:+34600{number:06}@trunk>;tag=kit");
        let dialog = Dialog { id: id.clone(), from, to: "<sip:9000@trunk>".to_owned(), peer };
        let phone = Phone::open(Voice::Caller)?;
        let invite = dialog.request("INVITE", 1, self.address, &sip::sdp(phone.address));
        self.state().phones.insert(id.clone(), phone);
        self.state().callers.insert(id, dialog);
        self.send(&invite, peer).await;
        sleep(REQUEST_EVERY).await;
        Ok(())
    }

    pub async fn hang_up_callers(&self) {
        let callers = std::mem::take(&mut self.state().callers);
        // The newest call ends first, so that the pauses cannot hide a loss in the shortest recording.
        for (id, dialog) in callers.into_iter().rev() {
            self.state().phones.remove(&id);
            self.send(&dialog.request("BYE", 2, self.address, ""), dialog.peer).await;
            sleep(REQUEST_EVERY).await;
        }
    }

    async fn send(&self, message: &str, peer: SocketAddr) {
        // The instance may be down, which shows in the call's outcome.
        let _ = self.socket.send_to(message.as_bytes(), peer).await;
    }

    /// Runs all phones in the current thread until the trunk is dropped. A task for each would cost more than the servers.
    pub fn run_phones(trunk: &Weak<Self>) {
        let mut due = Instant::now();
        while let Some(trunk) = trunk.upgrade() {
            let now = Instant::now();
            for phone in trunk.state().phones.values_mut() {
                phone.send_frame();
                phone.receive_frames(now);
            }
            due += FRAME_TIME;
            std::thread::sleep(due.saturating_duration_since(Instant::now()));
        }
    }

    pub async fn serve(self: Arc<Self>) {
        let mut received = vec![0; 1 << 16];
        while let Ok((length, peer)) = self.socket.recv_from(&mut received).await {
            if let Some(reply) = self.reply(&Message(&String::from_utf8_lossy(&received[..length])), peer) {
                self.send(&reply, peer).await;
            }
        }
    }

    fn reply(&self, message: &Message, peer: SocketAddr) -> Option<String> {
        let mut state = self.state();
        let id = message.header("Call-ID");
        let contact = format!("<sip:trunk@{}>", self.address);
        match message.0.split_once(' ')? {
            ("SIP/2.0", status) if status.starts_with("200") => {
                state.phones.get_mut(id)?.server = message.audio_address();
                let dialog = state.callers.get_mut(id)?;
                message.header("To").clone_into(&mut dialog.to);
                Some(dialog.request("ACK", 1, self.address, ""))
            }
            ("SIP/2.0" | "ACK", _) => None,
            ("REGISTER", _) => {
                state.line = Some(peer);
                Some(message.response("200 OK", message.header("Contact"), ""))
            }
            ("INVITE", _) => Some(match state.connect(message, peer) {
                Some(audio) => message.response("200 OK", &contact, &sip::sdp(audio)),
                None => message.response("481 Call Does Not Exist", &contact, ""),
            }),
            (method, _) => {
                if method == "BYE" {
                    state.phones.remove(id);
                }
                Some(message.response("200 OK", &contact, ""))
            }
        }
    }
}

impl State {
    /// Answers an agent's phone, or follows a call to another instance or media server. Gives the phone's address.
    fn connect(&mut self, invite: &Message, peer: SocketAddr) -> Option<SocketAddr> {
        let id = invite.header("Call-ID");
        if !invite.header("To").contains(";tag=") && !self.phones.contains_key(id) {
            self.phones.insert(id.to_owned(), Phone::open(Voice::Agent).ok()?);
        }
        if let Some(dialog) = self.callers.get_mut(id) {
            dialog.peer = peer;
        }
        let phone = self.phones.get_mut(id)?;
        phone.server = invite.audio_address();
        Some(phone.address)
    }
}
