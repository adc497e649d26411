//! Calls on one kept connection.

use crate::PATIENCE;
use anyhow::{Context, Result, ensure};
use axum::body::{Body, to_bytes};
use hyper::client::conn::http1::{SendRequest, handshake};
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::time::timeout;

#[derive(Clone)]
pub enum Credential {
    None,
    Cookie(String),
    Bearer(String),
}

pub struct Http {
    sender: SendRequest<Body>,
    host: String,
    credential: Credential,
}

async fn dial(host: &str) -> Result<SendRequest<Body>> {
    let stream = tokio::net::TcpStream::connect(host).await?;
    stream.set_nodelay(true)?;
    let (sender, connection) = handshake(hyper_util::rt::TokioIo::new(stream)).await?;
    tokio::spawn(connection);
    Ok(sender)
}

impl Http {
    pub async fn open(host: &str, credential: Credential) -> Result<Self> {
        Ok(Self { sender: dial(host).await?, host: host.to_owned(), credential })
    }

    pub async fn post(&mut self, path: &str, input: Value) -> Result<Value> {
        self.call(path, input).await
    }

    pub async fn call<T: DeserializeOwned>(&mut self, path: &str, input: Value) -> Result<T> {
        let answer = timeout(PATIENCE, self.send(path, input.to_string().into())).await;
        answer.with_context(|| format!("{path} gave no answer"))?
    }

    /// Sends any body, without a time limit.
    pub async fn send<T: DeserializeOwned>(&mut self, path: &str, body: Body) -> Result<T> {
        let origin = format!("http://{}", self.host);
        let request = hyper::Request::post(path).header("host", &self.host).header("origin", origin);
        let request = match &self.credential {
            Credential::None => request,
            Credential::Cookie(cookie) => request.header("cookie", cookie),
            Credential::Bearer(token) => request.header("authorization", format!("Bearer {token}")),
        };
        // The server closes idle connections.
        if self.sender.ready().await.is_err() {
            self.sender = dial(&self.host).await?;
        }
        let (head, body) = self.sender.send_request(request.body(body)?).await?.into_parts();
        let answer = to_bytes(Body::new(body), 16 << 20).await?;
        ensure!(head.status.is_success(), "{path}: {}", String::from_utf8_lossy(&answer));
        Ok(serde_json::from_slice(&answer)?)
    }
}
