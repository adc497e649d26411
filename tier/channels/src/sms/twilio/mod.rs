//! Twilio's Programmable Messaging, and providers that copy its contract.

mod checks;
mod errors;
mod read;
mod signature;

pub use errors::ERRORS;
pub use read::read;
pub use signature::signed_text;

use super::{Gateway, settings};
use crate::connector::line;
use crate::incoming::update::Update;
use crate::incoming::webhook::parameter;
use crate::send_response::{self, SendResponse};
use crate::{Connector, Hook, Outgoing, Provider, Setup, Transport, VerifiedWebhook, Webhook};
use access::http::Client;
use async_trait::async_trait;
use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::header::CONTENT_TYPE;
use hyper::{HeaderMap, Request, StatusCode};
use outside::form::{self, Control, Field, Values};
use outside::{Checklist, Download, Fault, http};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

const RESPONSE_BYTES_MAX: usize = 256 << 10;
/// Without these options Twilio does not repeat a webhook after our failure.
const RETRIES: &str = "#rc=5&rp=5xx,ct,rt";
/// The parameter of a status callback that has our id.
const OWN_ID: &str = "message";

const FORM: &[Field] = &[
    settings::NUMBER_FIELD,
    Field::new("account_sid", "twilio.account_sid", Control::Text).required(),
    Field::new("token", "twilio.token", Control::Secret).hint("twilio.token_hint").required(),
    Field::new("service_sid", "twilio.service_sid", Control::Text).hint("twilio.service_sid_hint"),
    settings::COUNTRIES_FIELD,
    Field::new("shared_key", "twilio.shared_key", Control::Secret).hint("twilio.shared_key_hint").advanced(),
    settings::LANGUAGES_FIELD,
    settings::PROVIDER_ANSWERS_FIELD,
    settings::MMS_FIELD,
    line::RATE_FIELD,
    outside::rate_limits::CONNECTIONS_FIELD,
    line::SILENCE_FIELD,
    line::SERVER_FIELD,
    line::VERSION_FIELD,
];

/// The connector for a Twilio number.
pub static CONNECTOR: Connector = Connector {
    name: "twilio",
    form: FORM,
    transport: Transport::Provider(open),
    hook: Some(Hook {
        shared: None,
        // The numbers of a Messaging Service share one URL.
        recipient: |body| read(body).ok()?.pop().map(|update| update.line),
        fragment: RETRIES,
        signature_header: Some(signature::HEADER),
        reply_type: "text/xml",
        reply: "<Response></Response>",
    }),
    presets: || settings::joined(&settings::Settings::default(), &Account::default()),
    check,
    ..super::CONNECTOR
};

#[derive(Serialize, Deserialize)]
#[serde(default)]
struct Account {
    account_sid: String,
    service_sid: String,
    server: String,
    version: String,
}

impl Default for Account {
    fn default() -> Self {
        let (server, version) = ("https://api.twilio.com".to_owned(), "2010-04-01".to_owned());
        Self { account_sid: String::new(), service_sid: String::new(), server, version }
    }
}

fn check(values: &Values) -> store::Result<Values> {
    let values = form::filled(FORM, values);
    let (common, given): (_, Account) = (settings::Settings::checked(&values)?, form::read(&values)?);
    let service_sid = match given.service_sid.trim() {
        "" => String::new(),
        sid => form::identifier("service SID", sid, "MG0123456789…")?,
    };
    let account = Account {
        account_sid: form::identifier("account SID", &given.account_sid, "AC0123456789…")?,
        service_sid,
        server: form::server(&given.server)?,
        version: form::identifier("version", &given.version, "2010-04-01")?,
    };
    Ok(settings::joined(&common, &account))
}

struct Twilio {
    account: Account,
    token: String,
    shared_key: Option<String>,
    hook_address: String,
    client: Arc<Client>,
}

fn open(mut setup: Setup) -> store::Result<Box<dyn Provider>> {
    let twilio = Twilio {
        account: form::read(&setup.settings)?,
        token: setup.credentials.remove("token").unwrap_or_default(),
        shared_key: setup.credentials.remove("shared_key"),
        hook_address: setup.hook_address,
        client: setup.http,
    };
    super::open(&setup.settings, twilio)
}

/// The message's id in the response to a send.
fn message_id(status: StatusCode, body: &[u8]) -> Result<String, Fault> {
    #[derive(Default, Deserialize)]
    struct Created {
        sid: String,
    }
    errors::check_response(status, body)?;
    let Created { sid } = serde_json::from_slice(body).unwrap_or_default();
    send_response::require_id(sid)
}

/// Reads the response to a send.
#[must_use]
pub fn read_send_response(status: StatusCode, body: &[u8]) -> SendResponse {
    message_id(status, body).into()
}

impl Twilio {
    fn authorization(&self) -> Result<HeaderMap, Fault> {
        http::authorization(
            "Basic",
            &BASE64_STANDARD.encode(format!("{}:{}", self.account.account_sid, self.token)),
        )
    }

    /// The URL of the account, or of a resource below it.
    fn address(&self, resource: &str) -> String {
        let Account { server, version, account_sid, .. } = &self.account;
        format!("{server}/{version}/Accounts/{account_sid}{resource}.json")
    }
}

#[async_trait]
impl Gateway for Twilio {
    fn verify(&self, webhook: &Webhook<'_>) -> Result<(), Fault> {
        signature::verify(self, webhook)
    }

    fn read(&self, arrival: &VerifiedWebhook) -> Result<Vec<Update>, Fault> {
        let tagged = |update| Update { callback_data: parameter(&arrival.query, OWN_ID), ..update };
        Ok(read(&arrival.body)?.into_iter().map(tagged).collect())
    }

    /// The credentials go to the API's own server alone.
    async fn fetch(&self, address: &str) -> Result<Download, Fault> {
        let is_own = address.starts_with(&format!("{}/", self.account.server));
        let headers = if is_own { self.authorization()? } else { HeaderMap::new() };
        let response = self.client.download(http::target(address)?, headers).await?;
        http::announced_file(response, is_own).await
    }

    async fn send(&self, from: &str, message: &Outgoing) -> Result<String, Fault> {
        let callback = format!(
            "{}?{}{RETRIES}",
            self.hook_address,
            http::encoded([(OWN_ID, message.envelope.id.as_str())])
        );
        let mut fields = vec![("To", message.recipient()), ("From", from), ("StatusCallback", &callback)];
        fields.extend([("MessagingServiceSid", self.account.service_sid.as_str()), ("Body", &message.text)]);
        fields.extend(message.files.iter().map(|file| ("MediaUrl", file.link.as_str())));
        fields.retain(|(_, value)| !value.is_empty());
        let request = Request::post(http::target(&self.address("/Messages"))?)
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        let mut request = request.body(http::encoded(fields)).expect("a fixed header");
        request.headers_mut().extend(self.authorization()?);
        http::parse_response(self.client.send(request).await?, RESPONSE_BYTES_MAX, message_id).await
    }

    async fn check(&self, number: &str, checklist: &mut Checklist) -> Result<(), Fault> {
        checks::run(self, number, checklist).await
    }
}
