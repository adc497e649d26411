//! Sets up the account of the phone calls through the web tier, and reads their recordings.

use super::{LOOK_EVERY, WAIT_MAX};
use crate::loads::domains::Domain;
use access::tls::{self, Trust};
use anyhow::{Context, Result, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use http_body_util::BodyExt;
use hyper::header::{COOKIE, HOST, ORIGIN, SET_COOKIE};
use hyper::{HeaderMap, Request, Uri};
use hyper_util::rt::TokioIo;
use serde_json::{Value, json};
use std::net::SocketAddr;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// More than the trunk's callers per second. At the line's default rate, they would queue for their agents' phones.
const DIALLED_PER_SECOND: u32 = 20;

pub struct Administrator {
    address: String,
    trust: Trust,
    cookie: String,
    password: String,
}

impl Administrator {
    pub async fn set_up(link: &str, trust: &Trust) -> Result<Self> {
        let (url, secret) = link.split_once('#').context("the setup link has no secret")?;
        let address = url.parse::<Uri>()?.authority().context("the setup link has no host")?.to_string();
        let stranger =
            Self { address, trust: trust.clone(), cookie: String::new(), password: secret.to_owned() };
        let input = json!({
            "link": secret, "company": "Phone calls", "name": "Chaos kit", "email": "admin@calls.invalid", "password": secret
        });
        let (headers, _) = stranger.post("/sign-in/setup", &input).await?;
        let cookie = headers.get(SET_COOKIE).context("the setup gave no session")?.to_str()?;
        Ok(Self { cookie: cookie.split(';').next().unwrap_or_default().to_owned(), ..stranger })
    }

    /// Makes a recorded line with a queue, and no agent yet.
    pub async fn add_line(&self, trunk: SocketAddr) -> Result<Domain> {
        let id = id_of(&self.call("Admin/GetDomain", json!({})).await?)?;
        let queue = self.create("Queue", json!({ "name": "Calls" })).await?;
        let routing =
            json!({ "address": "Line", "channel": "CHANNEL_VOICE", "to_queue": { "queues": [queue] } });
        let touchpoint = self.create("Touchpoint", routing).await?;
        let notice = json!({ "name": "Notice", "content": BASE64_STANDARD.encode(announcement()) });
        self.call("prompts/save", notice).await?;
        let mut recording = self.call("recordings/settings", json!({})).await?["settings"].take();
        recording["records_all_incoming"] = true.into();
        recording["announcement"] = "Notice".into();
        self.call("recordings/save-settings", recording).await?;
        let settings = json!({
            "is_enabled": true, "carries_audio": true, "server": trunk, "user": "9000", "number": "+34910000000",
            "prefixes": ["2"], "calls_per_second": DIALLED_PER_SECOND
        });
        let line = json!({
            "touchpoint": touchpoint, "channel": "voice", "connector": "sip", "settings": settings,
            "credentials": { "password": "unchecked" }
        });
        self.call("entrances/save", line).await?;
        Ok(Domain { id, shard: 0, agent: String::new(), queue, touchpoint })
    }

    /// Makes an agent with a SIP phone, and gives the id.
    pub async fn add_agent(&self, queue: &str, number: usize) -> Result<String> {
        let name = format!("Agent {number}");
        let agent = self.create("Agent", json!({ "name": name, "queues": [queue] })).await?;
        let user = json!({ "name": name, "email": format!("agent{number}@calls.invalid"), "role": "agent", "agent": agent });
        let user =
            id_of(&self.call("users/save", json!({ "user": user, "password": self.password })).await?)?;
        self.call("phones/save", json!({ "user": user, "phone": format!("2{number:03}") })).await?;
        Ok(agent)
    }

    pub async fn live_conversations(&self) -> Result<Vec<String>> {
        let mut ids = Vec::new();
        let mut filter = json!({});
        loop {
            let page = self.call("live", json!({ "filter": filter })).await?["conversations"].take();
            for row in page["rows"].as_array().context("Live lists no conversations")? {
                ids.push(id_of(row)?);
            }
            if page["next"].is_null() {
                return Ok(ids);
            }
            filter = json!({ "after": page["next"] });
        }
    }

    /// The lengths of the recordings that are ready to play.
    pub async fn recordings(&self, conversations: &[String]) -> Result<Vec<Duration>> {
        let mut lengths = Vec::new();
        for conversation in conversations {
            let list = self.call("recordings", json!({ "conversation": conversation })).await?;
            let recording = &list["recordings"][0];
            let length_ms = recording["duration_ms"].as_u64().filter(|_| recording["url"].is_string());
            lengths.extend(length_ms.map(Duration::from_millis));
        }
        Ok(lengths)
    }

    async fn create(&self, kind: &str, settings: Value) -> Result<String> {
        id_of(&self.call(&format!("Admin/Create{kind}"), json!({ "settings": settings })).await?)
    }

    async fn call(&self, endpoint: &str, input: Value) -> Result<Value> {
        Ok(self.post(&format!("/api/{endpoint}"), &input).await?.1)
    }

    /// Repeats a request, because the installation may only just have started.
    async fn post(&self, path: &str, input: &Value) -> Result<(HeaderMap, Value)> {
        let started_at = Instant::now();
        loop {
            match timeout(WAIT_MAX, self.post_once(path, input)).await? {
                Err(_) if started_at.elapsed() < WAIT_MAX / 4 => sleep(LOOK_EVERY * 5).await,
                outcome => return outcome.with_context(|| path.to_owned()),
            }
        }
    }

    async fn post_once(&self, path: &str, input: &Value) -> Result<(HeaderMap, Value)> {
        let stream = tls::connect(&self.address, Some(&self.trust), tls::HTTP_1).await?;
        let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await?;
        tokio::spawn(connection);
        let request = Request::post(path)
            .header(HOST, &self.address)
            .header(ORIGIN, format!("https://{}", self.address))
            .header(COOKIE, &self.cookie)
            .body(input.to_string())?;
        let (head, body) = sender.send_request(request).await?.into_parts();
        let answer: Value = serde_json::from_slice(&body.collect().await?.to_bytes())?;
        ensure!(head.status.is_success(), "the answer is {}: {}", head.status, answer["message"]);
        Ok((head.headers, answer))
    }
}

fn id_of(answer: &Value) -> Result<String> {
    Ok(answer["id"].as_str().context("the answer has no id")?.to_owned())
}

/// A WAV file with half a second of a tone, since no call is recorded without an announcement.
fn announcement() -> Vec<u8> {
    audio::wav::write(&[0, 4_000, 0, -4_000].repeat(1_000))
}
