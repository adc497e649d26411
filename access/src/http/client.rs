//! The HTTP client for all outgoing requests. It connects only to addresses that it has checked, and follows redirects
//! only for downloads.

use super::redirect;
use super::route::{self, Failure, Proxy, Reach, Route};
use crate::Network;
use crate::tls::{self, Connection, Trust};
use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::body::Incoming;
use hyper::header::{HOST, HeaderValue, USER_AGENT};
use hyper::{HeaderMap, Request, StatusCode, Uri};
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::client::legacy::connect::proxy::Tunnel;
use hyper_util::client::proxy::matcher::{Intercept, Matcher};
use hyper_util::rt::TokioIo;
use std::error::Error;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::time::{Instant, timeout_at};
use tokio_util::task::AbortOnDropHandle;
use tower::ServiceExt;

/// Makes requests, each on a connection of its own.
pub struct Client {
    reach: Reach,
    proxies: Matcher,
    request_max: Duration,
}

/// The head of an answer. Dropping it closes the connection.
pub struct Answer {
    /// Its status.
    pub status: StatusCode,
    /// Its headers.
    pub headers: HeaderMap,
    body: Incoming,
    deadline: Instant,
    _connection: AbortOnDropHandle<hyper::Result<()>>,
}

const LATE: &str = "no answer in time";
const REDIRECTS_MAX: usize = 3;

impl Client {
    /// A client for addresses from an operator. It heeds `HTTPS_PROXY` and `NO_PROXY`.
    #[must_use]
    pub fn for_operators(request_max: Duration) -> Self {
        Self { reach: Reach::Any, proxies: Matcher::from_env(), request_max }
    }

    /// A client for addresses from an account's users: public ones by https, and those in the listed networks.
    #[must_use]
    pub fn for_accounts(listed: Vec<Network>, proxy: Option<&Proxy>, request_max: Duration) -> Self {
        let proxies = proxy.map_or_else(|| Matcher::builder().build(), Proxy::matcher);
        Self { reach: Reach::PublicAnd(listed), proxies, request_max }
    }

    /// Sends a request with an absolute address.
    ///
    /// # Errors
    /// When the server may not or cannot be reached. Any status is an answer.
    pub async fn send(&self, request: Request<impl Into<Bytes>>) -> Result<Answer, Failure> {
        let request = request.map(|body| Full::new(body.into()));
        let deadline = Instant::now() + self.request_max;
        let stream = timeout_at(deadline, self.connect(request.uri())).await;
        let stream = stream.map_err(|_| Failure::unreachable(LATE))??;
        let answer = timeout_at(deadline, Self::exchange(stream, request, deadline)).await;
        answer.map_err(|_| Failure::unanswered(LATE))?
    }

    /// Sends a GET, and follows a few redirects. Each address is checked, and the headers stay with the first origin.
    ///
    /// # Errors
    /// As [`Self::send`].
    pub async fn download(&self, mut uri: Uri, mut headers: HeaderMap) -> Result<Answer, Failure> {
        for _ in 0..=REDIRECTS_MAX {
            let mut request = Request::new(Bytes::new());
            *request.uri_mut() = uri.clone();
            *request.headers_mut() = headers.clone();
            let answer = self.send(request).await?;
            let Some(next) = redirect::target(&uri, answer.status, &answer.headers) else {
                return Ok(answer);
            };
            if !redirect::is_same_origin(&uri, &next) {
                headers.clear();
            }
            uri = next;
        }
        Err(Failure::unanswered("too many redirects"))
    }

    /// The addresses of a server of another protocol, by the same rules. No proxy carries those.
    ///
    /// # Errors
    /// When the name is unknown, or the server may not be reached.
    pub async fn resolve(&self, host: &str, port: u16, is_secure: bool) -> Result<Vec<SocketAddr>, Failure> {
        self.reach.resolve(host, port, is_secure).await
    }

    async fn exchange(
        stream: Connection,
        mut request: Request<Full<Bytes>>,
        deadline: Instant,
    ) -> Result<Answer, Failure> {
        let uri = request.uri().clone();
        let target =
            uri.query().map_or_else(|| uri.path().to_owned(), |query| format!("{}?{query}", uri.path()));
        *request.uri_mut() = target.parse().map_err(Failure::unreachable)?;
        let host = uri.authority().map_or("", |authority| authority.as_str());
        request.headers_mut().insert(HOST, host.parse().map_err(Failure::unreachable)?);
        request.headers_mut().entry(USER_AGENT).or_insert(HeaderValue::from_static("centralita"));

        let handshake = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await;
        let (mut sender, connection) = handshake.map_err(Failure::unreachable)?;
        let _connection = AbortOnDropHandle::new(tokio::spawn(connection));
        let (head, body) = sender.send_request(request).await.map_err(Failure::unanswered)?.into_parts();
        Ok(Answer { status: head.status, headers: head.headers, body, deadline, _connection })
    }

    async fn connect(&self, uri: &Uri) -> Result<Connection, Failure> {
        let stream = match self.reach.route(uri, &self.proxies).await? {
            Route::Direct(addresses) => {
                TcpStream::connect(&*addresses).await.map_err(Failure::unreachable)?
            }
            Route::Tunnel(proxy) => tunnel(&proxy, uri).await?,
        };
        stream.set_nodelay(true).map_err(Failure::unreachable)?;
        if !route::is_secure(uri) {
            return Connection::plain(stream).map_err(Failure::unreachable);
        }
        let address = format!("{}:{}", uri.host().unwrap_or_default(), route::port(uri));
        tls::encrypt(stream, &address, &Trust::System, None, tls::HTTP_1).await.map_err(Failure::unreachable)
    }
}

async fn tunnel(proxy: &Intercept, uri: &Uri) -> Result<TcpStream, Failure> {
    let mut tunnel = Tunnel::new(proxy.uri().clone(), HttpConnector::new());
    if let Some(credentials) = proxy.basic_auth() {
        tunnel = tunnel.with_auth(credentials.clone());
    }
    let stream = tunnel.oneshot(uri.clone()).await.map_err(|error| {
        let cause = std::iter::successors(Some(&error as &dyn Error), |error| (*error).source()).last();
        Failure::unreachable(format_args!("the proxy {}: {}", proxy.uri(), cause.unwrap_or(&error)))
    })?;
    Ok(stream.into_inner())
}

impl Answer {
    /// The body's next bytes, within the request's time; `None` at its end.
    ///
    /// # Errors
    /// When it is late or broken.
    pub async fn next(&mut self) -> Result<Option<Bytes>, Failure> {
        let frame =
            timeout_at(self.deadline, self.body.frame()).await.map_err(|_| Failure::unanswered(LATE))?;
        let frame = frame.transpose().map_err(Failure::unanswered)?;
        Ok(frame.map(|frame| frame.into_data().unwrap_or_default()))
    }

    /// Reads the whole body.
    ///
    /// # Errors
    /// When it is late, broken, or longer than the limit.
    pub async fn body(mut self, bytes_max: usize) -> Result<Bytes, Failure> {
        // Chunks are copied as they come: kept one by one, tiny ones would take many times their size.
        let mut bytes = Vec::new();
        while let Some(chunk) = self.next().await? {
            if bytes.len() + chunk.len() > bytes_max {
                return Err(Failure::unanswered("length limit exceeded"));
            }
            bytes.extend_from_slice(&chunk);
        }
        Ok(bytes.into())
    }
}
