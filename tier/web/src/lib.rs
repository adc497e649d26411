//! The web tier: pages and sockets for staff, the chat widget, and the API for a company's own app.
//!
//! Everything durable is elsewhere: messages are in the store (`messages`), and routing is in the cluster, which the tier
//! uses through its public API. So any instance can serve any request. Phone calls are the exception: a call lives in
//! the instance that holds its touchpoint's lease.
//!
//! This crate starts an instance and routes its requests. The crates in the folders beside `src` do the work.

mod diagnostics;
mod routes;
mod server;

pub use access::Network;
pub use channels::email::SystemMailer;
pub use diagnostics::Diagnostics;
pub use web_base::cluster::schedules::read_schedule;
pub use web_base::http::Assets;
pub use web_base::oidc::{ClientAuth, Oidc};
pub use web_base::{Config, Extension, Limits, Origin, Problem, link};
pub use web_services::imports;
pub use workforce::what_if::Conversions;

use futures::future::BoxFuture;
use messages::Store;
use messages::accounts::domains;
use messages::staff::sessions;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use web_base::http::Port;
use web_base::{Result, Tier, health};
use web_services::{background, knowledge};

/// Time for requests under way at a stop.
const STOP_MAX: Duration = Duration::from_secs(3);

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
        let tier = Tier::start(config, store, url, public_url)?;
        web_calls::start(&tier);
        background::start(&tier);
        tier.tasks.spawn(server::serve(Arc::clone(&tier), listener, Port::All));
        if let Some(public) = public {
            tier.tasks.spawn(server::serve(Arc::clone(&tier), public, Port::Public));
        }
        Ok(Self { tier })
    }

    /// The parts that its requests share, for the example company.
    #[must_use]
    pub fn tier(&self) -> &Arc<Tier> {
        &self.tier
    }

    /// Gives the verdict of `GET /health`, and false once the instance stops.
    pub fn readiness(&self) -> impl Fn() -> bool + Send + Sync + use<> {
        health::readiness(&self.tier)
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

    /// Closes sockets, gives leases up, and waits briefly for requests under way. If there are other instances, the sockets
    /// first move there.
    pub async fn stop(self) {
        if self.tier.store.has_other_instances() {
            self.tier.drain.run().await;
        }
        self.tier.stop.cancel();
        self.tier.tasks.close();
        let finish = async {
            self.tier.tasks.wait().await;
            messages::lists::index_queue::hand_over(&self.tier.store).await?;
            messages::touchpoints::health::save_successes(&self.tier.store).await?;
            knowledge::insights::save_all(Arc::clone(&self.tier)).await?;
            self.tier.store.leave().await;
            Result::<()>::Ok(())
        };
        let _ = tokio::time::timeout(STOP_MAX, finish).await;
    }
}
