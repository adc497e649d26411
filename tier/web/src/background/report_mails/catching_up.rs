//! Waits until the reports include everything that has happened so far.

use crate::cluster::Actor;
use crate::{Problem, Result, Tier};
use messages::accounts::domains::Domain;
use messages::accounts::follower_position::next_event;
use proto::v1::GetDomainRequest;
use proto::v1::admin_client::AdminClient;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// Enough for another instance to take over the events of one that has died.
const WAIT_MAX: Duration = Duration::from_secs(10);
const POLL: Duration = Duration::from_millis(100);

/// Returns when the aggregates include every event that the cluster has now. The follower's lag does not show this,
/// because it is also 0 while the cluster is unreachable.
pub(super) async fn wait(tier: &Tier, domain: &Domain) -> Result {
    let cluster = tier.cluster.acting(Actor::service(&domain.account));
    let request = &GetDomainRequest { domain: domain.id.clone() };
    let get = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
    let last_event = cluster.client.call(&domain.id, get).await?.sequence;
    let end = Instant::now() + WAIT_MAX;
    while next_event(&tier.store, &domain.id).await? <= last_event {
        if Instant::now() > end {
            return Err(Problem::unavailable("the store is behind the cluster's events"));
        }
        sleep(POLL).await;
    }
    Ok(reports::aggregates::catch_up(&tier.store, &domain.id).await?)
}
