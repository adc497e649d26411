//! The current statistics of queues, from the cluster.

use super::Requester;
use channels::Channel;
use flows::check::Kind;
use flows::facts::{Figures, QueueFigures};
use messages::accounts::{cluster_config, domains};
use proto::v1::admin_client::AdminClient;
use proto::v1::expected_wait_request::{OnArrival, Who};
use proto::v1::queue_hours::State;
use proto::v1::routing_client::RoutingClient;
use proto::v1::{ExpectedWaitRequest, GetDomainRequest};
use web_base::Result;
use web_base::cluster::{Actor, Cluster, directory};

/// Reads the statistics, with expected waits if a channel is given. Unknown queues are left out.
pub(super) async fn read(
    requester: &Requester<'_>,
    queues: &[String],
    agent: &str,
    channel: Option<Channel>,
) -> Result<Figures> {
    let store = &requester.tier.store;
    let cluster = cluster(requester).await?;
    let mut figures = Figures { is_agent_available: false, ..Figures::default() };
    for name in queues {
        let Some(id) = requester.find(Kind::Queue, name).await? else { continue };
        let Some(queue) = directory::fetch_queue(&cluster, &id).await? else { continue };
        let is_in_hours =
            queue.hours.is_none_or(|hours| !matches!(hours.state(), State::Closing | State::Closed));
        let of_queue = QueueFigures {
            open: is_in_hours && !queue.paused,
            available: queue.staffed.cast_signed(),
            waiting: (queue.waiting + queue.inbox).cast_signed(),
            wait_s: match channel {
                Some(channel) => expected_wait_s(&cluster, &id, channel).await?,
                None => None,
            },
        };
        figures.queues.insert(name.clone(), of_queue);
    }
    if !agent.is_empty()
        && let Some(id) = requester.find(Kind::Agent, agent).await?
    {
        let agent = cluster_config::get(store, &id).await?;
        figures.is_agent_available = agent.online && agent.presence == "available";
    }
    Ok(figures)
}

/// The statistics that say whether the workspace calls customers back.
pub(super) async fn of_callbacks(requester: &Requester<'_>) -> Result<Figures> {
    let request = &GetDomainRequest { domain: requester.domain.to_owned() };
    let ask = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
    let settings = cluster(requester).await?.client.call(requester.domain, ask).await?.settings;
    Ok(Figures {
        has_callbacks: settings.is_some_and(|settings| settings.callback.is_some()),
        ..Figures::default()
    })
}

async fn cluster(requester: &Requester<'_>) -> Result<Cluster> {
    let domain = domains::get(&requester.tier.store, requester.domain).await?;
    Ok(requester.tier.cluster.acting(Actor { domain: Some(domain.id), ..Actor::service(&domain.account) }))
}

async fn expected_wait_s(cluster: &Cluster, queue: &str, channel: Channel) -> Result<Option<i64>> {
    let arrival =
        OnArrival { queue: queue.to_owned(), channel: directory::routed_as(channel).into(), priority: 0 };
    let request = &ExpectedWaitRequest { who: Some(Who::OnArrival(arrival)) };
    let ask = |node| async move { RoutingClient::new(node).expected_wait(request.clone()).await };
    Ok(cluster.client.call(queue, ask).await?.wait_us.map(|wait_us| (wait_us / 1_000_000).cast_signed()))
}
