//! A scripted HTTP server. It parses the raw bytes, so it sees exactly what was sent.

use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

/// As a status: the connection is closed without a response.
pub const LOST: u16 = 0;

/// A status and a body. A 429 asks for 7 seconds.
pub type Response = (u16, String);

pub fn ok(body: Value) -> Response {
    (200, body.to_string())
}

#[derive(Debug, Clone, Default)]
pub struct ReceivedRequest {
    pub method: String,
    pub path: String,
    pub query: BTreeMap<String, String>,
    /// By names in lower case.
    pub headers: BTreeMap<String, String>,
    pub body: String,
}

impl ReceivedRequest {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap()
    }

    pub fn is_for_token(&self) -> bool {
        self.path.contains("/oauth")
    }
}

pub struct Server {
    pub address: String,
    seen: Arc<Mutex<Vec<ReceivedRequest>>>,
}

impl Server {
    /// Starts a server that gives every client a token.
    pub async fn granting(mut script: impl FnMut(&ReceivedRequest) -> Response + Send + 'static) -> Self {
        let grant = || ok(json!({ "access_token": "granted-token" }));
        Self::start(move |seen| if seen.is_for_token() { grant() } else { script(seen) }).await
    }

    /// Starts a server that returns these responses in order, and also serves tokens and Zendesk's current user.
    pub async fn responding(responses: impl Into<Vec<Response>>) -> Self {
        let mut responses = responses.into().into_iter();
        Self::granting(move |seen| match seen.path.as_str() {
            "/api/v2/users/me" => ok(json!({ "user": { "id": 7 } })),
            _ => responses.next().unwrap_or((418, "a request too many".to_owned())),
        })
        .await
    }

    pub async fn start(script: impl FnMut(&ReceivedRequest) -> Response + Send + 'static) -> Self {
        Self::with_headers(None, script).await
    }

    /// Starts a server whose responses all have these headers instead of the default `Retry-After`.
    pub async fn with_headers(
        headers: Option<&'static str>,
        mut script: impl FnMut(&ReceivedRequest) -> Response + Send + 'static,
    ) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let server =
            Self { address: format!("http://{}", listener.local_addr().unwrap()), seen: Arc::default() };
        let log = Arc::clone(&server.seen);
        tokio::spawn(async move {
            loop {
                let mut stream = BufReader::new(listener.accept().await.unwrap().0);
                let seen = read(&mut stream).await;
                let (status, body) = script(&seen);
                log.lock().unwrap().push(seen);
                if status != LOST {
                    let pause = if status == 429 { "Retry-After: 7\r\n" } else { "" };
                    let headers = headers.map_or(pause.to_owned(), |lines| format!("{lines}\r\n"));
                    let head = format!(
                        "HTTP/1.1 {status} X\r\nLocation: /moved\r\n{headers}Content-Length: {}",
                        body.len()
                    );
                    // The client hangs up on a response that is too long.
                    stream.write_all(format!("{head}\r\n\r\n{body}").as_bytes()).await.ok();
                }
            }
        });
        server
    }

    /// Takes the requests so far, except for those for tokens.
    pub fn take(&self) -> Vec<ReceivedRequest> {
        self.seen.lock().unwrap().extract_if(.., |seen| !seen.is_for_token()).collect()
    }

    pub fn tokens_asked(&self) -> usize {
        self.seen.lock().unwrap().iter().filter(|seen| seen.is_for_token()).count()
    }
}

async fn read(stream: &mut BufReader<TcpStream>) -> ReceivedRequest {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        assert!(stream.read_line(&mut head).await.unwrap() > 0);
    }
    let mut lines = head.lines();
    let [method, target, _] = lines.next().unwrap().split(' ').collect::<Vec<_>>()[..] else {
        panic!("{head}")
    };
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let pairs = lines.filter_map(|line| line.split_once(": "));
    let headers: BTreeMap<_, _> =
        pairs.map(|(name, value)| (name.to_lowercase(), value.to_owned())).collect();
    let mut body = vec![0; headers.get("content-length").map_or(0, |length| length.parse().unwrap())];
    stream.read_exact(&mut body).await.unwrap();
    ReceivedRequest {
        method: method.to_owned(),
        path: path.to_owned(),
        query: form_urlencoded::parse(query.as_bytes()).into_owned().collect(),
        headers,
        body: String::from_utf8(body).unwrap(),
    }
}
