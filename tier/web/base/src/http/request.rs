//! A request: its sender, its origin and its input.

use super::{BufferedBody, Client, Framing, Input, RefusalLog, RequestBody};
use crate::{Network, Origin, Problem, Result, Tier};
use access::budget::{Room, SMALL_BYTES_MAX};
use access::tls::Peer;
use axum::extract::FromRequest;
use axum::http::request::Parts;
use axum::http::uri::Authority;
use messages::accounts::audit::Actor;
use messages::fair_pool::{Pool, Shares};
use messages::staff::users::User;
use serde::de::DeserializeOwned;
use std::convert::Infallible;
use std::net::IpAddr;
use std::sync::Arc;

/// Large bodies that are parsed at once. Each is in memory up to four times meanwhile.
static PARSERS: Pool = Pool::new(Shares { total: 3, per_account: 2, per_destination: 1 });

/// The audience of a port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Port {
    All,
    /// Customers alone.
    Public,
}

impl Port {
    fn url(self, tier: &Tier) -> Option<&Origin> {
        match self {
            Self::All => tier.config.url.as_ref(),
            Self::Public => tier.config.public_url.as_ref(),
        }
    }

    /// Whether the browser uses TLS, to the tier or to its proxy.
    pub fn is_secure(self, tier: &Tier, peer: &Peer) -> bool {
        self.url(tier).map_or(peer.encrypted, Origin::is_secure)
    }
}

/// Where a request comes from.
#[derive(Debug, Clone, Copy)]
pub struct Source {
    /// The client's exact address.
    pub address: IpAddr,
    /// Whether that is a proxy whose `X-Forwarded-For` is ignored.
    pub is_unlisted_proxy: bool,
}

pub struct Request {
    pub tier: Arc<Tier>,
    pub head: Parts,
    peer: Peer,
    port: Port,
    /// The holder of the share of the cap that the body counts for: the address, until a key or session names another.
    pub sender: Client,
    /// The input's part of the cap, held until the request is answered.
    rooms: Vec<Room>,
    /// In a mutex only so that a request can be shared across an await.
    body: tokio::sync::Mutex<RequestBody>,
}

impl FromRequest<Arc<Tier>> for Request {
    type Rejection = Infallible;

    async fn from_request(
        mut request: axum::extract::Request,
        tier: &Arc<Tier>,
    ) -> std::result::Result<Self, Infallible> {
        let (peer, port) = request.extensions_mut().remove().expect("the server names each request's peer");
        Ok(Self::new(Arc::clone(tier), peer, port, request))
    }
}

impl Request {
    pub fn new(tier: Arc<Tier>, peer: Peer, port: Port, request: axum::extract::Request) -> Self {
        let (head, body) = request.into_parts();
        let body = RequestBody::new(&head, body).into();
        let sender = Client::address(address(&tier, &peer, &head));
        Self { tier, head, peer, port, sender, rooms: Vec::new(), body }
    }

    fn headers(&self, name: &str) -> impl Iterator<Item = &str> {
        self.head.headers.get_all(name).into_iter().filter_map(|value| str::from_utf8(value.as_bytes()).ok())
    }

    pub fn header(&self, name: &str) -> &str {
        self.headers(name).next().unwrap_or_default()
    }

    pub fn cookie(&self, name: &str) -> &str {
        access::header::cookie(self.headers("cookie"), name)
    }

    pub fn query(&self, name: &str) -> String {
        let pairs = form_urlencoded::parse(self.head.uri.query().unwrap_or_default().as_bytes());
        pairs.filter(|(key, _)| key == name).last().map(|(_, value)| value.into_owned()).unwrap_or_default()
    }

    /// The client's address, for limits.
    pub fn client(&self) -> String {
        address(&self.tier, &self.peer, &self.head)
    }

    /// The client's exact address. [`Self::client`] has only the first half of one in IPv6.
    pub fn address(&self) -> IpAddr {
        Network::client(&self.tier.config.proxies, self.peer.address.ip(), &self.head.headers)
    }

    pub fn source(&self) -> Source {
        let is_unlisted_proxy = !self.is_through_proxy() && !self.header("x-forwarded-for").is_empty();
        Source { address: self.address(), is_unlisted_proxy }
    }

    /// A user or key as the actor of this request's entries in the audit log.
    pub fn audit_actor(&self, user: &User) -> Actor {
        Actor::of(user, self.address())
    }

    /// Names the user or key, so that a refusal of this request enters the audit log.
    pub fn identify(&self, user: &User) {
        if let Some(log) = self.head.extensions.get::<RefusalLog>() {
            log.identify(self.audit_actor(user));
        }
    }

    /// Records a refusal that the response does not carry, such as one within a socket.
    pub async fn note_refusal(&self, problem: &Problem) {
        if let Some(log) = self.head.extensions.get::<RefusalLog>() {
            log.note(&self.tier, problem).await;
        }
    }

    /// Whether it comes from a proxy whose headers are trusted.
    pub fn is_through_proxy(&self) -> bool {
        Network::any_has(&self.tier.config.proxies, self.peer.address.ip())
    }

    fn is_secure(&self) -> bool {
        self.port.is_secure(&self.tier, &self.peer)
    }

    /// The address of this port, as the browser knows it.
    pub fn own_origin(&self) -> Option<String> {
        let host = self.head.uri.authority().map_or(self.header("host"), Authority::as_str);
        let scheme = if self.peer.encrypted { "https" } else { "http" };
        // Any other name may be a stranger's that resolves to this machine.
        self.port
            .url(&self.tier)
            .map(ToString::to_string)
            .or_else(|| is_loopback(host).then(|| format!("{scheme}://{host}")))
    }

    /// The prefix keeps sibling hosts from setting the cookie.
    fn secret_name(&self, name: &str) -> String {
        format!("{}{name}", if self.is_secure() { "__Host-" } else { "" })
    }

    /// The value of a cookie from [`Self::set_secret`].
    pub fn secret(&self, name: &str) -> &str {
        self.cookie(&self.secret_name(name))
    }

    /// The header that sets a cookie which scripts cannot read.
    pub fn set_secret(&self, name: &str, value: &str, life_s: i64) -> (&'static str, String) {
        let (name, secure) = (self.secret_name(name), if self.is_secure() { "; Secure" } else { "" });
        ("set-cookie", format!("{name}={value}; Path=/; HttpOnly; SameSite=Lax; Max-Age={life_s}{secure}"))
    }

    /// Refuses a request that another site's page has made.
    pub fn check_origin(&self) -> Result {
        if self.own_origin().as_deref() == Some(self.header("origin")) {
            return Ok(());
        }
        Err(Problem::forbidden(
            "the request comes from another address than that of the pages: check --web-url",
        ))
    }

    pub(super) fn body(&mut self) -> &mut RequestBody {
        self.body.get_mut()
    }

    /// Takes the body's room under the cap ahead of [`Self::input`].
    pub fn reserve(&mut self, bytes_max: usize) -> Result {
        self.body.get_mut().reserve(&self.tier.bodies, &self.sender, bytes_max)
    }

    /// Reads the body as it came.
    pub async fn bytes(&mut self, bytes_max: usize) -> Result<Vec<u8>> {
        let whole =
            self.body.get_mut().read(&self.tier.bodies, &self.sender, Framing::Http, bytes_max).await?;
        self.rooms.extend(whole.room);
        Ok(whole.bytes)
    }

    /// Reads the body as JSON.
    pub async fn input(&mut self, bytes_max: usize) -> Result<Input> {
        self.input_as(bytes_max, Ok).await
    }

    /// Reads the body as a request of a page.
    pub async fn read<T: DeserializeOwned + Send + 'static>(&mut self, bytes_max: usize) -> Result<T> {
        self.input_as(bytes_max, Input::read).await
    }

    /// Reads the body as JSON and converts it. A large one is parsed on another thread than those that serve requests.
    pub async fn input_as<T: Send + 'static>(
        &mut self,
        bytes_max: usize,
        convert: impl FnOnce(Input) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let (tier, sender) = (Arc::clone(&self.tier), self.sender.clone());
        let BufferedBody { bytes, room } =
            self.body.get_mut().read(&tier.bodies, &sender, Framing::Http, bytes_max).await?;
        let is_small = bytes.len() <= SMALL_BYTES_MAX;
        let parse = move || {
            let (input, tree_bytes) = Input::weighed(&bytes, sender.values_max())?;
            drop(bytes);
            let tree_room = tier.bodies.take(&sender, tree_bytes)?;
            Result::Ok((convert(input)?, room.into_iter().chain([tree_room]).collect()))
        };
        let (input, rooms) = if is_small { parse() } else { parse_off_thread(&self.sender, parse).await? }?;
        self.rooms = rooms;
        Ok(input)
    }
}

/// Runs a parser on another thread than those that serve requests, within the shares of a body's sender.
pub async fn parse_off_thread<T: Send + 'static>(
    sender: &Client,
    parse: impl FnOnce() -> T + Send + 'static,
) -> Result<T> {
    parse_off_thread_for(&sender.account, &sender.key, parse).await
}

/// The same within the share of an account, and of one of its users or apps.
pub async fn parse_off_thread_for<T: Send + 'static>(
    account: &str,
    client: &str,
    parse: impl FnOnce() -> T + Send + 'static,
) -> Result<T> {
    let permit = PARSERS.take(account, client, 1).await;
    let parsed = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        parse()
    });
    parsed.await.map_err(Problem::unavailable)
}

fn address(tier: &Tier, peer: &Peer, head: &Parts) -> String {
    Network::caller(&tier.config.proxies, peer.address.ip(), &head.headers).to_string()
}

fn is_loopback(host: &str) -> bool {
    let Ok(authority) = host.parse::<Authority>() else { return false };
    authority.host() == "localhost"
        || authority.host().trim_matches(['[', ']']).parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}
