//! Our port, and the connections to and from the PBX. Strangers get no response.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use rsipstack::transaction::TransactionReceiver;
use tokio::net::{TcpListener, TcpSocket, TcpStream, UdpSocket};
use tokio::sync::{Mutex, Semaphore, mpsc};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tokio_rustls::{TlsAcceptor, TlsConnector};
use tokio_util::sync::CancellationToken;

use super::connection::carry;
use super::dialog::Dialog;
use super::input::Input;
use super::message::parser::MESSAGE_BYTES_MAX;
use super::stack::Stack;
use super::standby::envelope::{HEADER_BYTES, PROBE};
use super::standby::reply_path::ReplyPath;
use super::transport::Link;
use super::unknown_senders::UnknownSenders;
use super::{Account, Transport, next_hop};
use crate::{Fault, Trunk};

/// The connections that peers may have open to us.
pub const CONNECTIONS_MAX: usize = 32;
/// The connections of unknown senders that may wait, unread, for a lookup of the server's name.
const UNKNOWN_CONNECTIONS_MAX: usize = 8;
/// The connections that may yet turn out to come from a standby.
const UNREAD_CONNECTIONS_MAX: usize = 128;
const CONNECT_TIME: Duration = Duration::from_secs(5);
/// The pause after a socket's error, such as for want of file descriptors.
pub const ERROR_PAUSE: Duration = Duration::from_millis(100);

/// The source of connections to the PBX.
pub struct Sockets {
    pub stack: Arc<Stack>,
    /// `None` for TCP and TLS.
    datagrams: Option<Arc<UdpSocket>>,
    port: u16,
    /// The lines that were left open, by their server.
    lines: Mutex<HashMap<SocketAddr, Line>>,
}

struct Line {
    link: Link,
    /// The port at which the server reaches us.
    port: u16,
    closed: CancellationToken,
}

impl Sockets {
    /// Opens our port, and reads what the peers send to it. Also gives the requests among that.
    pub async fn open(
        account: Account,
        trunk: Trunk,
        inputs: &mpsc::Sender<Input>,
    ) -> Result<(Self, TransactionReceiver), Fault> {
        if account.servers.is_empty() && account.lookup.is_none() {
            return Err(Fault::NoAnswer);
        }
        let fault = |error: io::Error| Fault::Port(error.to_string());
        let (mut datagrams, mut listener, mut port) = (None, None, 0);
        match account.transport {
            Transport::Udp => {
                let socket = UdpSocket::bind(account.listen).await.map_err(fault)?;
                port = socket.local_addr().map_err(fault)?.port();
                datagrams = Some(Arc::new(socket));
            }
            Transport::Tls { .. } if account.certificate.is_none() => {}
            Transport::Tcp | Transport::Tls { .. } => {
                let socket = TcpListener::bind(account.listen).await.map_err(fault)?;
                port = socket.local_addr().map_err(fault)?.port();
                listener = Some(socket);
            }
        }
        let ip = account.servers.first().map_or(account.listen.ip(), |server| own_ip(&account, *server));
        let (stack, requests) = Stack::new(account, trunk, SocketAddr::new(ip, port), datagrams.as_ref());
        if let Some(socket) = &datagrams {
            stack.spawn(read_datagrams(stack.clone(), socket.clone(), UnknownSenders::new(inputs.clone())));
        }
        if let Some(listener) = listener {
            stack.spawn(accept(stack.clone(), listener, UnknownSenders::new(inputs.clone())));
        }
        Ok((Self { stack, datagrams, port, lines: Mutex::default() }, requests))
    }

    /// Connects the stack to a server. The token is cancelled when the connection is lost, and cancelling it closes that.
    pub async fn connect(&self, server: SocketAddr) -> Result<CancellationToken, Fault> {
        let mut lines = self.lines.lock().await;
        lines.retain(|_, line| !line.closed.is_cancelled());
        let line = match lines.entry(server) {
            Entry::Occupied(open) => open.into_mut(),
            Entry::Vacant(place) => place.insert(self.open_line(server).await?),
        };
        self.stack
            .set_line(line.link.clone(), SocketAddr::new(own_ip(&self.stack.account, server), line.port));
        Ok(line.closed.clone())
    }

    async fn open_line(&self, server: SocketAddr) -> Result<Line, Fault> {
        let closed = CancellationToken::new();
        let (link, port) = match &self.datagrams {
            Some(socket) => (self.stack.datagram_link(socket.clone(), server, None).await, self.port),
            None => {
                let (link, own_port) = open_connection(&self.stack, server, closed.clone()).await?;
                // Without a listener, a PBX calls us on this connection if its port is in our address.
                (link, if self.port == 0 { own_port } else { self.port })
            }
        };
        Ok(Line { link, port, closed })
    }

    /// Opens a link to the peer of an adopted dialog. The line may lead to another of the carrier's servers, which does
    /// not know the dialog. If this fails, the line is used all the same.
    pub async fn reach_peer_of(&self, dialog: &Dialog) {
        if let (None, Some(peer)) = (&dialog.link, dialog.peer) {
            timeout(CONNECT_TIME, self.reach(peer)).await.ok();
        }
    }

    async fn reach(&self, peer: SocketAddr) -> Option<()> {
        let stack = &self.stack;
        let server =
            if self.datagrams.is_some() && stack.admits(peer) { peer } else { stack.server_at(peer)? };
        if stack.line().await?.address() == Some(server) {
            return Some(());
        }
        let link = next_hop::link_to(stack, server).await?;
        stack.adopted_links.send_modify(|adopted| drop(adopted.insert(peer, link)));
        Some(())
    }
}

/// Also gives the port of our end.
pub async fn open_connection(
    stack: &Arc<Stack>,
    server: SocketAddr,
    closed: CancellationToken,
) -> Result<(Link, u16), Fault> {
    let stream = timeout(CONNECT_TIME, dial(stack.account.listen.ip(), server)).await;
    let stream = stream.ok().and_then(Result::ok).ok_or(Fault::NoAnswer)?;
    let port = stream.local_addr().map_err(|_| Fault::NoAnswer)?.port();
    let link = if let Transport::Tls { config, name } = &stack.account.transport {
        let handshake =
            timeout(CONNECT_TIME, TlsConnector::from(config.clone()).connect(name.clone(), stream));
        let stream = handshake.await.map_err(|_| Fault::NoAnswer)?;
        let stream = stream.map_err(|error| Fault::Tls(error.to_string()))?;
        carry(stack, stream, server, closed).await
    } else {
        carry(stack, stream, server, closed).await
    };
    Ok((link.ok_or(Fault::NoAnswer)?, port))
}

/// The address to advertise: the operator's, else the one that the system would send to the server from.
fn own_ip(account: &Account, server: SocketAddr) -> IpAddr {
    let listen = account.listen.ip();
    let towards_server = || {
        let any: IpAddr =
            if server.is_ipv4() { Ipv4Addr::UNSPECIFIED.into() } else { Ipv6Addr::UNSPECIFIED.into() };
        let socket = std::net::UdpSocket::bind((any, 0)).ok()?;
        socket.connect(server).ok()?;
        socket.local_addr().ok().map(|local| local.ip())
    };
    account.advertised.or_else(|| listen.is_unspecified().then(towards_server)?).unwrap_or(listen)
}

pub async fn dial(from: IpAddr, server: SocketAddr) -> io::Result<TcpStream> {
    let socket = if server.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    if !from.is_unspecified() {
        socket.bind(SocketAddr::new(from, 0))?;
    }
    socket.set_nodelay(true)?;
    socket.connect(server).await
}

async fn read_datagrams(stack: Arc<Stack>, socket: Arc<UdpSocket>, mut unknown: UnknownSenders) {
    // One byte more tells a datagram that is too large from one that just fits.
    let mut buffer = vec![0; HEADER_BYTES + MESSAGE_BYTES_MAX + 1];
    loop {
        let Ok((length, sender)) = socket.recv_from(&mut buffer).await else {
            sleep(ERROR_PAUSE).await;
            continue;
        };
        let datagram = &buffer[..length];
        let passed_on = stack.account.standby_secret.and_then(|secret| {
            let (peer, message) = secret.unpack(datagram)?;
            Some((peer, message, Some(ReplyPath::new(sender, secret))))
        });
        let (peer, message, path) = passed_on.unwrap_or((sender, datagram, None));
        if peer == PROBE {
            socket.send_to(datagram, sender).await.ok();
        } else if stack.admits(peer) {
            let link = stack.datagram_link(socket.clone(), peer, path).await;
            stack.receive(message, link, peer).await;
        } else if message.starts_with(b"INVITE ") {
            unknown.report(&stack, peer);
        }
    }
}

/// The next connection with its peer, which a standby's header may name. `unread` has those whose first byte is awaited.
async fn next_connection(
    stack: &Stack,
    listener: &TcpListener,
    unread: &mut JoinSet<Option<(TcpStream, SocketAddr)>>,
) -> Option<(TcpStream, SocketAddr)> {
    let accepted = tokio::select! {
        Some(read) = unread.join_next() => return read.ok()?,
        accepted = listener.accept() => accepted,
    };
    let Ok((mut stream, sender)) = accepted else {
        sleep(ERROR_PAUSE).await;
        return None;
    };
    let Some(secret) = stack.account.standby_secret.filter(|_| unread.len() < UNREAD_CONNECTIONS_MAX) else {
        return Some((stream, sender));
    };
    unread.spawn(async move { secret.peer_of(&mut stream, sender).await.map(|peer| (stream, peer)) });
    None
}

async fn accept(stack: Arc<Stack>, listener: TcpListener, mut unknown: UnknownSenders) {
    let room = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    let waiting_room = Arc::new(Semaphore::new(UNKNOWN_CONNECTIONS_MAX));
    let mut unread = JoinSet::new();
    loop {
        let Some((stream, peer)) = next_connection(&stack, &listener, &mut unread).await else { continue };
        if !stack.admits(peer) {
            unknown.report(&stack, peer);
            let Ok(waiting) = waiting_room.clone().try_acquire_owned() else { continue };
            let admitted = stack.admits_after_lookup(peer);
            let serving = serve(stack.clone(), room.clone(), stream, peer);
            stack.spawn(async move {
                if admitted.await {
                    drop(waiting);
                    serving.await;
                }
            });
        } else {
            let serving = serve(stack.clone(), room.clone(), stream, peer);
            stack.spawn(async move {
                serving.await;
            });
        }
    }
}

/// Returns when the connection is closed.
async fn serve(stack: Arc<Stack>, room: Arc<Semaphore>, stream: TcpStream, peer: SocketAddr) -> Option<()> {
    let _permit = room.try_acquire().ok()?;
    stream.set_nodelay(true).ok();
    let closed = CancellationToken::new();
    if let (Transport::Tls { .. }, Some(certificate)) = (&stack.account.transport, &stack.account.certificate)
    {
        let handshake = TlsAcceptor::from(certificate.clone()).accept(stream);
        let stream = timeout(CONNECT_TIME, handshake).await.ok()?.ok()?;
        carry(&stack, stream, peer, closed.clone()).await?;
    } else {
        carry(&stack, stream, peer, closed.clone()).await?;
    }
    closed.cancelled().await;
    Some(())
}
