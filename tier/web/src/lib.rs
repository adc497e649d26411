//! The web tier: pages and sockets for staff, the chat widget, and the API for a company's own app.
//!
//! Everything durable is elsewhere: messages are in the store (`messages`), and routing is in the cluster, which the tier
//! uses through its public API. So any instance can serve any request. Phone calls are the exception: a call lives in
//! the instance that holds its touchpoint's lease, and no other instance can take it over.

mod admission;
mod api;
mod apps;
mod background;
mod bots;
mod calls;
mod chat;
mod cluster;
mod config;
mod connections;
mod example;
mod flows;
mod health;
mod http;
pub mod imports;
mod knowledge;
mod live;
mod metrics;
mod people;
mod problem;
mod providers;
mod public_api;
mod reporting_api;
mod staff;

pub use access::Network;
pub use background::Diagnostics;
pub use channels::email::SystemMailer;
pub use cluster::schedules::read_schedule;
pub use config::{ClientAuth, Config, Extension, Limits, Origin};
pub use example::Example;
pub use http::Assets;
pub use problem::Problem;
pub use staff::auth::oidc::Oidc;
pub use workforce::what_if::Conversions;

use cluster::Cluster;
use futures::future::BoxFuture;
use messages::Store;
use messages::accounts::domains;
use messages::staff::sessions;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Time for requests under way at a stop.
const STOP_MAX: Duration = Duration::from_secs(3);

/// Time for a request to an address that an administrator gave.
const OUTGOING_MAX: Duration = Duration::from_secs(10);

/// Time for a request to a provider, which may carry files.
const PROVIDER_MAX: Duration = Duration::from_secs(30);

type Result<T = ()> = std::result::Result<T, Problem>;

/// The parts that all requests and tasks share.
struct Tier {
    config: Config,
    store: Store,
    cluster: Cluster,
    /// For the addresses that administrators give.
    outgoing: access::http::Client,
    /// The same with more time, for providers.
    to_providers: Arc<access::http::Client>,
    bots: bots::Bots,
    knowledge: knowledge::Knowledge,
    inboxes: staff::desk::inboxes::Inboxes,
    queue_statuses: chat::QueueStatuses,
    publishers: live::Publishers,
    exports: reporting_api::Exports,
    records: connections::Records,
    templates: providers::template_cache::TemplateCache,
    admission: admission::Admission,
    load: admission::load::Load,
    due: background::Due,
    /// Wakes this instance's planning workers. Those of other instances find the job as due work.
    planning_job_added: Notify,
    /// Makes this instance follow a new domain at once, because its creator waits for that.
    domain_added: Notify,
    limiter: http::RateLimiter,
    bodies: http::BodyBudget,
    metrics: metrics::Metrics,
    calls: calls::Metrics,
    media: media::Servers,
    prompts: calls::prompts::Prompts,
    recording_writes: calls::recording::WriteLimit,
    is_store_writable: AtomicBool,
    failing_domains: health::FailingDomains,
    outside_servers: health::OutsideServers,
    activity: background::Activity,
    #[cfg(debug_assertions)]
    tracker: background::settle::Tracker,
    service_levels: background::ServiceLevels,
    /// The staff's address.
    url: String,
    /// The customers' address, if they have their own.
    public_url: Option<String>,
    stop: CancellationToken,
    tasks: TaskTracker,
}

impl Tier {
    fn to_providers(&self) -> &Arc<access::http::Client> {
        &self.to_providers
    }

    /// The address at which customers and providers reach it.
    fn customers_url(&self) -> &str {
        self.public_url.as_ref().unwrap_or(&self.url)
    }

    /// Counts a request of a user or an app.
    fn admit(&self, account: &str, client: &str, calls: u32) -> Result {
        self.limiter.take(http::Rate::of_client(calls), client)?;
        self.limiter.take(http::Rate(self.config.limits.account_calls, "requests of this account"), account)
    }

    /// Runs a task until it ends or the tier stops.
    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let task: BoxFuture<'static, ()> = Box::pin(task);
        self.tasks.spawn(self.stop.clone().run_until_cancelled_owned(task));
    }
}

/// A running instance. Its futures are boxed, so that callers do not compile them again.
pub struct Web {
    tier: Arc<Tier>,
}

impl Web {
    /// Serves everything at `listener`, and customers alone at `public`. The cluster need not be reachable yet.
    pub fn start(
        config: Config,
        store: Store,
        listener: TcpListener,
        public: Option<TcpListener>,
    ) -> Result<Self> {
        let address_of = |listener: &TcpListener, url, flag| {
            let address = listener.local_addr().map_err(Problem::invalid)?;
            config.check(address, url, flag).map(|()| config.address(address, url))
        };
        let url = address_of(&listener, config.url.as_ref(), "--web-url")?;
        let public_url = match &public {
            Some(public) => Some(address_of(public, config.public_url.as_ref(), "--web-public-url")?),
            None if config.public_url.is_some() => {
                return Err(Problem::invalid("web_public_url needs web_public"));
            }
            None => None,
        };
        #[cfg(debug_assertions)]
        let config =
            Config { extension: config.extension.with_routes(background::settle::routes()), ..config };
        let client = |time_max, more_networks: &[Network]| {
            let networks = [&config.webhook_networks[..], more_networks].concat();
            access::http::Client::for_accounts(networks, config.webhook_proxy.as_ref(), time_max)
        };
        let tier = Arc::new(Tier {
            cluster: Cluster::new(&config, store.clock())?,
            outgoing: client(OUTGOING_MAX, &[]),
            to_providers: Arc::new(client(PROVIDER_MAX, &config.extension.provider_networks)),
            bots: bots::Bots::new(client(bots::TIME_MAX, &[])),
            knowledge: knowledge::Knowledge::default(),
            metrics: metrics::Metrics::new(),
            calls: calls::Metrics::new(),
            media: media::Servers::start(config.media.clone()),
            prompts: calls::prompts::Prompts::default(),
            recording_writes: calls::recording::WriteLimit::new(&store),
            is_store_writable: AtomicBool::new(true),
            failing_domains: health::FailingDomains::default(),
            outside_servers: health::OutsideServers::default(),
            activity: background::Activity::default(),
            #[cfg(debug_assertions)]
            tracker: background::settle::Tracker::default(),
            service_levels: background::ServiceLevels::default(),
            bodies: http::BodyBudget::new(config.limits.bodies_mib),
            url,
            public_url,
            config,
            store,
            inboxes: staff::desk::inboxes::Inboxes::default(),
            queue_statuses: chat::QueueStatuses::default(),
            publishers: live::Publishers::default(),
            exports: reporting_api::Exports::default(),
            records: connections::Records::default(),
            templates: providers::template_cache::TemplateCache::default(),
            admission: admission::Admission::default(),
            load: admission::load::Load::default(),
            due: background::Due::default(),
            planning_job_added: Notify::new(),
            domain_added: Notify::new(),
            limiter: http::RateLimiter::default(),
            stop: CancellationToken::new(),
            tasks: TaskTracker::new(),
        });
        background::start(&tier);
        tier.tasks.spawn(http::serve(Arc::clone(&tier), listener, http::Port::All));
        if let Some(public) = public {
            tier.tasks.spawn(http::serve(Arc::clone(&tier), public, http::Port::Public));
        }
        Ok(Self { tier })
    }

    /// The address of the pages.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.tier.url
    }

    /// The link that makes the first administrator, while there is none.
    #[must_use]
    pub fn setup_link(&self) -> BoxFuture<'_, Result<Option<String>>> {
        Box::pin(async {
            if !domains::accounts(&self.tier.store).await?.is_empty() {
                return Ok(None);
            }
            if self.tier.config.signer.is_some() {
                tracing::info!("no administrator yet: run `centralita store link --account ID`");
                return Ok(None);
            }
            Ok(Some(link(&self.tier.url, &sessions::link(&self.tier.store, "", 1).await?)))
        })
    }

    /// Closes sockets, gives leases up, and waits briefly for requests under way.
    pub async fn stop(self) {
        self.tier.stop.cancel();
        self.tier.tasks.close();
        let finish = async {
            self.tier.tasks.wait().await;
            messages::lists::index_queue::hand_over(&self.tier.store).await?;
            messages::touchpoints::health::save_successes(&self.tier.store).await?;
            knowledge::insights::save_all(Arc::clone(&self.tier)).await
        };
        let _ = tokio::time::timeout(STOP_MAX, finish).await;
    }
}

/// A sign-in link. The secret is in the fragment, which browsers keep out of requests and so out of logs.
#[must_use]
pub fn link(url: &str, secret: &str) -> String {
    format!("{url}/sign-in#{secret}")
}
