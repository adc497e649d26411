//! A browser's WebSocket. Pings tell whether it is there, since browsers put the timers of hidden tabs to sleep.

use super::websocket::{self, WebSocket};
use super::{Input, Request};
use crate::api::Nothing;
use crate::{Problem, Result};
use axum::response::Response;
use futures::future::BoxFuture;
use futures::{SinkExt, StreamExt};
use std::pin::Pin;
use std::sync::LazyLock;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::{Instant, Sleep, sleep_until, timeout};
use tokio_tungstenite::tungstenite::Message;

const PING: Duration = Duration::from_secs(3);
const BEAT: Duration = Duration::from_millis(100);
/// Pings in a row without an answer.
const UNANSWERED_MAX: u32 = 3;
const SEND_MAX: Duration = Duration::from_secs(10);
const MESSAGE_BYTES_MAX: usize = 16 << 10;
const MESSAGE_VALUES_MAX: usize = 64;
/// A browser's messages between two pings.
const MESSAGES_MAX: u32 = 500;

pub struct Socket {
    inner: WebSocket,
    /// It is kept, because a window waits for it anew after each of its other events.
    ping_timer: Pin<Box<Sleep>>,
    unanswered: u32,
    received: u32,
}

pub enum SocketEvent {
    Message(Input),
    Pong,
    /// It is time to call [`Socket::ping`].
    Silence,
}

/// Passes on a browser's typing indicators at most once a second, because each goes to all instances.
#[derive(Default)]
pub struct Throttle(Option<Instant>);

impl Throttle {
    pub fn lets_pass(&mut self) -> bool {
        let is_due = self.0.is_none_or(|last| last.elapsed() >= Duration::from_secs(1));
        if is_due {
            self.0 = Some(Instant::now());
        }
        is_due
    }
}

/// Pings fall on a common beat, so that they share wake-ups, and their heartbeats share writes to the cluster.
fn next_ping() -> Instant {
    static FIRST_BEAT: LazyLock<Instant> = LazyLock::new(Instant::now);
    let beats = FIRST_BEAT.elapsed().as_millis() / BEAT.as_millis();
    *FIRST_BEAT + Duration::from_millis((beats * BEAT.as_millis()) as u64) + PING
}

fn gone<E>(_: E) -> Problem {
    Problem::unavailable("the browser is gone")
}

/// Accepts a socket from the tier's own pages, while `places` has room.
pub async fn upgrade(
    mut request: Request,
    kind: &'static str,
    mut slots: Vec<access::limit::Slot>,
    places: &'static Semaphore,
    serve: impl FnOnce(Socket) -> BoxFuture<'static, ()> + Send + 'static,
) -> Result<Response> {
    request.check_origin()?;
    if request.tier.drain.has_started() {
        return Err(Problem::stopping());
    }
    let most = request.tier.config.limits.address_streams;
    slots.push(request.tier.limiter.hold(most, "sockets from this address", &request.client())?);
    let place = places.try_acquire().map_err(|_| Problem::too_many("connections", PING))?;
    let (response, socket) = websocket::accept(&mut request.head, MESSAGE_BYTES_MAX).await?;
    let tier = request.tier;
    tier.tasks.clone().spawn(async move {
        let Some(Some(inner)) = tier.stop.run_until_cancelled(socket).await else { return };
        tier.metrics.socket(kind, 1);
        let socket =
            Socket { inner, ping_timer: Box::pin(sleep_until(next_ping())), unanswered: 0, received: 0 };
        tier.drain.serve(serve(socket)).await;
        tier.metrics.socket(kind, -1);
        drop((place, slots));
    });
    Ok(response)
}

impl Socket {
    /// Safe to cancel.
    pub async fn receive(&mut self) -> Result<SocketEvent> {
        let message = tokio::select! {
            message = self.inner.next() => message,
            () = self.ping_timer.as_mut() => return Ok(SocketEvent::Silence),
        };
        (self.unanswered, self.received) = (0, self.received + 1);
        match message.filter(|_| self.received <= MESSAGES_MAX) {
            Some(Ok(Message::Text(text))) => {
                Ok(SocketEvent::Message(Input::weighed(text.as_bytes(), MESSAGE_VALUES_MAX)?.0))
            }
            Some(Ok(Message::Pong(_) | Message::Ping(_))) => Ok(SocketEvent::Pong),
            other => Err(gone(other)),
        }
    }

    /// Scripts cannot see pings, so an empty message goes along: it tells the page that the line is alive.
    pub async fn ping(&mut self) -> Result {
        self.ping_timer.as_mut().reset(next_ping());
        (self.unanswered, self.received) = (self.unanswered + 1, 0);
        if self.unanswered > UNANSWERED_MAX {
            return Err(gone(()));
        }
        self.inner.feed(Message::Ping(Default::default())).await.map_err(gone)?;
        self.send(Nothing {}).await
    }

    pub async fn send(&mut self, news: impl serde::Serialize) -> Result {
        let text = super::json(&news);
        drop(news);
        timeout(SEND_MAX, websocket::send_text(&mut self.inner, text)).await.map_err(gone)?.map_err(gone)
    }

    /// Closes the socket with an error that reconnecting cannot fix.
    pub async fn close(&mut self, outcome: Result) {
        if let Some(problem) = outcome.err().filter(|problem| !problem.is_transient()) {
            let _ = self.send(serde_json::json!({ "type": "refused", "problem": problem.refusal() })).await;
        }
    }
}
