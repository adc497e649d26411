//! Desks as the page runs them: they sign on, accept, watch their conversation, mark its messages as seen, and read the
//! inbox.

use crate::PATIENCE;
use crate::http::Http;
use crate::inbox::Reads;
use crate::site::Site;
use anyhow::{Context, Result};
use futures::{SinkExt, StreamExt, stream};
use serde_json::{Value, json};
use std::sync::Arc;
use tokio::net::TcpStream;
use tokio::sync::{Notify, mpsc};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout};
use tokio_tungstenite::tungstenite::{Message, client::IntoClientRequest, protocol::WebSocketConfig};
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream};

const SIGNING_ON_AT_ONCE: usize = 32;

/// A message that has reached a desk.
pub struct DeliveredMessage {
    pub message: Value,
    pub at: Instant,
}

struct Socket {
    stream: WebSocketStream<MaybeTlsStream<TcpStream>>,
    hints: Arc<Notify>,
}

impl Socket {
    async fn open(host: &str, cookie: &str) -> Result<Self> {
        let mut request = format!("ws://{host}/api/socket").into_client_request()?;
        request.headers_mut().insert("cookie", cookie.parse()?);
        request.headers_mut().insert("origin", format!("http://{host}").parse()?);
        let config = WebSocketConfig::default().read_buffer_size(4 << 10);
        let (stream, _) = tokio_tungstenite::connect_async_with_config(request, Some(config), true).await?;
        Ok(Self { stream, hints: Arc::default() })
    }

    async fn send(&mut self, message: Value) -> Result<()> {
        Ok(self.stream.send(Message::text(message.to_string())).await?)
    }

    async fn until(&mut self, wanted: fn(&Value) -> bool) -> Result<Value> {
        loop {
            let frame = self.stream.next().await.context("a desk was disconnected")??;
            let Message::Text(text) = frame else { continue };
            let news: Value = serde_json::from_str(&text)?;
            if news["type"] == "inbox" || news["type"] == "directory" {
                self.hints.notify_one();
            }
            if wanted(&news) {
                return Ok(news);
            }
        }
    }
}

struct Desk {
    socket: Socket,
    commands: Http,
    inbox: Http,
}

impl Desk {
    async fn sign_on(site: &Site, number: usize) -> Result<Self> {
        let mut socket = Socket::open(&site.processes.staff_host, &site.cookies[number]).await?;
        socket.send(json!({ "type": "desk", "window": "one" })).await?;
        let state = socket.until(|news| news["status"] == "here").await?;
        let mut commands = site.staff(number).await?;
        let presence = json!({ "epoch": state["epoch"], "intent": { "available": {} } });
        commands.post("/api/AgentDesk/SetPresence", presence).await?;
        Ok(Self { socket, commands, inbox: site.staff(number).await? })
    }

    async fn run(self, reads: Reads, screens: mpsc::Sender<DeliveredMessage>) -> Result<()> {
        let hints = Arc::clone(&self.socket.hints);
        tokio::try_join!(reads.follow(self.inbox, &hints), work(self.socket, self.commands, screens))?;
        Ok(())
    }
}

async fn work(mut socket: Socket, mut commands: Http, screens: mpsc::Sender<DeliveredMessage>) -> Result<()> {
    let state = socket.until(|news| news["offers"][0].is_object()).await?;
    let accept = json!({ "epoch": state["epoch"], "offer": state["offers"][0]["id"] });
    commands.post("/api/AgentDesk/Accept", accept).await?;
    let conversation = socket.until(|news| news["work"][0].is_object()).await?["work"][0]["id"].take();
    socket.send(json!({ "type": "watch", "conversation": conversation })).await?;
    loop {
        let news = socket.until(|news| news["messages"][0].is_object()).await?;
        let messages = news["messages"].as_array().context("no messages")?;
        for message in messages {
            screens.send(DeliveredMessage { message: message.clone(), at: Instant::now() }).await?;
        }
        let last = &messages[messages.len() - 1]["number"];
        socket.send(json!({ "type": "seen", "conversation": conversation, "number": last })).await?;
    }
}

/// The connected desks. They leave when this is dropped.
pub struct Desks {
    pub reads: Reads,
    running: JoinSet<Result<()>>,
    screens: mpsc::Sender<DeliveredMessage>,
    shown: mpsc::Receiver<DeliveredMessage>,
}

impl Desks {
    pub fn new() -> Self {
        let (screens, shown) = mpsc::channel(100_000);
        Self { reads: Reads::default(), running: JoinSet::new(), screens, shown }
    }

    pub fn count(&self) -> usize {
        self.running.len()
    }

    pub async fn grow_to(&mut self, site: &Site, count: usize) -> Result<()> {
        let mut signed_on = stream::iter(self.count()..count)
            .map(|number| timeout(PATIENCE, Desk::sign_on(site, number)))
            .buffer_unordered(SIGNING_ON_AT_ONCE);
        while let Some(desk) = signed_on.next().await {
            let desk = desk.context("a desk could not sign on")??;
            self.running.spawn(desk.run(self.reads.clone(), self.screens.clone()));
            self.check()?;
        }
        Ok(())
    }

    /// Fails if a desk has.
    pub fn check(&mut self) -> Result<()> {
        self.running.try_join_next().unwrap_or(Ok(Ok(())))?
    }

    pub async fn next_shown(&mut self) -> Result<DeliveredMessage> {
        self.check()?;
        timeout(PATIENCE, self.shown.recv()).await.ok().flatten().context("a message never reached its desk")
    }

    /// Waits until each desk has read a conversation up to its own joining.
    pub async fn await_work(&mut self) -> Result<()> {
        for _ in 0..self.count() {
            while self.next_shown().await?.message["event"] != "joined" {}
        }
        Ok(())
    }
}
