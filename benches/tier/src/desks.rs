//! Desks as the page runs them: they sign on, accept, watch their conversation, and mark its messages as seen.

use crate::http::Http;
use crate::site::Site;
use anyhow::{Context, Result};
use futures::{SinkExt, StreamExt, TryStreamExt, stream};
use serde_json::{Value, json};
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::sync::mpsc::{Receiver, Sender};
use tokio::time::{Instant, timeout};
use tokio_tungstenite::tungstenite::{Message, client::IntoClientRequest, protocol::WebSocketConfig};
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream};

pub const PATIENCE: Duration = Duration::from_secs(60);

/// A message that has reached a desk, and its time.
pub type Shown = (Value, Instant);

struct Desk(WebSocketStream<MaybeTlsStream<TcpStream>>);

impl Desk {
    async fn send(&mut self, message: Value) -> Result<()> {
        Ok(self.0.send(Message::text(message.to_string())).await?)
    }

    async fn next(&mut self) -> Result<Value> {
        loop {
            if let Message::Text(text) = self.0.next().await.context("a desk was disconnected")?? {
                return Ok(serde_json::from_str(&text)?);
            }
        }
    }

    async fn until(&mut self, wanted: fn(&Value) -> bool) -> Result<Value> {
        loop {
            let news = self.next().await?;
            if wanted(&news) {
                return Ok(news);
            }
        }
    }

    async fn work(mut self, host: String, cookie: String, screens: Sender<Shown>) -> Result<()> {
        let state = self.until(|news| news["offers"][0].is_object()).await?;
        let accept = json!({ "epoch": state["epoch"], "offer": state["offers"][0]["id"] });
        Http::open(&host, ("cookie", cookie)).await?.post("/api/AgentDesk/Accept", accept).await?;
        let conversation = self.until(|news| news["work"][0].is_object()).await?["work"][0]["id"].take();
        self.send(json!({ "type": "watch", "conversation": conversation })).await?;
        loop {
            let news = self.until(|news| news["messages"][0].is_object()).await?;
            let messages = news["messages"].as_array().context("no messages")?;
            for message in messages {
                screens.send((message.clone(), Instant::now())).await?;
            }
            let last = &messages[messages.len() - 1]["number"];
            self.send(json!({ "type": "seen", "conversation": conversation, "number": last })).await?;
        }
    }
}

pub async fn connect(site: &Site, desks: std::ops::Range<usize>, screens: &Sender<Shown>) -> Result<()> {
    let one = |number: usize| async move {
        let mut request = format!("ws://{}/api/socket", site.host).into_client_request()?;
        request.headers_mut().insert("cookie", site.cookies[number].parse()?);
        request.headers_mut().insert("origin", format!("http://{}", site.host).parse()?);
        let config = WebSocketConfig::default().read_buffer_size(4 << 10);
        let mut desk =
            Desk(tokio_tungstenite::connect_async_with_config(request, Some(config), true).await?.0);
        desk.send(json!({ "type": "desk", "window": "one" })).await?;
        let epoch = timeout(PATIENCE, desk.until(|news| news["status"] == "here")).await??["epoch"].take();
        tokio::spawn(desk.work(site.host.clone(), site.cookies[number].clone(), screens.clone()));
        site.staff(number)
            .await?
            .post("/api/AgentDesk/SetPresence", json!({ "epoch": epoch, "intent": { "available": {} } }))
            .await
            .map(drop)
    };
    stream::iter(desks).map(Ok).try_for_each_concurrent(32, one).await
}

/// Waits until so many desks have read their conversations up to their own joining.
pub async fn await_work(shown: &mut Receiver<Shown>, desks: usize) -> Result<()> {
    for _ in 0..desks {
        while timeout(PATIENCE, shown.recv()).await?.context("no desks")?.0["event"] != "joined" {}
    }
    Ok(())
}
