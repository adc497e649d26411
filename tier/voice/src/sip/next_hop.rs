//! Sends a request within a dialog to its first route, or else to its target, if the line may use that address.
//!
//! Any other request takes the link on which its dialog began, which also serves a PBX behind NAT.

use std::collections::{HashMap, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use rsipstack::sip::headers::make_header;
use rsipstack::sip::{Header, Request, SipMessage};
use rsipstack::transaction::endpoint::MessageInspector;
use rsipstack::transport::SipAddr;
use tokio::net::UdpSocket;
use tokio::sync::OnceCell;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::dialog::verbatim_uri;
use super::message::route::Routing;
use super::message::{address, parser};
use super::sockets;
use super::stack::Stack;
use super::transport::Link;

/// The connections that we open beside the line.
const CONNECTIONS_MAX: usize = 32;
/// A server that takes no connection is left alone for this long, so that not every request waits for it.
const RETRY_PAUSE: Duration = Duration::from_secs(300);
/// A datagram that was sent so often in vain also goes to where its dialog began. A NAT may not forward the port that a
/// `Contact` names.
const UNANSWERED_MAX: usize = 2;
const REMEMBERED_DATAGRAMS_MAX: usize = 1_024;

/// The links to other servers than the line's.
pub struct OtherLinks {
    /// `None` for TCP and TLS. It does not keep our port open.
    datagrams: Option<Weak<UdpSocket>>,
    connections: Mutex<HashMap<SocketAddr, Arc<Connection>>>,
    /// The hashes of the last datagrams.
    sent: Arc<Mutex<VecDeque<u64>>>,
}

struct Connection {
    began: Instant,
    /// `None` inside if it has failed.
    link: OnceCell<Option<Link>>,
}

impl OtherLinks {
    pub fn new(datagrams: Option<&Arc<UdpSocket>>) -> Self {
        Self { datagrams: datagrams.map(Arc::downgrade), connections: Mutex::default(), sent: Arc::default() }
    }

    fn connection(&self, server: SocketAddr) -> Option<Arc<Connection>> {
        let mut connections = self.connections.lock().unwrap_or_else(PoisonError::into_inner);
        connections.retain(|_, connection| match connection.link.get() {
            Some(Some(link)) => link.is_open(),
            _ => connection.began.elapsed() < RETRY_PAUSE,
        });
        if connections.len() < CONNECTIONS_MAX {
            let new = || Arc::new(Connection { began: Instant::now(), link: OnceCell::new() });
            connections.entry(server).or_insert_with(new);
        }
        connections.get(&server).cloned()
    }
}

/// A link to a server that the caller has checked.
pub async fn link_to(stack: &Arc<Stack>, server: SocketAddr) -> Option<Link> {
    if let Some(socket) = &stack.other_links.datagrams {
        return Some(stack.datagram_link(socket.upgrade()?, server, None).await);
    }
    let connection = stack.other_links.connection(server)?;
    let opening =
        || async { Some(sockets::open_connection(stack, server, CancellationToken::new()).await.ok()?.0) };
    connection.link.get_or_init(opening).await.clone()
}

/// The link for a request whose dialog began on `usual`.
pub async fn link(stack: &Arc<Stack>, routing: &Routing, usual: Link) -> Link {
    let (Some(hop), Some(peer)) = (routing.next_hop(stack.account.transport.name()), usual.address()) else {
        return usual;
    };
    let has_datagrams = stack.other_links.datagrams.is_some();
    // A connection that the peer has opened comes from another port than the one that it listens on.
    let is_there = hop.ip() == peer.ip().to_canonical() && (hop.port() == peer.port() || !has_datagrams);
    if is_there || !stack.may_send_to(hop) {
        return usual;
    }
    match link_to(stack, hop).await {
        Some(link) if has_datagrams => with_fallback(stack, hop, link, usual).await,
        Some(link) => link,
        None => usual,
    }
}

async fn with_fallback(stack: &Stack, hop: SocketAddr, link: Link, usual: Link) -> Link {
    let sent = stack.other_links.sent.clone();
    Link::of_function(hop, move |bytes| {
        let fallback = (count_in(&sent, &bytes) >= UNANSWERED_MAX).then(|| usual.clone());
        let link = link.clone();
        Box::pin(async move {
            let outcome = link.send_datagram(&bytes).await;
            match fallback {
                Some(usual) => usual.send_datagram(&bytes).await,
                None => outcome,
            }
        })
    })
    .await
}

/// Adds a datagram, and returns how often it was there before.
fn count_in(sent: &Mutex<VecDeque<u64>>, bytes: &[u8]) -> usize {
    let mut hasher = DefaultHasher::new();
    bytes.hash(&mut hasher);
    let hash = hasher.finish();
    let mut sent = sent.lock().unwrap_or_else(PoisonError::into_inner);
    let count = sent.iter().filter(|earlier| **earlier == hash).count();
    sent.truncate(REMEMBERED_DATAGRAMS_MAX - 1);
    sent.push_front(hash);
    count
}

/// Rewrites requests for a strict router as they leave. A transaction keeps its request with the target and the whole
/// route set, because rsipstack makes the ACK from that.
pub struct StrictRoutes;

impl MessageInspector for StrictRoutes {
    fn before_send(&self, mut message: SipMessage, _: Option<&SipAddr>) -> SipMessage {
        // Our own URIs are verbatim, and have no scheme. That leaves the ACK of a 2xx to `ack`.
        if let SipMessage::Request(request) = &mut message
            && request.uri.scheme.is_none()
        {
            let routing = Routing::new(&request.uri.to_string(), &routes_of(request));
            if routing.uri != request.uri.to_string() {
                write(request, &routing);
            }
        }
        message
    }

    fn after_received(&self, message: SipMessage, _: Option<&SipAddr>) -> SipMessage {
        message
    }
}

pub fn routes_of(request: &Request) -> Vec<String> {
    parser::values(&request.headers, "Route").flat_map(address::list).map(str::to_owned).collect()
}

pub fn write(request: &mut Request, routing: &Routing) {
    request.uri = verbatim_uri(&routing.uri);
    request.headers.retain(|header| !matches!(header, Header::Route(_)));
    for route in &routing.routes {
        request.headers.push(make_header("Route", route.clone()));
    }
}
