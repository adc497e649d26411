//! A page's WebSocket.

use super::http::{ATTEMPT_MAX, Caller, Fault};
use super::responses::{Kind, News};
use access::tls::Connection;
use futures::{SinkExt, StreamExt};
use serde_json::Value;
use std::time::Duration;
use tokio::time::{Instant, timeout, timeout_at};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;

/// As in the pages.
const SILENCE_MAX: Duration = Duration::from_secs(10);
/// The default would take 128 KiB for each socket.
const READ_BUFFER_BYTES: usize = 4 << 10;

pub(super) struct Socket {
    stream: WebSocketStream<Connection>,
    heard_at: Instant,
}

fn broken(error: impl std::fmt::Display) -> Fault {
    Fault::unreached("a socket", error)
}

impl Socket {
    pub(super) async fn open(caller: &Caller, path: &str) -> Result<Self, Fault> {
        let address = caller.endpoint.origin.replacen("http", "ws", 1) + path;
        let mut request = address.into_client_request().map_err(broken)?;
        request.headers_mut().extend(caller.headers.clone());
        let config = WebSocketConfig::default().read_buffer_size(READ_BUFFER_BYTES);
        let open = async {
            let connection = caller.endpoint.connect().await?;
            tokio_tungstenite::client_async_with_config(request, connection, Some(config))
                .await
                .map_err(broken)
        };
        let (stream, _) = timeout(ATTEMPT_MAX, open).await.map_err(broken)??;
        Ok(Self { stream, heard_at: Instant::now() })
    }

    pub(super) async fn send(&mut self, order: Value) -> Result<(), Fault> {
        let sent = timeout(ATTEMPT_MAX, self.stream.send(Message::text(order.to_string()))).await;
        sent.map_err(broken)?.map_err(broken)
    }

    /// Safe to cancel.
    pub(super) async fn next(&mut self) -> Result<News, Fault> {
        loop {
            let frame = timeout_at(self.heard_at + SILENCE_MAX, self.stream.next()).await;
            let frame = frame.map_err(|_| broken("silence"))?.ok_or_else(|| broken("closed"))?;
            self.heard_at = Instant::now();
            let Message::Text(text) = frame.map_err(broken)? else { continue };
            let news: News =
                serde_json::from_str(&text).map_err(|_| Fault::Unreadable("a socket".to_owned()))?;
            return match news.kind {
                Kind::Refused => Err(broken(news.problem.unwrap_or_default().message)),
                _ => Ok(news),
            };
        }
    }
}
