//! A stand-in for the cluster. It takes the store's jobs, and answers with the events that the real one would send.

use crate::harness::Shop;
use messages::accounts::cluster_config;
use messages::base::jobs::{self, Limits};
use messages::cases::detaching;
use messages::conversations::conversation::{self, Conversation, Ending, Stage};
use messages::conversations::routing_events::{self, Arrival, Change, End, Wait};
use messages::delivery::outbox::{Destination, Job, Lane, Start, Task};
use messages::{ConversationId, transact};
use std::collections::BTreeMap;

/// The real limit is higher. This one is reached within a week.
const TRANSFERS_MAX: usize = 3;
const LIMITS: Limits =
    Limits { places: 50, per_account: 50, per_destination: 50, lease_ms: 60_000, is_throttled: false };

#[derive(Default)]
pub struct Cluster {
    transfers: BTreeMap<ConversationId, usize>,
}

pub async fn due_jobs(shop: &Shop, lane: Lane) -> Vec<Job> {
    jobs::take(&shop.store, lane.word(), &LIMITS, &[]).await.unwrap()
}

pub async fn decide(shop: &Shop, id: &ConversationId, change: Change) {
    let now = shop.store.now();
    transact!(shop.store, |tx| routing_events::apply(tx, id, change.clone(), now).await).await.unwrap();
}

pub async fn wait_in(shop: &Shop, id: &ConversationId, stage: Stage, queues: Vec<String>) {
    decide(shop, id, Change::Waiting(Wait { stage, queues, ..Wait::default() })).await;
}

impl Cluster {
    /// Does the jobs that are due. False if there were none.
    pub async fn work(&mut self, shop: &Shop) -> bool {
        let due = due_jobs(shop, Lane::Cluster).await;
        for job in &due {
            let conversation =
                conversation::get(&shop.store, &job.place.subject.clone().into()).await.unwrap();
            if conversation.stage != Stage::Ended {
                self.run(shop, &job.task, conversation).await;
            }
            change!(shop, jobs::finish(job)).unwrap();
        }
        !due.is_empty()
    }

    async fn run(&mut self, shop: &Shop, task: &Task, conversation: Conversation) {
        let id = &conversation.id;
        match task {
            Task::Start(start) => start_conversation(shop, start, &conversation).await,
            Task::MoveToInbox(assign)
                if conversation.owner.is_empty() && conversation.stage != Stage::Inbox =>
            {
                self.transfer(shop, id, Stage::Inbox, &assign.queues[0]).await;
            }
            Task::Transfer(place) | Task::MoveQuietly(place) => {
                let (stage, queue) = match place {
                    Destination::Inbox(queue) => (Stage::Inbox, queue),
                    Destination::Queue(queue) => (Stage::Queued, queue),
                    Destination::Agent(agent) => {
                        return decide(shop, id, Change::Assigned(agent.clone())).await;
                    }
                };
                if !self.transfer(shop, id, stage, queue).await {
                    change!(shop, detaching::follow_refused_move(id)).unwrap();
                }
            }
            Task::EndWithCase(state) => {
                let end = End { ending: Ending::Closed, reason: End::reason_for(*state), ..End::default() };
                decide(shop, id, Change::Ended(end)).await;
            }
            Task::Prioritise(priority) => decide(shop, id, Change::Priority(*priority)).await,
            _ => {}
        }
    }

    /// False if it is refused.
    async fn transfer(&mut self, shop: &Shop, id: &ConversationId, stage: Stage, queue: &str) -> bool {
        let count = self.transfers.entry(id.clone()).or_default();
        if *count == TRANSFERS_MAX || cluster_config::get(&shop.store, queue).await.unwrap().deleted {
            return false;
        }
        *count += 1;
        wait_in(shop, id, stage, vec![queue.to_owned()]).await;
        true
    }
}

async fn start_conversation(shop: &Shop, start: &Start, conversation: &Conversation) {
    let arrival = Arrival {
        routing: messages::new_id(),
        reference: conversation.id.clone(),
        customer: conversation.contact.to_string(),
        ..Arrival::default()
    };
    let now = shop.store.now();
    transact!(shop.store, |tx| routing_events::arrive(tx, &shop.domain, &arrival, now).await).await.unwrap();
    if let Some((agent, _)) = &start.desk {
        return decide(shop, &conversation.id, Change::Assigned(agent.clone())).await;
    }
    let touchpoint = cluster_config::get(&shop.store, &conversation.touchpoint).await.unwrap();
    let asks_agent = start.assignment.as_ref().is_some_and(|assign| !assign.agent.is_empty());
    let stage = if touchpoint.has_inbox == Some(1) && !asks_agent { Stage::Inbox } else { Stage::Queued };
    let queues = match &start.assignment {
        Some(assign) => assign.queues.clone(),
        None if start.route.queue.is_empty() => touchpoint.queues.0,
        None => vec![start.route.queue.clone()],
    };
    wait_in(shop, &conversation.id, stage, queues).await;
}
