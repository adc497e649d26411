//! The queue status that the widget shows: whether agents are available, and the visitor's position.

use super::cluster_cache::ClusterCache;
use channels::chat::{Settings, WaitShown};
use messages::accounts::cluster_config;
use messages::conversations::conversation::{self, Conversation, Stage};
use messages::conversations::ratings;
use messages::conversations::threads::Thread;
use messages::delivery::unread_reminders;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use proto::v1::expected_wait_request::Who;
use proto::v1::queue_hours::State;
use proto::v1::routing_client::RoutingClient;
use proto::v1::{self, ExpectedWaitRequest};
use web_base::api::answers;
use web_base::cluster::{Actor, Cluster, directory};
use web_base::http::Rate;
use web_base::{Result, Tier};

/// The rate at which one instance asks a domain for queue positions.
const PLACES: Rate = Rate(600, "places in line");
/// The first visitor in the queue polls at this interval.
const AGAIN_MS_MIN: u64 = 4_000;
/// Each further position adds this much to the interval.
const AGAIN_MS_PER_PLACE: u64 = 200;
/// The longest interval, which all other visitors use.
const AGAIN_MS_MAX: u64 = 60_000;

answers! {
    pub(super) struct ChatQueueStatus {
        /// Absent if it is not known, or the visitor has an agent.
        hours: Option<ChatHours>,
        /// Absent unless the visitor waits, and the touchpoint shows that.
        place: Option<ChatPlace>,
        /// Whether a flow may queue the visitor at any moment, and the place would then be shown.
        awaits_place: bool,
        /// Whether the last conversation can be rated.
        asks_rating: bool,
        /// Whether unread replies are e-mailed, but the visitor has left no address.
        asks_address: bool,
        /// The time until the widget should ask again.
        again_ms: u32,
    }

    /// From the best to the worst.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
    #[serde(tag = "state", rename_all = "lowercase")]
    pub(super) enum ChatHours {
        Open,
        /// Within its hours, but paused or without an available agent.
        Away,
        /// Until this time.
        Closed { opens_at: i64 },
        /// Its schedule never opens again.
        Shut,
    }

    #[derive(Clone, Copy)]
    pub(super) struct ChatPlace {
        /// From 1.
        position: u32,
        /// Absent if it is not known, or not shown.
        wait_s: Option<u32>,
    }
}

/// By touchpoint, and by the cluster's id of a conversation.
#[derive(Default)]
pub(crate) struct QueueStatuses {
    hours: ClusterCache<ChatHours>,
    places: ClusterCache<ChatPlace>,
}

pub(super) async fn read(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    thread: Option<&Thread>,
) -> Result<ChatQueueStatus> {
    let store = &tier.store;
    let settings: Settings = touchpoint_config.settings.own()?;
    let mut standing = ChatQueueStatus {
        hours: None,
        place: None,
        awaits_place: false,
        asks_rating: false,
        asks_address: false,
        again_ms: AGAIN_MS_MAX as u32,
    };
    let mut conversation = None;
    if let Some(thread) = thread {
        standing.asks_rating = ratings::is_awaited(store, thread).await?;
        let mails = thread.open && settings.mail_minutes.is_some() && tier.config.smtp.is_some();
        standing.asks_address = mails && unread_reminders::address(store, thread).await?.is_none();
        conversation = conversation::find(store, &thread.conversation).await?.filter(|_| thread.open);
    }
    if conversation.as_ref().is_none_or(|conversation| conversation.owner.is_empty()) {
        standing.hours = tier
            .state::<QueueStatuses>()
            .hours
            .get(&touchpoint_config.touchpoint, || true, hours(tier, touchpoint_config))
            .await;
    }
    let is_in_flow = conversation.as_ref().is_some_and(|one| one.stage == Stage::Flow);
    standing.awaits_place = is_in_flow && settings.shows_wait != WaitShown::Nothing;
    let waiting =
        conversation.filter(|one| matches!(one.stage, Stage::Starting | Stage::Queued | Stage::Offered));
    if let Some(waiting) = waiting.filter(|_| settings.shows_wait != WaitShown::Nothing) {
        let may_ask = || !waiting.routing.is_empty() && tier.limiter.take(PLACES, &waiting.domain).is_ok();
        let known = tier
            .state::<QueueStatuses>()
            .places
            .get(&waiting.routing, may_ask, place(tier, touchpoint_config, &waiting))
            .await;
        let shows_time = settings.shows_wait == WaitShown::Time;
        standing.place =
            known.map(|place| ChatPlace { wait_s: place.wait_s.filter(|_| shows_time), ..place });
        let further_ms = known.map_or(0, |place| AGAIN_MS_PER_PLACE * u64::from(place.position - 1));
        standing.again_ms = (AGAIN_MS_MIN + further_ms).min(AGAIN_MS_MAX) as u32;
    }
    Ok(standing)
}

fn acting(tier: &Tier, touchpoint_config: &TouchpointConfig, domain: &str) -> Cluster {
    tier.cluster
        .acting(Actor { domain: Some(domain.to_owned()), ..Actor::service(&touchpoint_config.account) })
}

/// The best state among the touchpoint's own queues. An agent's own line has none.
async fn hours(tier: &Tier, touchpoint_config: &TouchpointConfig) -> Result<Option<ChatHours>> {
    let cluster = acting(tier, touchpoint_config, &touchpoint_config.domain);
    let mut states = Vec::new();
    for id in cluster_config::get(&tier.store, &touchpoint_config.touchpoint).await?.queues.iter() {
        states.extend(directory::fetch_queue(&cluster, id).await?.as_ref().map(hours_of));
    }
    Ok(states.into_iter().min())
}

fn hours_of(queue: &v1::Queue) -> ChatHours {
    let closed = queue.hours.as_ref().filter(|hours| matches!(hours.state(), State::Closing | State::Closed));
    match closed.map(|hours| hours.until_ms) {
        Some(Some(until_ms)) => ChatHours::Closed { opens_at: until_ms.cast_signed() },
        Some(None) => ChatHours::Shut,
        None if queue.paused || queue.staffed == 0 => ChatHours::Away,
        None => ChatHours::Open,
    }
}

async fn place(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    conversation: &Conversation,
) -> Result<Option<ChatPlace>> {
    if conversation.stage == Stage::Offered {
        return Ok(Some(ChatPlace { position: 1, wait_s: None }));
    }
    let request = &ExpectedWaitRequest { who: Some(Who::Conversation(conversation.routing.clone())) };
    let ask = |node| async move { RoutingClient::new(node).expected_wait(request.clone()).await };
    let answer =
        acting(tier, touchpoint_config, &conversation.domain).client.call(&conversation.routing, ask).await?;
    // Without an estimate, the response names no first queue.
    let positions = answer.queues.iter().map(|queue| queue.position).chain([answer.position]);
    let saturated = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
    Ok(positions.filter(|position| *position > 0).min().map(|position| ChatPlace {
        position: saturated(position),
        wait_s: answer.wait_us.map(|wait_us| saturated(wait_us / 1_000_000)),
    }))
}
