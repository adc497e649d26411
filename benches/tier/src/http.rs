//! HTTP requests over one keep-alive connection.

use crate::PATIENCE;
use anyhow::{Context, Result, bail};
use axum::body::{Body, Bytes, to_bytes};
use hyper::Method;
use hyper::client::conn::http1::{SendRequest, handshake};
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::time::timeout;

const ANSWER_BYTES_MAX: usize = 16 << 20;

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
        Ok(serde_json::from_slice(&self.send_for_bytes(path, body).await?)?)
    }

    pub async fn send_for_bytes(&mut self, path: &str, body: Body) -> Result<Bytes> {
        Ok(to_bytes(self.request(Method::POST, path, body).await?, ANSWER_BYTES_MAX).await?)
    }

    /// The body of a successful answer, as it comes.
    pub async fn request(&mut self, method: Method, path: &str, body: Body) -> Result<Body> {
        let origin = format!("http://{}", self.host);
        let request = hyper::Request::builder().method(method).uri(path);
        let request = request.header("host", &self.host).header("origin", origin);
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
        if !head.status.is_success() {
            bail!("{path}: {}", String::from_utf8_lossy(&to_bytes(Body::new(body), ANSWER_BYTES_MAX).await?));
        }
        Ok(Body::new(body))
    }
}
