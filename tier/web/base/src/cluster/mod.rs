//! The tier's client of the cluster's public API.

pub mod accounts;
pub mod changes;
pub mod desk;
pub mod directory;
pub mod json;
pub mod schedules;
mod tokens;

pub use tokens::Actor;

pub use messages::accounts::cluster_config::domain_of;

use crate::{Config, Problem, Result};
use client::{Client, Credentials, Link, Times, Token};
use messages::Clock;
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor, MethodDescriptor};
use proto::v1::admin_client::AdminClient;
use proto::v1::{self, SubmitRequest};
use serde_json::Value;
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use tokens::Tokens;
use tonic::{Response, Status};

/// The supervisor's name under which a line returns a call to its queue.
pub const REQUEUER: &str = "phone line";

/// All attempts of one request.
pub const CALL_MAX: Duration = Duration::from_secs(5);

/// The methods of the service `Supervisor` that change a queue or an agent. Its others are about conversations or desks.
const SUPERVISOR_SETTINGS: [&str; 6] =
    ["PauseQueue", "SetHours", "SetPolicy", "SetPresence", "SetRing", "SetSkills"];

static API: LazyLock<DescriptorPool> =
    LazyLock::new(|| DescriptorPool::decode(proto::DESCRIPTORS).expect("compiled descriptors"));

/// A message of the cluster's API, by a name such as `QueueSettings`.
pub fn message(name: &str) -> MessageDescriptor {
    API.get_message_by_name(&format!("centralita.v1.{name}")).expect("the API has this message")
}

/// Requests have no token, unless it comes from [`Self::acting`].
pub struct Cluster {
    pub client: Client<Link>,
    tokens: Option<Arc<Tokens>>,
}

/// A unary request of any method.
pub struct Rpc {
    method: MethodDescriptor,
    pub request: DynamicMessage,
}

/// The cluster's response to a change of its configuration.
pub trait Changed {
    /// The sequence number of the change's last event.
    fn last_event(&self) -> u64;
}

impl Changed for v1::Receipt {
    fn last_event(&self) -> u64 {
        self.sequence
    }
}

impl Changed for v1::Created {
    fn last_event(&self) -> u64 {
        self.receipt.as_ref().map_or(0, Changed::last_event)
    }
}

impl Rpc {
    /// `name` is as `Admin/CreateQueue`.
    pub fn new(name: &str, request: &Value) -> Result<Self> {
        let (service, method) = name.split_once('/').unwrap_or_default();
        let method = json::method(&API, &format!("centralita.v1.{service}"), method)?;
        Ok(Self { request: json::read(method.input(), request)?, method })
    }

    /// Sets a text field, if the request has one of this name.
    pub fn set(&mut self, field: &str, text: &str) {
        let _ = self.request.try_set_field_by_name(field, prost_reflect::Value::String(text.to_owned()));
    }

    fn changes_configuration(&self) -> bool {
        match self.method.parent_service().name() {
            "Admin" => self.method.input().get_field_by_name("mutation").is_some(),
            "Supervisor" => SUPERVISOR_SETTINGS.contains(&self.method.name()),
            _ => false,
        }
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
    pub fn new(config: &Config, clock: &Clock) -> Result<Self> {
        let times = Times { call: CALL_MAX, pause: Duration::from_millis(100), ..Times::default() };
        let credentials = Credentials { trust: config.trust.clone(), ..Credentials::default() };
        let tokens = |signer| Arc::new(Tokens::new(signer, &config.cluster_name, clock.clone()));
        Ok(Self {
            client: Client::secured(&config.cluster, times, credentials).map_err(Problem::invalid)?,
            tokens: config.signer.clone().map(tokens),
        })
    }

    /// The same connections with an actor's tokens.
    pub fn acting(&self, actor: Actor) -> Self {
        let token = self.tokens.clone().map(|tokens| Token::from_fn(move || tokens.of(&actor)));
        Self { client: self.client.acting(token.unwrap_or_default()), tokens: self.tokens.clone() }
    }

    /// Changes the configuration of the domain that `about` names. The current request waits until that is visible.
    #[expect(clippy::disallowed_methods, reason = "it notes the change")]
    pub async fn configure<T: Changed, W>(
        &self,
        about: &str,
        change: impl Fn(Link, Option<v1::Mutation>) -> W,
    ) -> std::result::Result<T, Status>
    where
        W: Future<Output = std::result::Result<Response<T>, Status>>,
    {
        let response = self.client.change(about, change).await?;
        changes::note(domain_of(about), response.last_event());
        Ok(response)
    }

    /// The sequence number of a domain's last event.
    pub async fn last_event(&self, domain: &str) -> Result<u64> {
        let request = &v1::GetDomainRequest { domain: domain.to_owned() };
        let get = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
        Ok(self.client.call(domain, get).await?.sequence)
    }

    /// Makes a request at the leader of the domain that `about` names. It notes a change as [`Self::configure`] does.
    #[expect(clippy::disallowed_methods, reason = "it notes the change")]
    pub async fn send(&self, about: &str, call: &Rpc) -> Result<Value> {
        let attempt = |channel, mutation: Option<v1::Mutation>| {
            json::unary(channel, call.method.clone(), call.with_id(mutation.unwrap_or_default().request_id))
        };
        let response = json::write(&self.client.change(about, attempt).await?);
        // A new domain has its sequence number as a receipt has. A new account has no events.
        let receipt = response.get("receipt").unwrap_or(&response);
        if let Some(sequence) = receipt["sequence"].as_u64().filter(|_| call.changes_configuration()) {
            changes::note(domain_of(response["id"].as_str().unwrap_or(about)), sequence);
        }
        Ok(response)
    }

    /// As [`Self::send`], from a method's name and JSON.
    pub async fn call(&self, about: &str, method: &str, request: Value) -> Result<Value> {
        self.send(about, &Rpc::new(method, &request)?).await
    }

    /// Like [`Self::call`], without the response. Frequent commands share a stream, if their method allows that.
    pub async fn command(&self, about: &str, method: &str, request: Value) -> Result {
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
    pub async fn create(&self, method: &str, request: Value) -> Result<String> {
        Ok(self.call("", method, request).await?["id"].as_str().unwrap_or_default().to_owned())
    }
}
