//! An administrator's session at a web tier, whose rights and audit log apply.

use crate::failure::{Failure, Kind};
use access::http::Client;
use hyper::header::{CONTENT_TYPE, COOKIE, ORIGIN, SET_COOKIE};
use hyper::{HeaderMap, Request};
use importer::api_client;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::time::Duration;

const REQUEST_MAX: Duration = Duration::from_secs(60);
const ANSWER_BYTES_MAX: usize = 16 << 20;
/// Not a flag, which other users of the machine could read.
const PASSWORD: &str = "CENTRALITA_PASSWORD";

pub(super) struct Session {
    client: Client,
    origin: String,
    domain: String,
    cookie: String,
}

impl Session {
    pub(super) async fn sign_in(url: &str, email: &str, domain: &str) -> Result<Self, Failure> {
        let origin = api_client::origin(url)?;
        let password = std::env::var(PASSWORD)
            .map_err(|_| Failure::new(Kind::Config, format!("the password is missing: set {PASSWORD}")))?;
        let client = Client::for_operators(REQUEST_MAX);
        let mut session = Self { client, origin, domain: domain.to_owned(), cookie: String::new() };
        let (headers, _) =
            session.post("sign-in/password", &json!({ "email": email, "password": password })).await?;
        let cookie = headers.get(SET_COOKIE).and_then(|value| value.to_str().ok()?.split(';').next());
        cookie.unwrap_or_default().clone_into(&mut session.cookie);
        Ok(session)
    }

    pub(super) async fn sign_out(&self) {
        // A session that stays ends by its age.
        let _ = self.post("sign-in/out", &json!({})).await;
    }

    pub(super) async fn call<T: DeserializeOwned>(&self, name: &str, request: Value) -> Result<T, Failure> {
        let (_, answer) = self.post(&format!("api/{name}?domain={}", self.domain), &request).await?;
        let unreadable =
            |error| Failure::new(Kind::Other, format!("the answer of {name} cannot be read: {error}"));
        serde_json::from_value(answer)
            .map_err(|error| unreadable(error).remedy("use the installation's release"))
    }

    async fn post(&self, path: &str, body: &Value) -> Result<(HeaderMap, Value), Failure> {
        let request = Request::post(format!("{}/{path}", self.origin))
            .header(ORIGIN, &self.origin)
            .header(COOKIE, &self.cookie)
            .header(CONTENT_TYPE, "application/json")
            .body(body.to_string())
            .map_err(|_| Failure::new(Kind::Config, "--domain must look like dom_1"))?;
        let unreachable = |failure| Failure::new(Kind::Unreachable, format!("{}: {failure}", self.origin));
        let answer = self.client.send(request).await.map_err(unreachable)?;
        let (status, headers) = (answer.status, answer.headers.clone());
        let body: Value = serde_json::from_slice(&answer.body(ANSWER_BYTES_MAX).await.map_err(unreachable)?)
            .unwrap_or_default();
        if status.is_success() {
            return Ok((headers, body));
        }
        let cause = body["message"]
            .as_str()
            .map_or_else(|| format!("{} answered {status}", self.origin), str::to_owned);
        Err(Failure::new(Kind::Refused, cause))
    }
}
