//! What a call last read from the store and the cluster. During an outage of either, its last values stay in use.

use super::routing::RoutedCall;
use super::shared::{LEASE, Shared, with_timeout};
use messages::ConversationId;
use messages::voice::calls::{self, CallState};
use std::time::Duration;
use voice::decision::{Context, Routing};
use web_base::Problem;

#[derive(Clone, Default)]
pub(super) struct KnownState {
    pub(super) call_state: CallState,
    pub(super) routing: Routing,
    /// Whether the store has answered the last time.
    pub(super) has_store: bool,
    /// Whether the cluster has.
    pub(super) has_cluster: bool,
    /// The call was erased.
    is_gone: bool,
    /// The owner from whom the cluster would not take the call back.
    pub(super) stuck_with: Option<String>,
    /// The cluster would not return the call to its queue.
    pub(super) is_requeue_refused: bool,
}

impl KnownState {
    pub(super) async fn read_again(mut self, shared: &Shared, id: &ConversationId) -> Self {
        let store = &shared.tier.store;
        // After a freeze or an outage, the cache may not yet show that a successor has the call.
        let has_lease = shared.lease_renewed_at.borrow().elapsed() < LEASE;
        let store = if has_lease { &store.with_cached_rows() } else { store };
        let call_state =
            with_timeout(async { calls::call_state(store, id).await.map_err(Problem::from) }).await;
        self.has_store = call_state.is_ok();
        match call_state {
            Ok(call_state) => self.call_state = call_state,
            Err(problem) => self.is_gone = problem.status() == tonic::Code::NotFound,
        }
        if self.is_closed() {
            return self;
        }
        let account = &shared.touchpoint().touchpoint_config.account;
        let routing = RoutedCall { tier: &shared.tier, account, id: &self.call_state.routing }.read().await;
        self.has_cluster = routing.is_ok();
        self.routing = routing.unwrap_or(self.routing);
        self.routing.may_requeue &= !self.is_requeue_refused;
        self
    }

    /// Whether the last reading has given all that a decision needs.
    pub(super) fn is_complete(&self) -> bool {
        self.is_closed() || self.has_store && self.has_cluster
    }

    fn is_closed(&self) -> bool {
        self.is_gone || self.call_state.call.is_over()
    }

    pub(super) fn context(&self, shared: &Shared) -> Context {
        let CallState { call, owner, .. } = &self.call_state;
        let settings = &shared.touchpoint().settings;
        Context {
            routing: self.routing.clone(),
            may_send_commands: self.has_cluster,
            is_stuck: self.stuck_with.as_ref().is_some_and(|agent| self.routing.is_owner(agent)),
            is_closed: self.is_closed(),
            is_booked: call.is_booked,
            held_by: call.is_held.then(|| owner.clone()),
            has_music: !settings.music.is_empty(),
            ring_max: Duration::from_secs(settings.ring_s.into()),
        }
    }
}
