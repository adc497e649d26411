//! The conversation actor. It sends events to watchers until the conversation ends or the last watcher leaves.

use crate::shard::{ShardRuntime, WatchUpdate};
use ractor::{Actor, ActorProcessingErr, ActorRef};
use routing::{ConversationId, Event, EventKind};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tokio::sync::{mpsc, oneshot};

/// Watchers of one conversation.
const WATCHERS_MAX: usize = 1_000;

/// A subscriber to the conversation.
#[derive(Debug)]
pub(crate) struct Watcher {
    pub(crate) events: mpsc::Sender<Arc<Event>>,
    /// Notified once events flow to the watcher. Dropped if there are too many watchers.
    pub(crate) ready: oneshot::Sender<()>,
}

#[derive(Debug)]
pub(crate) enum ConversationMessage {
    /// Adds a watcher.
    Watch(Watcher),
    /// There are events to take.
    Happened,
    /// A watcher may have left.
    Left,
}

pub(crate) struct ConversationActor;

pub(crate) struct ConversationState {
    conversation: ConversationId,
    shard: Arc<ShardRuntime>,
    watchers: Vec<mpsc::Sender<Arc<Event>>>,
}

impl Drop for ConversationState {
    fn drop(&mut self) {
        self.shard.counters.actors.fetch_sub(1, Ordering::Relaxed);
    }
}

impl ConversationState {
    /// Tells everybody; who does not keep up ends and starts again. False when it is all over.
    fn tell(&mut self) -> bool {
        let WatchUpdate::Events(events) = self.shard.subscribers.take(self.conversation) else {
            return false;
        };
        for event in events {
            self.watchers.retain(|watcher| watcher.try_send(event.clone()).is_ok());
            if matches!(event.kind, EventKind::Ended { .. }) {
                return false;
            }
        }
        self.watchers.retain(|watcher| !watcher.is_closed());
        !self.watchers.is_empty()
    }
}

impl Actor for ConversationActor {
    type Msg = ConversationMessage;
    type State = ConversationState;
    type Arguments = (ConversationId, Arc<ShardRuntime>);

    async fn pre_start(
        &self,
        myself: ActorRef<ConversationMessage>,
        (conversation, shard): Self::Arguments,
    ) -> Result<ConversationState, ActorProcessingErr> {
        shard.counters.actors.fetch_add(1, Ordering::Relaxed);
        shard.subscribers.watch(conversation, myself);
        Ok(ConversationState { conversation, shard, watchers: Vec::new() })
    }

    async fn handle(
        &self,
        myself: ActorRef<ConversationMessage>,
        message: ConversationMessage,
        state: &mut ConversationState,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            ConversationMessage::Watch(Watcher { events, ready }) => {
                state.watchers.retain(|watcher| !watcher.is_closed());
                if state.watchers.len() < WATCHERS_MAX {
                    state.watchers.push(events);
                    let _ = ready.send(());
                }
            }
            ConversationMessage::Happened | ConversationMessage::Left => {
                if !state.tell() {
                    state.watchers.clear();
                    state.shard.subscribers.ended(state.conversation, myself.get_id());
                    myself.stop(None);
                }
            }
        }
        Ok(())
    }
}
