//! A fictional service with HTML, a reply window and delivery statuses. It is the model for a new connector, and exists
//! only in debug builds. `tier/tests/harness/messaging/test-provider.js` is its mock server.

mod receive;

use crate::incoming::Event;
use crate::{
    Capabilities, Channel, Connector, Outgoing, Provider, Setup, Transport, VerifiedWebhook, Webhook,
};
use access::http::Client;
use async_trait::async_trait;
use hyper::header::CONTENT_TYPE;
use hyper::{HeaderMap, Request, Uri};
use outside::form::{self, Control, Field, Values};
use outside::http::{self, Multipart};
use outside::{Cause, Checklist, Download, Fault};
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use store::DAY_MS;

const RECEIPT_BYTES_MAX: usize = 4 << 10;

pub(crate) static CONNECTOR: Connector = Connector {
    name: "test",
    channel: Channel::Email,
    capabilities: Capabilities {
        text_max: 2_000,
        files_max: 2,
        reply_window_ms: Some(DAY_MS),
        ..Capabilities::PLAIN
    },
    form: &[
        Field::new("server", "test.server", Control::Server).required(),
        Field::new("token", "test.token", Control::Secret).hint("test.token_hint").required(),
    ],
    transport: Transport::Provider(open),
    check,
    ..Connector::PLAIN
};

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Settings {
    server: String,
}

fn check(values: &Values) -> store::Result<Values> {
    let Settings { server } = form::read(values)?;
    Ok(form::write(&Settings { server: form::server(&server)? }))
}

struct Service {
    settings: Settings,
    token: String,
    client: Arc<Client>,
}

fn open(mut setup: Setup) -> store::Result<Box<dyn Provider>> {
    let token = setup.credentials.remove("token").unwrap_or_default();
    Ok(Box::new(Service { settings: form::read(&setup.settings)?, token, client: setup.http }))
}

/// The response to a send request.
#[derive(Deserialize)]
struct Receipt {
    id: String,
}

impl Service {
    fn address(&self, path: &str) -> Result<Uri, Fault> {
        http::target(&format!("{}/{path}", self.settings.server))
    }

    fn headers(&self) -> Result<HeaderMap, Fault> {
        http::authorization("Bearer", &self.token)
    }

    async fn get(&self, path: &str) -> Result<access::http::Answer, Fault> {
        http::successful(self.client.download(self.address(path)?, self.headers()?).await?).await
    }
}

#[async_trait]
impl Provider for Service {
    fn verify(&self, webhook: &Webhook<'_>) -> Result<(), Fault> {
        receive::verify(&self.token, webhook)
    }

    fn read(&self, arrival: &VerifiedWebhook) -> Result<Vec<Event>, Fault> {
        receive::events(&arrival.body)
    }

    async fn fetch(&self, reference: &str) -> Result<Download, Fault> {
        self.get(&format!("media/{reference}")).await.map(http::download)
    }

    async fn send(&self, message: Outgoing) -> Result<Vec<String>, Fault> {
        let mut body = Multipart::default();
        body.text("to", &message.envelope.to.join(", "));
        body.text("subject", &message.envelope.subject);
        body.text("text", &message.text);
        for file in message.files {
            body.file("file", &file.name, file.declared_type(), &file.bytes);
        }
        let request = Request::post(self.address("messages")?).header(CONTENT_TYPE, body.content_type());
        let mut request = request.body(body.finish()).expect("a boundary fits a header");
        request.headers_mut().extend(self.headers()?);

        let response = http::successful(self.client.send(request).await?).await?;
        let receipt = serde_json::from_slice(&response.body(RECEIPT_BYTES_MAX).await?);
        let Receipt { id } = receipt.map_err(|error| Cause::NoAnswer.with(error))?;
        Ok(vec![id])
    }

    async fn check(&self, checklist: &mut Checklist) -> Result<(), Fault> {
        checklist.verify("test.token", self.get("account").await)?;
        checklist.not_verified("test.webhook");
        Ok(())
    }
}
