//! A visitor's presence and typing, while a conversation is open. All of it passes as signals, and none is stored.

use messages::base::signals::{DirectSignals, Subscription, Topic};
use messages::conversations::conversation::{self, Stage};
use messages::conversations::threads;
use messages::online_status::{OnlineSignal, OnlineStatus, REPEATED_EVERY};
use messages::{Store, ThreadId};
use tokio::time::{Instant, sleep_until};
use web_base::http::socket::Throttle;

pub(super) struct VisitorPresence {
    store: Store,
    thread: ThreadId,
    /// Another socket of the thread has closed, or an instance has missed signals.
    doubts: Subscription,
    agent_types: DirectSignals,
    repeat_at: Instant,
    typing: Throttle,
}

impl VisitorPresence {
    pub(super) async fn begin(store: &Store, thread: &ThreadId) -> Self {
        let visit = Self {
            store: store.with_cached_rows(),
            thread: thread.clone(),
            doubts: store.subscribe(OnlineSignal::Gone(thread)).one_of_many(),
            agent_types: store.subscribe_direct(Topic::AgentTypes(thread)),
            repeat_at: Instant::now() + REPEATED_EVERY,
            typing: Throttle::default(),
        };
        visit.announce(OnlineSignal::Here(thread)).await;
        visit
    }

    pub(super) fn is_of(&self, thread: &ThreadId) -> bool {
        self.thread == *thread
    }

    /// Keeps the visitor present, and returns when an agent types. Safe to cancel.
    pub(super) async fn agent_types(&mut self) {
        loop {
            tokio::select! {
                () = self.agent_types.next() => return,
                is_doubted = self.doubts.changed() => if !is_doubted { continue },
                () = sleep_until(self.repeat_at) => {}
            }
            self.repeat_at = Instant::now() + REPEATED_EVERY;
            match self.store.online_status().of(&self.thread) {
                Some(OnlineStatus::Here) => self.store.signal(OnlineSignal::Here(&self.thread)),
                _ => self.announce(OnlineSignal::Here(&self.thread)).await,
            }
        }
    }

    pub(super) fn note_typing(&mut self) {
        if self.typing.lets_pass() {
            self.store.signal(Topic::CustomerTypes(&self.thread));
        }
    }

    pub(super) async fn end(self) {
        self.announce(OnlineSignal::Gone(&self.thread)).await;
    }

    /// Notifies all instances, and then the windows that show the conversation.
    async fn announce(&self, sighting: OnlineSignal<'_>) {
        self.store.signal(sighting);
        // Those windows also read again by themselves.
        let Ok(thread) = threads::get(&self.store, &self.thread).await else { return };
        let Ok(conversation) = conversation::get(&self.store, &thread.conversation).await else { return };
        self.store.signal(Topic::Thread(&self.thread));
        if conversation.stage == Stage::Assigned {
            self.store.signal(Topic::Work(&conversation.owner));
        }
    }
}
