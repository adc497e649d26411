//! A line's port on an instance that does not hold the line. It passes everything on to the active instance, so that a
//! load balancer may send a trunk's calls to any instance. It reads no SIP: the active instance decides whom to admit.

pub(super) mod envelope;
pub(super) mod reply_path;

use std::convert::Infallible;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::io::{AsyncWriteExt, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream, UdpSocket};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::task::AbortOnDropHandle;

use super::message::parser::MESSAGE_BYTES_MAX;
use super::sockets::{CONNECTIONS_MAX, ERROR_PAUSE, dial};
pub use envelope::Secret;
use envelope::{HEADER_BYTES, PROBE};

/// The pause between probes, and the time for an answer to one or for a connection.
const PROBE_TIME: Duration = Duration::from_secs(1);
/// The port stays open for this long without an answer, which is time enough for another instance to take the line.
const SILENCE_MAX: Duration = Duration::from_secs(15);

/// A port that the active instance has open.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActivePort {
    /// The address at which other instances reach it.
    pub address: SocketAddr,
    /// Otherwise it is TCP, with or without TLS.
    pub is_udp: bool,
    /// The proof that a message comes from a standby.
    pub secret: Secret,
}

/// The reason why a standby's port is closed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StandbyFault {
    /// The active instance does not answer. A closed port lets the trunk try another address at once.
    Unreachable,
    /// The port cannot be opened.
    Port(String),
}

/// It runs until it is dropped or closed.
pub struct Standby {
    active: watch::Sender<ActivePort>,
    fault: watch::Receiver<Option<StandbyFault>>,
    task: AbortOnDropHandle<Infallible>,
}

impl Standby {
    /// Opens the same port at our own address, as soon as the active instance has answered.
    pub fn start(own: IpAddr, active: ActivePort) -> Self {
        let (active, followed) = watch::channel(active);
        let (faults, fault) = watch::channel(None);
        let task = tokio::spawn(async move { Forwarder { own, active: followed }.run(faults).await });
        Self { active, fault, task: AbortOnDropHandle::new(task) }
    }

    /// Follows another instance that has taken the line, with the same port and protocol.
    pub fn follow(&self, active: ActivePort) {
        self.active.send_if_modified(|known| std::mem::replace(known, active) != active);
    }

    /// `None` while it works.
    pub fn fault(&self) -> Option<StandbyFault> {
        self.fault.borrow().clone()
    }

    /// Returns when the port is free.
    pub async fn close(self) {
        self.task.abort();
        self.task.await.ok();
    }
}

#[derive(Clone)]
struct Forwarder {
    own: IpAddr,
    active: watch::Receiver<ActivePort>,
}

impl Forwarder {
    fn active(&self) -> ActivePort {
        *self.active.borrow()
    }

    async fn run(self, faults: watch::Sender<Option<StandbyFault>>) -> Infallible {
        loop {
            let mut fault = StandbyFault::Unreachable;
            if self.is_reachable().await {
                tokio::select! {
                    Err(error) = self.forward(&faults) => fault = StandbyFault::Port(error.to_string()),
                    () = async { while self.is_reachable().await { sleep(PROBE_TIME).await } } => {}
                }
            }
            faults.send_replace(Some(fault));
            sleep(PROBE_TIME).await;
        }
    }

    async fn is_reachable(&self) -> bool {
        let started_at = Instant::now();
        while !matches!(timeout(PROBE_TIME, self.probe()).await, Ok(Ok(()))) {
            if started_at.elapsed() > SILENCE_MAX {
                return false;
            }
            sleep(ERROR_PAUSE).await;
        }
        true
    }

    async fn probe(&self) -> io::Result<()> {
        let ActivePort { address, is_udp, secret } = self.active();
        if !is_udp {
            return self.connect(PROBE).await.map(drop);
        }
        let socket = UdpSocket::bind((self.own, 0)).await?;
        socket.send_to(&secret.pack(PROBE, &[]), address).await?;
        socket.recv(&mut [0; HEADER_BYTES]).await.map(drop)
    }

    async fn connect(&self, peer: SocketAddr) -> io::Result<TcpStream> {
        let ActivePort { address, secret, .. } = self.active();
        let mut stream = timeout(PROBE_TIME, dial(self.own, address)).await??;
        stream.write_all(&secret.pack(peer, &[])).await?;
        Ok(stream)
    }

    async fn forward(&self, faults: &watch::Sender<Option<StandbyFault>>) -> io::Result<Infallible> {
        let listen = SocketAddr::new(self.own, self.active().address.port());
        if self.active().is_udp {
            let (public, private) = (UdpSocket::bind(listen).await?, UdpSocket::bind((self.own, 0)).await?);
            faults.send_replace(None);
            self.forward_datagrams(&public, &private).await
        } else {
            let listener = TcpListener::bind(listen).await?;
            faults.send_replace(None);
            self.forward_connections(&listener).await
        }
    }

    /// A datagram that cannot be sent is lost like any other, and SIP repeats it.
    async fn forward_datagrams(&self, public: &UdpSocket, private: &UdpSocket) -> io::Result<Infallible> {
        let mut inbound = vec![0; MESSAGE_BYTES_MAX + 1];
        let mut outbound = vec![0; HEADER_BYTES + MESSAGE_BYTES_MAX];
        loop {
            tokio::select! {
                received = public.recv_from(&mut inbound) => {
                    let (length, peer) = received?;
                    let ActivePort { address, secret, .. } = self.active();
                    private.send_to(&secret.pack(peer, &inbound[..length]), address).await.ok();
                }
                received = private.recv(&mut outbound) => {
                    if let Some((peer, message)) = self.active().secret.unpack(&outbound[..received?]) {
                        public.send_to(message, peer).await.ok();
                    }
                }
            }
        }
    }

    async fn forward_connections(&self, listener: &TcpListener) -> io::Result<Infallible> {
        let mut connections = JoinSet::new();
        loop {
            let Ok((stream, peer)) = listener.accept().await else {
                sleep(ERROR_PAUSE).await;
                continue;
            };
            while connections.try_join_next().is_some() {}
            // Strangers wait here too, until the active instance has turned them away.
            if connections.len() < 2 * CONNECTIONS_MAX {
                connections.spawn(self.clone().carry(stream, peer));
            }
        }
    }

    /// Ends when the line moves, since a failed machine does not close its connections.
    async fn carry(mut self, mut stream: TcpStream, peer: SocketAddr) -> io::Result<()> {
        self.active.mark_unchanged();
        stream.set_nodelay(true)?;
        let mut to_active = self.connect(peer).await?;
        tokio::select! {
            copied = copy_bidirectional(&mut stream, &mut to_active) => copied.map(drop),
            _ = self.active.changed() => Ok(()),
        }
    }
}
