//! The tier's client of the cluster's public API.

pub(crate) mod desk;
pub(crate) mod directory;
pub(crate) mod json;
pub(crate) mod schedules;
mod tokens;

pub(crate) use tokens::Actor;

pub(crate) use messages::accounts::cluster_config::domain_of;

use crate::{Config, Problem, Result};
use client::{Client, Credentials, Link, Times, Token};
use messages::Clock;
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor, MethodDescriptor};
use proto::v1::SubmitRequest;
use serde_json::Value;
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use tokens::Tokens;

/// All attempts of one request.
pub(crate) const CALL_MAX: Duration = Duration::from_secs(5);

static API: LazyLock<DescriptorPool> =
    LazyLock::new(|| DescriptorPool::decode(proto::DESCRIPTORS).expect("compiled descriptors"));

/// A message of the cluster's API, by a name such as `QueueSettings`.
pub(crate) fn message(name: &str) -> MessageDescriptor {
    API.get_message_by_name(&format!("centralita.v1.{name}")).expect("the API has this message")
}

/// Requests have no token, unless it comes from [`Self::acting`].
pub(crate) struct Cluster {
    pub(crate) client: Client<Link>,
    tokens: Option<Arc<Tokens>>,
}

/// A unary request of any method.
pub(crate) struct Rpc {
    method: MethodDescriptor,
    pub(crate) request: DynamicMessage,
}

impl Rpc {
    /// `name` is as `Admin/CreateQueue`.
    pub(crate) fn new(name: &str, request: &Value) -> Result<Self> {
        let (service, method) = name.split_once('/').unwrap_or_default();
        let method = json::method(&API, &format!("centralita.v1.{service}"), method)?;
        Ok(Self { request: json::read(method.input(), request)?, method })
    }

    /// Sets a text field, if the request has one of this name.
    pub(crate) fn set(&mut self, field: &str, text: &str) {
        let _ = self.request.try_set_field_by_name(field, prost_reflect::Value::String(text.to_owned()));
    }

    /// The request with a request id, unless it has one or needs none.
    fn with_id(&self, id: String) -> DynamicMessage {
        let mut request = self.request.clone();
        let mutation =
            request.get_field_by_name_mut("mutation").and_then(prost_reflect::Value::as_message_mut);
        if let Some(mutation) = mutation.filter(|mutation| !mutation.has_field_by_name("request_id")) {
            mutation.set_field_by_name("request_id", prost_reflect::Value::String(id));
        }

        request
    }
}

impl Cluster {
    pub(crate) fn new(config: &Config, clock: &Clock) -> Result<Self> {
        let times = Times { call: CALL_MAX, pause: Duration::from_millis(100), ..Times::default() };
        let credentials = Credentials { trust: config.trust.clone(), ..Credentials::default() };
        let tokens = |signer| Arc::new(Tokens::new(signer, &config.cluster_name, clock.clone()));
        Ok(Self {
            client: Client::secured(&config.cluster, times, credentials).map_err(Problem::invalid)?,
            tokens: config.signer.clone().map(tokens),
        })
    }

    /// The same connections with an actor's tokens.
    pub(crate) fn acting(&self, actor: Actor) -> Self {
        let token = self.tokens.clone().map(|tokens| Token::from_fn(move || tokens.of(&actor)));
        Self { client: self.client.acting(token.unwrap_or_default()), tokens: self.tokens.clone() }
    }

    /// Makes a request at the leader of the domain that `about` names.
    pub(crate) async fn send(&self, about: &str, call: &Rpc) -> Result<Value> {
        let attempt = |channel, mutation: Option<proto::v1::Mutation>| {
            json::unary(channel, call.method.clone(), call.with_id(mutation.unwrap_or_default().request_id))
        };
        Ok(json::write(&self.client.change(about, attempt).await?))
    }

    /// As [`Self::send`], from a method's name and JSON.
    pub(crate) async fn call(&self, about: &str, method: &str, request: Value) -> Result<Value> {
        self.send(about, &Rpc::new(method, &request)?).await
    }

    /// Like [`Self::call`], without the response. Frequent commands share a stream, if their method allows that.
    pub(crate) async fn command(&self, about: &str, method: &str, request: Value) -> Result {
        let field = match method {
            "Routing/Start" => "start",
            "Routing/Abandon" => "abandon",
            "Routing/Close" => "close",
            "Routing/Wake" => "wake",
            _ => return self.call(about, method, request).await.map(drop),
        };
        let kind = json::method(&API, "centralita.v1.Routing", "Submit")?.input();
        let request = json::read(kind, &serde_json::json!({ field: request }))?;
        let SubmitRequest { command, .. } = request.transcode_to().map_err(Problem::invalid)?;
        self.client.submit(command.expect("the request has its field")).await?;
        Ok(())
    }

    /// As [`Self::call`], for a method that answers with a new id.
    pub(crate) async fn create(&self, method: &str, request: Value) -> Result<String> {
        Ok(self.call("", method, request).await?["id"].as_str().unwrap_or_default().to_owned())
    }
}
