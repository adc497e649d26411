//! JSON calls on one kept connection.

use anyhow::{Result, ensure};
use axum::body::{Body, to_bytes};
use hyper::client::conn::http1::{SendRequest, handshake};
use serde_json::Value;

pub struct Http {
    sender: SendRequest<String>,
    host: String,
    credential: (&'static str, String),
}

impl Http {
    pub async fn open(host: &str, credential: (&'static str, String)) -> Result<Self> {
        let stream = tokio::net::TcpStream::connect(host).await?;
        stream.set_nodelay(true)?;
        let (sender, connection) = handshake(hyper_util::rt::TokioIo::new(stream)).await?;
        tokio::spawn(connection);
        Ok(Self { sender, host: host.to_owned(), credential })
    }

    pub async fn post(&mut self, path: &str, input: Value) -> Result<Value> {
        let request = hyper::Request::post(path)
            .header("host", &self.host)
            .header("origin", format!("http://{}", self.host));
        let request = request.header(self.credential.0, &self.credential.1).body(input.to_string())?;
        self.sender.ready().await?;
        let (head, body) = self.sender.send_request(request).await?.into_parts();
        let answer = serde_json::from_slice(&to_bytes(Body::new(body), 16 << 20).await?)?;
        ensure!(head.status.is_success(), "{path}: {answer}");
        Ok(answer)
    }
}
