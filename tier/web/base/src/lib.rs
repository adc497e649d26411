//! The parts that all crates of the web tier share: the instance, HTTP, the cluster's client, callers and errors.

#![allow(missing_docs, reason = "only the other crates of the web tier use these items")]

pub mod admission;
pub mod api;
pub mod audit;
pub mod auth;
pub mod cluster;
pub mod config;
pub mod health;
pub mod http;
pub mod metrics;
pub mod oidc;
pub mod problem;
pub mod servers;
mod states;
pub mod tasks;

pub use auth::caller::Caller;
pub use config::{Config, Extension, Limits, Origin};
pub use problem::Problem;

use access::Network;
use bots::limits::TIME_LIMIT_S_MAX;
use cluster::Cluster;
use futures::future::BoxFuture;
use messages::Store;
use std::any::Any;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Time for a request to an address that an administrator gave.
const OUTGOING_MAX: Duration = Duration::from_secs(10);

/// Time for a request to a provider, which may carry files.
const PROVIDER_MAX: Duration = Duration::from_secs(30);

/// Time for a request to a bot or a model. Each one's own limit ends it sooner.
const BOT_MAX: Duration = Duration::from_secs(TIME_LIMIT_S_MAX as u64 + 1);

pub type Result<T = ()> = std::result::Result<T, Problem>;

/// The parts that all requests and tasks share.
pub struct Tier {
    pub config: Config,
    pub store: Store,
    pub cluster: Cluster,
    /// For the addresses that administrators give.
    pub outgoing: access::http::Client,
    /// The same with more time, for providers.
    to_providers: Arc<access::http::Client>,
    /// The same for bots, and for model and speech servers.
    pub to_bots: Arc<access::http::Client>,
    pub admission: admission::Admission,
    pub drain: admission::drain::Drain,
    pub load: admission::load::Load,
    pub due: tasks::due::Due,
    /// Wakes this instance's planning workers. Those of other instances find the job as due work.
    pub planning_job_added: Notify,
    /// Makes this instance follow a new domain at once, because its creator waits for that.
    pub domain_added: Notify,
    pub limiter: http::RateLimiter,
    pub bodies: http::BodyBudget,
    pub metrics: metrics::Metrics,
    pub media: media::Servers,
    pub is_store_writable: AtomicBool,
    failing_domains: health::FailingDomains,
    outside_servers: health::OutsideServers,
    pub activity: tasks::activity::Activity,
    #[cfg(debug_assertions)]
    pub tracker: tasks::tracker::Tracker,
    states: states::States,
    /// The staff's address.
    pub url: String,
    /// The customers' address, if they have their own.
    pub public_url: Option<String>,
    pub stop: CancellationToken,
    pub tasks: TaskTracker,
}

impl Tier {
    /// Creates an instance that watches its health and its load, and does nothing else yet.
    pub fn start(config: Config, store: Store, url: String, public_url: Option<String>) -> Result<Arc<Self>> {
        let client = |time_max, more_networks: &[Network]| {
            let networks = [&config.webhook_networks[..], more_networks].concat();
            access::http::Client::for_accounts(networks, config.webhook_proxy.as_ref(), time_max)
        };
        let stop = CancellationToken::new();
        let tier = Arc::new(Self {
            cluster: Cluster::new(&config, store.clock())?,
            outgoing: client(OUTGOING_MAX, &[]),
            to_providers: Arc::new(client(PROVIDER_MAX, &config.extension.provider_networks)),
            to_bots: Arc::new(client(BOT_MAX, &[])),
            metrics: metrics::Metrics::new(),
            media: media::Servers::start(config.media.clone()),
            is_store_writable: AtomicBool::new(true),
            failing_domains: health::FailingDomains::default(),
            outside_servers: health::OutsideServers::default(),
            activity: tasks::activity::Activity::default(),
            #[cfg(debug_assertions)]
            tracker: tasks::tracker::Tracker::default(),
            states: states::States::default(),
            bodies: http::BodyBudget::new(config.limits.bodies_mib),
            url,
            public_url,
            config,
            store,
            admission: admission::Admission::default(),
            load: admission::load::Load::default(),
            due: tasks::due::Due::default(),
            planning_job_added: Notify::new(),
            domain_added: Notify::new(),
            limiter: http::RateLimiter::default(),
            drain: admission::drain::Drain::new(&stop),
            stop,
            tasks: TaskTracker::new(),
        });
        tier.activity.export();
        tier.outside_servers.export();
        tier.spawn(health::watch(Arc::clone(&tier)));
        tier.spawn(admission::load::watch(Arc::clone(&tier)));
        Ok(tier)
    }

    /// What a feature keeps in this instance's memory. There is one value of each type, which is made at its first use.
    pub fn state<T: Any + Default + Send + Sync>(&self) -> &T {
        self.state_or(T::default)
    }

    /// As [`Self::state`], for a type without a default. `create` must not ask for another state.
    pub fn state_or<T: Any + Send + Sync>(&self, create: impl Fn() -> T) -> &T {
        self.states.get(create)
    }

    pub fn to_providers(&self) -> &Arc<access::http::Client> {
        &self.to_providers
    }

    /// The address at which customers and providers reach it.
    pub fn customers_url(&self) -> &str {
        self.public_url.as_ref().unwrap_or(&self.url)
    }

    /// Counts a request of a user or an app.
    pub fn admit(&self, account: &str, client: &str, calls: u32) -> Result {
        self.limiter.take(http::Rate::of_client(calls), client)?;
        self.limiter.take(http::Rate(self.config.limits.account_calls, "requests of this account"), account)
    }

    /// Runs a task until it ends or the tier stops.
    pub fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let task: BoxFuture<'static, ()> = Box::pin(task);
        self.tasks.spawn(self.stop.clone().run_until_cancelled_owned(task));
    }
}

/// A sign-in link. The secret is in the fragment, which browsers keep out of requests and so out of logs.
#[must_use]
pub fn link(url: &str, secret: &str) -> String {
    format!("{url}/sign-in#{secret}")
}
