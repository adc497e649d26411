//! What a waiting caller needs from the cluster: the place in line, and a callback.

use super::caller::Caller;
use crate::shared::Shared;
use messages::voice::callback_guards;
use proto::v1::admin_client::AdminClient;
use proto::v1::expected_wait_request::Who;
use proto::v1::routing_client::RoutingClient;
use proto::v1::{ExpectedWaitRequest, GetDomainRequest};
use serde_json::json;
use std::time::Duration;
use web_base::Result;
use web_base::cluster::{Actor, Cluster};
use web_base::http::Rate;

/// The rate at which one instance asks a domain for places. Beyond it, an announcement leaves the place out.
const PLACES: Rate = Rate(3_000, "places in line");

#[derive(Default)]
pub(super) struct Place {
    /// It counts from 1. A call that is being offered has none.
    pub(super) position: Option<u64>,
    pub(super) expected_wait: Option<Duration>,
    pub(super) waited: Duration,
}

fn cluster(shared: &Shared, caller: &Caller) -> Cluster {
    let service = Actor::service(&shared.touchpoint().touchpoint_config.account);
    shared.tier.cluster.acting(Actor { domain: Some(caller.domain.clone()), ..service })
}

pub(super) async fn place(shared: &Shared, caller: &Caller) -> Result<Place> {
    shared.tier.limiter.take(PLACES, &format!("callers of {}", caller.domain))?;
    let request = &ExpectedWaitRequest { who: Some(Who::Conversation(caller.routing.clone())) };
    let ask = |node| async move { RoutingClient::new(node).expected_wait(request.clone()).await };
    let answer = cluster(shared, caller).client.call(&caller.routing, ask).await?;
    Ok(Place {
        position: answer.queues.iter().map(|queue| queue.position).filter(|position| *position > 0).min(),
        expected_wait: answer.wait_us.map(Duration::from_micros),
        waited: Duration::from_micros(answer.waited_us),
    })
}

/// Whether the caller's number may be called, and the workspace makes callbacks.
pub(super) async fn may_offer_callback(shared: &Shared, caller: &Caller) -> Result<bool> {
    let Some(number) = &caller.callback_number else { return Ok(false) };
    if callback_guards::permit(&shared.touchpoint().settings, number).is_none() {
        return Ok(false);
    }
    let request = &GetDomainRequest { domain: caller.domain.clone() };
    let ask = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
    let domain = cluster(shared, caller).client.call(&caller.domain, ask).await?;
    Ok(domain.settings.is_some_and(|settings| settings.callback.is_some()))
}

/// Turns the call into a callback, which keeps its place. Returns false if a guard refuses that.
pub(super) async fn book_callback(shared: &Shared, caller: &Caller) -> Result<bool> {
    let Some(number) = &caller.callback_number else { return Ok(false) };
    let touchpoint = shared.touchpoint();
    if !callback_guards::admit_from_queue(&shared.tier.store, &touchpoint.touchpoint_config, number).await? {
        return Ok(false);
    }
    let request = json!({ "conversation": caller.routing });
    cluster(shared, caller).call(&caller.routing, "Routing/RequestCallback", request).await?;
    Ok(true)
}
