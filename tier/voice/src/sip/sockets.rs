//! Our port, and the connections to and from the PBX. Strangers get no response.

use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use rsipstack::transaction::TransactionReceiver;
use rsipstack::transport::TransportEvent;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream, UdpSocket};
use tokio::sync::{Semaphore, mpsc};
use tokio::time::{sleep, timeout};
use tokio_rustls::TlsConnector;
use tokio_util::sync::CancellationToken;

use super::input::Input;
use super::message::parser::{self, MESSAGE_BYTES_MAX};
use super::stack::Stack;
use super::transport::Link;
use super::unknown_senders::UnknownSenders;
use super::{Account, Transport};
use crate::Fault;

/// The connections that peers may have open to us.
const CONNECTIONS_MAX: usize = 32;
/// The messages that may wait to be written to a connection.
const OUTGOING_MAX: usize = 256;
const CONNECT_TIME: Duration = Duration::from_secs(5);
const WRITE_TIME: Duration = Duration::from_secs(10);
/// A connection on which nothing comes is closed. A call's probes and the registration come sooner.
const IDLE_TIME: Duration = Duration::from_secs(600);
/// The pause after a socket's error, such as for want of file descriptors.
const ERROR_PAUSE: Duration = Duration::from_millis(100);

/// The source of connections to the PBX.
pub struct Sockets {
    pub stack: Arc<Stack>,
    /// `None` for TCP and TLS.
    datagrams: Option<Arc<UdpSocket>>,
    port: u16,
}

impl Sockets {
    /// Opens our port, and reads what the peers send to it. Also gives the requests among that.
    pub async fn open(
        account: Account,
        inputs: &mpsc::Sender<Input>,
    ) -> Result<(Self, TransactionReceiver), Fault> {
        let server = *account.servers.first().ok_or(Fault::NoAnswer)?;
        let fault = |error: io::Error| Fault::Port(error.to_string());
        let (mut datagrams, mut listener, mut port) = (None, None, 0);
        match account.transport {
            Transport::Udp => {
                let socket = UdpSocket::bind(account.listen).await.map_err(fault)?;
                port = socket.local_addr().map_err(fault)?.port();
                datagrams = Some(Arc::new(socket));
            }
            Transport::Tcp => {
                let socket = TcpListener::bind(account.listen).await.map_err(fault)?;
                port = socket.local_addr().map_err(fault)?.port();
                listener = Some(socket);
            }
            Transport::Tls { .. } => {}
        }
        let local = SocketAddr::new(own_ip(&account, server), port);
        let (stack, requests) = Stack::new(account, local);
        if let Some(socket) = &datagrams {
            stack.spawn(read_datagrams(stack.clone(), socket.clone(), UnknownSenders::new(inputs.clone())));
        }
        if let Some(listener) = listener {
            stack.spawn(accept(stack.clone(), listener, UnknownSenders::new(inputs.clone())));
        }
        Ok((Self { stack, datagrams, port }, requests))
    }

    /// Connects the stack to a server. The token is cancelled when the connection is lost, and cancelling it closes that.
    pub async fn connect(&self, server: SocketAddr) -> Result<CancellationToken, Fault> {
        let account = &self.stack.account;
        let closed = CancellationToken::new();
        let mut local = SocketAddr::new(own_ip(account, server), self.port);
        if let Some(socket) = &self.datagrams {
            self.stack.set_line(Link::of_datagrams(socket.clone(), server).await, local);
            return Ok(closed);
        }
        let stream = timeout(CONNECT_TIME, dial(account.listen.ip(), server)).await;
        let stream = stream.ok().and_then(Result::ok).ok_or(Fault::NoAnswer)?;
        let link = if let Transport::Tls { config, name } = &account.transport {
            // With this port in our address, a PBX calls us on this connection.
            local.set_port(stream.local_addr().map_err(|_| Fault::NoAnswer)?.port());
            let handshake =
                timeout(CONNECT_TIME, TlsConnector::from(config.clone()).connect(name.clone(), stream));
            let stream = handshake.await.map_err(|_| Fault::NoAnswer)?;
            let stream = stream.map_err(|error| Fault::Tls(error.to_string()))?;
            carry(&self.stack, stream, server, closed.clone()).await
        } else {
            carry(&self.stack, stream, server, closed.clone()).await
        };
        self.stack.set_line(link.ok_or(Fault::NoAnswer)?, local);
        Ok(closed)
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
            Ok((len, peer)) if stack.account.admits(peer) => {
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
        if !stack.account.admits(peer) {
            unknown.report(peer.ip());
        } else if let Ok(permit) = room.clone().try_acquire_owned() {
            stream.set_nodelay(true).ok();
            let closed = CancellationToken::new();
            carry(&stack, stream, peer, closed.clone()).await;
            stack.spawn(async move {
                closed.cancelled().await;
                drop(permit);
            });
        }
    }
}

/// Reads and writes a connection in a task of its own, until either fails or `closed` is cancelled.
async fn carry(
    stack: &Arc<Stack>,
    stream: impl AsyncRead + AsyncWrite + Send + 'static,
    peer: SocketAddr,
    closed: CancellationToken,
) -> Option<Link> {
    let guard = closed.clone().drop_guard();
    let (sender, outgoing) = mpsc::channel(OUTGOING_MAX);
    let link = Link::of_stream(sender, peer, closed.clone()).await.ok()?;
    let (reader, writer) = tokio::io::split(stream);
    let reading = read_stream(stack.clone(), reader, link.clone(), peer);
    stack.spawn(async move {
        let _guard = guard;
        tokio::select! {
            _ = reading => {}
            _ = write_stream(writer, outgoing) => {}
            () = closed.cancelled() => {}
        }
    });
    Some(link)
}

async fn read_stream(
    stack: Arc<Stack>,
    mut reader: impl AsyncRead + Unpin,
    link: Link,
    peer: SocketAddr,
) -> Option<()> {
    let mut buffer = Vec::new();
    let mut chunk = vec![0; 4_096];
    loop {
        let len = timeout(IDLE_TIME, reader.read(&mut chunk)).await.ok()?.ok().filter(|len| *len > 0)?;
        buffer.extend_from_slice(&chunk[..len]);
        while let Some(frame) = parser::take_frame(&mut buffer).ok()? {
            stack.receive(&frame, link.clone(), peer).await;
        }
    }
}

async fn write_stream(
    mut writer: impl AsyncWrite + Unpin,
    mut outgoing: mpsc::Receiver<TransportEvent>,
) -> Option<()> {
    while let TransportEvent::Incoming(message, ..) = outgoing.recv().await? {
        let writing = async {
            writer.write_all(&message.to_bytes()).await?;
            writer.flush().await
        };
        timeout(WRITE_TIME, writing).await.ok()?.ok()?;
    }
    None
}
