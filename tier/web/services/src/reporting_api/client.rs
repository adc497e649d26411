//! Authenticates, rate-limits and audits the callers of the reporting API.

use access::limit::Slot;
use axum::response::Response;
use messages::Store;
use messages::accounts::audit::Actor;
use messages::accounts::domains::{self, Domain};
use messages::staff::users::User;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use reports::Rights;
use reports::api_keys::{self, Access, Key};
use serde::Serialize;
use std::sync::{Arc, LazyLock};
use web_base::audit;
use web_base::auth::networks;
use web_base::http::{self, Rate, Request};
use web_base::{Problem, Result, Tier};

/// The most requests per minute for one key.
pub(super) const REQUESTS_MAX: u32 = 600;
pub(super) const AT_ONCE_MAX: u32 = 8;

static REQUESTS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Requests to the reporting API with a valid key, by route.";
    meter.u64_counter("centralita.reporting.requests").with_description(about).build()
});

/// The authenticated caller of one request.
pub(super) struct Client {
    pub(super) tier: Arc<Tier>,
    pub(super) key: Key,
    pub(super) domain: Domain,
    actor: Actor,
    _slot: Slot,
}

impl Client {
    /// `route` names the request in the metric.
    pub(super) async fn of(request: &Request, route: &'static str) -> Result<Self> {
        let tier = Arc::clone(&request.tier);
        let secret = http::bearer(request.header("authorization"));
        let key = api_keys::with_secret(&tier.store, secret).await?.ok_or_else(|| {
            Problem::unauthenticated(
                "this key is missing, wrong or revoked: send 'Authorization: Bearer KEY', with a key from \
                 Administration, Reporting API",
            )
        })?;
        REQUESTS.add(1, &[KeyValue::new("route", route)]);
        let domain = domains::get(&tier.store, &key.domain).await?;
        let user = User {
            id: key.id.clone(),
            account: domain.account.clone(),
            email: key.id.clone(),
            ..User::default()
        };
        request.identify(&user);
        networks::check_key(&key.networks, request.address())?;
        tier.limiter.take(Rate(REQUESTS_MAX, "requests of this key"), &key.id)?;
        let slot = tier.limiter.hold(AT_ONCE_MAX, "requests of this key at once", &key.id)?;
        // A store that takes no writes can still be read.
        if let Err(error) = api_keys::note_use(&tier.store, &key).await {
            tracing::warn!(key = key.id, %error, "a reporting key's use was not stored");
        }
        Ok(Self { tier, key, domain, actor: request.audit_actor(&user), _slot: slot })
    }

    pub(super) fn store(&self) -> &Store {
        &self.tier.store
    }

    pub(super) fn rights(&self) -> Rights {
        let queues = Some(self.key.queues.0.clone()).filter(|queues| !queues.is_empty());
        Rights { queues, ..Rights::whole(&self.domain.id) }
    }

    pub(super) fn reads_customers(&self) -> bool {
        self.key.access == Access::Customers
    }

    /// Identifies the caller in the memory budget for HTTP bodies.
    pub(super) fn sender(&self) -> http::Client {
        http::Client::app(&self.domain.account, &self.key.id)
    }

    /// Sends a JSON response that may be large.
    pub(super) async fn reply(&self, response: impl Serialize + Send + 'static) -> Result<Response> {
        let written = tokio::task::spawn_blocking(move || http::reply(&response));
        let response = written.await.map_err(Problem::unavailable)?;
        http::stream_within_budget(response, &self.tier.bodies, &self.sender(), None).await
    }

    /// Runs an operation and records it in the audit log.
    pub(super) async fn audited<T>(
        &self,
        action: &str,
        subject: &str,
        operation: impl Future<Output = Result<T>>,
    ) -> Result<T> {
        audit::record(self.store(), &self.actor, action, &format!("{}, {subject}", self.domain.id), operation)
            .await
    }
}
