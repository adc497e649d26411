//! A page's WebSocket.

mod frames;

use super::http::{ATTEMPT_MAX, Caller, Endpoint, Fault, Response};
use super::responses::{Kind, News};
use frames::Frames;
use hyper::StatusCode;
use serde::Serialize;
use std::pin::Pin;
use std::time::Duration;
use tokio::time::{Instant, Sleep, sleep, timeout};
use tokio_tungstenite::tungstenite::handshake::client::generate_key;
use tokio_tungstenite::tungstenite::handshake::derive_accept_key;

/// As in the pages.
const SILENCE_MAX: Duration = Duration::from_secs(10);

pub(super) struct Socket {
    frames: Frames,
    heard_at: Instant,
    /// It is set again only when it rings, not for each frame.
    alarm: Pin<Box<Sleep>>,
}

fn broken(error: impl std::fmt::Display) -> Fault {
    Fault::unreached("a socket", error)
}

impl Socket {
    /// Tries one instance after another, since a load balancer would choose one that is ready.
    pub(super) async fn open(caller: &Caller, path: &str) -> Result<Self, Fault> {
        let mut untried = caller.endpoint_count();
        loop {
            let endpoint = caller.endpoint();
            let outcome = Self::open_at(caller, endpoint, path).await;
            untried -= 1;
            if outcome.is_ok() || untried == 0 {
                return outcome;
            }
            caller.leave(endpoint);
        }
    }

    async fn open_at(caller: &Caller, endpoint: &Endpoint, path: &str) -> Result<Self, Fault> {
        let key = generate_key();
        let upgrade = format!(
            "connection: Upgrade\r\nupgrade: websocket\r\nsec-websocket-version: 13\r\nsec-websocket-key: {key}"
        );
        let open = async {
            let mut wire = endpoint.connect().await?;
            caller.write_head(&mut wire.output, endpoint, "GET", path, &upgrade);
            let response = Response::read(&mut wire).await.map_err(broken)?;
            let is_accepted = response.status == StatusCode::SWITCHING_PROTOCOLS
                && response.socket_accept == Some(derive_accept_key(key.as_bytes()));
            if is_accepted { Ok(wire) } else { Err(broken(format_args!("not opened: {}", response.status))) }
        };
        let wire = timeout(ATTEMPT_MAX, open).await.map_err(broken)??;
        Ok(Self { frames: Frames::new(wire), heard_at: Instant::now(), alarm: Box::pin(sleep(SILENCE_MAX)) })
    }

    /// The order leaves when [`Socket::next`] has to wait, in one write with the others.
    pub(super) fn send(&mut self, order: &impl Serialize) {
        self.frames.push(order);
    }

    /// Safe to cancel.
    pub(super) async fn next(&mut self) -> Result<News, Fault> {
        loop {
            if let Some(news) = self.frames.take(read).map_err(broken)? {
                return news;
            }
            tokio::select! {
                biased;
                received = self.frames.wire.receive() => {
                    received.map_err(broken)?;
                    self.heard_at = Instant::now();
                }
                () = &mut self.alarm => {
                    if self.heard_at.elapsed() >= SILENCE_MAX {
                        return Err(broken("silence"));
                    }
                    self.alarm.as_mut().reset(self.heard_at + SILENCE_MAX);
                }
            }
        }
    }
}

fn read(message: &[u8]) -> Result<News, Fault> {
    let news: Option<News> = str::from_utf8(message).ok().and_then(|text| serde_json::from_str(text).ok());
    let news = news.ok_or_else(|| Fault::Unreadable("a socket".to_owned()))?;
    match news.kind {
        Kind::Refused => Err(broken(news.problem.unwrap_or_default().message)),
        _ => Ok(news),
    }
}
