//! Our port, and the connections to and from the PBX. Strangers get no response.

use std::collections::HashMap;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use rsipstack::transaction::TransactionReceiver;
use tokio::net::{TcpListener, TcpSocket, TcpStream, UdpSocket};
use tokio::sync::{Mutex, Semaphore, mpsc};
use tokio::time::{sleep, timeout};
use tokio_rustls::{TlsAcceptor, TlsConnector};
use tokio_util::sync::CancellationToken;

use super::connection::carry;
use super::dialog::Dialog;
use super::input::Input;
use super::message::parser::MESSAGE_BYTES_MAX;
use super::stack::Stack;
use super::transport::Link;
use super::unknown_senders::UnknownSenders;
use super::{Account, Transport};
use crate::{Fault, Trunk};

/// The connections that peers may have open to us.
const CONNECTIONS_MAX: usize = 32;
const CONNECT_TIME: Duration = Duration::from_secs(5);
/// The pause after a socket's error, such as for want of file descriptors.
const ERROR_PAUSE: Duration = Duration::from_millis(100);

/// The source of connections to the PBX.
pub struct Sockets {
    pub stack: Arc<Stack>,
    /// `None` for TCP and TLS.
    datagrams: Option<Arc<UdpSocket>>,
    port: u16,
    /// The links beside the line, by their server.
    other_links: Mutex<HashMap<SocketAddr, Link>>,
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
        let (stack, requests) = Stack::new(account, trunk, SocketAddr::new(ip, port));
        if let Some(socket) = &datagrams {
            stack.spawn(read_datagrams(stack.clone(), socket.clone(), UnknownSenders::new(inputs.clone())));
        }
        if let Some(listener) = listener {
            stack.spawn(accept(stack.clone(), listener, UnknownSenders::new(inputs.clone())));
        }
        Ok((Self { stack, datagrams, port, other_links: Mutex::default() }, requests))
    }

    /// Connects the stack to a server. The token is cancelled when the connection is lost, and cancelling it closes that.
    pub async fn connect(&self, server: SocketAddr) -> Result<CancellationToken, Fault> {
        let closed = CancellationToken::new();
        let (link, port) = self.link_to(server, closed.clone()).await?;
        self.stack.set_line(link, SocketAddr::new(own_ip(&self.stack.account, server), port));
        Ok(closed)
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
        let mut links = self.other_links.lock().await;
        if !links.get(&server).is_some_and(Link::is_open) {
            let (link, _) = self.link_to(server, CancellationToken::new()).await.ok()?;
            links.insert(server, link);
        }
        stack.adopted_links.send_modify(|adopted| drop(adopted.insert(peer, links[&server].clone())));
        Some(())
    }

    /// Also gives the port at which the server reaches us.
    async fn link_to(&self, server: SocketAddr, closed: CancellationToken) -> Result<(Link, u16), Fault> {
        if let Some(socket) = &self.datagrams {
            return Ok((Link::of_datagrams(socket.clone(), server).await, self.port));
        }
        let account = &self.stack.account;
        let mut port = self.port;
        let stream = timeout(CONNECT_TIME, dial(account.listen.ip(), server)).await;
        let stream = stream.ok().and_then(Result::ok).ok_or(Fault::NoAnswer)?;
        let link = if let Transport::Tls { config, name } = &account.transport {
            if account.certificate.is_none() {
                // With this port in our address, a PBX calls us on this connection.
                port = stream.local_addr().map_err(|_| Fault::NoAnswer)?.port();
            }
            let handshake =
                timeout(CONNECT_TIME, TlsConnector::from(config.clone()).connect(name.clone(), stream));
            let stream = handshake.await.map_err(|_| Fault::NoAnswer)?;
            let stream = stream.map_err(|error| Fault::Tls(error.to_string()))?;
            carry(&self.stack, stream, server, closed).await
        } else {
            carry(&self.stack, stream, server, closed).await
        };
        Ok((link.ok_or(Fault::NoAnswer)?, port))
    }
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

async fn dial(from: IpAddr, server: SocketAddr) -> io::Result<TcpStream> {
    let socket = if server.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    if !from.is_unspecified() {
        socket.bind(SocketAddr::new(from, 0))?;
    }
    socket.set_nodelay(true)?;
    socket.connect(server).await
}

async fn read_datagrams(stack: Arc<Stack>, socket: Arc<UdpSocket>, mut unknown: UnknownSenders) {
    // One byte more tells a datagram that is too large from one that just fits.
    let mut buffer = vec![0; MESSAGE_BYTES_MAX + 1];
    loop {
        match socket.recv_from(&mut buffer).await {
            Ok((len, peer)) if stack.admits(peer) => {
                let link = Link::of_datagrams(socket.clone(), peer).await;
                stack.receive(&buffer[..len], link, peer).await;
            }
            Ok((len, peer)) if buffer[..len].starts_with(b"INVITE ") => unknown.report(peer.ip()),
            Ok(_) => {}
            Err(_) => sleep(ERROR_PAUSE).await,
        }
    }
}

async fn accept(stack: Arc<Stack>, listener: TcpListener, mut unknown: UnknownSenders) {
    let room = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    loop {
        let Ok((stream, peer)) = listener.accept().await else {
            sleep(ERROR_PAUSE).await;
            continue;
        };
        if !stack.admits(peer) {
            unknown.report(peer.ip());
        } else if let Ok(permit) = room.clone().try_acquire_owned() {
            let serving = serve(stack.clone(), stream, peer);
            stack.spawn(async move {
                serving.await;
                drop(permit);
            });
        }
    }
}

/// Returns when the connection is closed.
async fn serve(stack: Arc<Stack>, stream: TcpStream, peer: SocketAddr) -> Option<()> {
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
