//! The agent actor. It delivers messages to the agent's desk, and runs only while there are any.

use crate::desk_delivery::{DeskDelivery, Unsent};
use crate::shard::{DeskFound, Outgoing, ShardRuntime};
use crate::{SessionEnd, SessionMessage};
use ractor::concurrency::JoinHandle;
use ractor::{Actor, ActorProcessingErr, ActorRef, MessagingErr};
use routing::command::Intent;
use routing::view::{DeskView, Lease};
use routing::{AgentId, Event, EventKind, Sequence};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

/// An agent's actor without work stops after this long.
const IDLE: Duration = Duration::from_secs(30);
/// How long to wait while too much waits for the desk's node.
const FULL_WAIT: Duration = Duration::from_millis(100);

#[derive(Debug)]
pub(crate) enum AgentMessage {
    /// There is something to deliver.
    Flush,
    /// Nothing happened for a while.
    Rest,
}

pub(crate) struct AgentActor;

pub(crate) struct AgentArguments {
    pub(crate) agent: AgentId,
    pub(crate) shard: Arc<ShardRuntime>,
    pub(crate) desk_delivery: DeskDelivery,
}

pub(crate) struct AgentState {
    agent: AgentId,
    shard: Arc<ShardRuntime>,
    desk_delivery: DeskDelivery,
    rest: Option<JoinHandle<Result<(), MessagingErr<AgentMessage>>>>,
}

impl Drop for AgentState {
    fn drop(&mut self) {
        self.shard.counters.actors.fetch_sub(1, Ordering::Relaxed);
        if let Some(rest) = self.rest.take() {
            rest.abort();
        }
    }
}

/// Why the lease of this desk is not this session's any more.
fn end_of(view: &DeskView) -> SessionEnd {
    let signed_out =
        |intent: &Intent| matches!(intent, Intent::Unavailable { reason } if reason == "signed out");
    match view.agent.lease {
        Lease::Live => SessionEnd::Replaced,
        Lease::None => SessionEnd::LoggedOut,
        Lease::LostSince(_) if signed_out(&view.agent.intent) => SessionEnd::Closed,
        Lease::LostSince(_) => SessionEnd::LeaseLost,
    }
}

impl AgentState {
    /// Sends everything that waits. False if it has to be tried again.
    fn flush(&self) -> bool {
        let shard = &self.shard;
        let desk = |agent: AgentId| {
            let replica = shard.replica.read();
            match replica.shard.at(shard.read_time()).desk(agent) {
                Some(mut view) => {
                    // A desk shows none, and they would arrive only where the desk is at this node.
                    view.agent.skills.clear();
                    DeskFound::Yes(Box::new(view))
                }
                None if replica.shard.domain(agent.domain).is_some() => DeskFound::Deleted,
                None => DeskFound::Elsewhere,
            }
        };
        while let Outgoing::Parcel { to, mut parcel, last } = shard.desks.take(self.agent, desk, end_of) {
            self.say_whom_to_call(&mut parcel.messages);
            let seat = parcel.seat;
            match self.desk_delivery.send(to, parcel) {
                Ok(()) => {}
                Err(_) if last => {}
                Err(Unsent::Full) => {
                    shard.desks.unsent(seat, to);
                    return false;
                }
                Err(Unsent::Gone) => shard.desks.detach(seat, to),
            }
        }
        true
    }

    /// Says before each offer of a callback that it is one, and where the customer is to be reached.
    fn say_whom_to_call(&self, messages: &mut Vec<SessionMessage>) {
        let mut at = 0;
        while let Some(message) = messages.get(at) {
            if let Some(said) = self.callback(message) {
                messages.insert(at, SessionMessage::Event(Box::new(said)));
                at += 1;
            }
            at += 1;
        }
    }

    /// The event that made a callback of what a message offers, as if it came just before: every release can read that.
    fn callback(&self, message: &SessionMessage) -> Option<Event> {
        let SessionMessage::Event(event) = message else { return None };
        let conversation = event.kind.offered()?.0.conversation;
        let callback = self.shard.replica.read().shard.callback(conversation)?.clone();
        let kind = EventKind::CallbackRequested {
            conversation,
            contact: callback.contact,
            not_before: callback.not_before,
            expires_at: callback.expires_at,
        };
        // A desk that resumes from here has not seen the offer yet.
        let sequence = Sequence(event.sequence.0.saturating_sub(1));
        Some(Event { sequence, kind, ..**event })
    }
}

impl Actor for AgentActor {
    type Msg = AgentMessage;
    type State = AgentState;
    type Arguments = AgentArguments;

    async fn pre_start(
        &self,
        _myself: ActorRef<AgentMessage>,
        AgentArguments { agent, shard, desk_delivery }: AgentArguments,
    ) -> Result<AgentState, ActorProcessingErr> {
        shard.counters.actors.fetch_add(1, Ordering::Relaxed);
        Ok(AgentState { agent, shard, desk_delivery, rest: None })
    }

    async fn handle(
        &self,
        myself: ActorRef<AgentMessage>,
        message: AgentMessage,
        state: &mut AgentState,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            AgentMessage::Flush => {
                if let Some(rest) = state.rest.take() {
                    rest.abort();
                }
                if state.flush() {
                    state.rest = Some(myself.send_after(IDLE, || AgentMessage::Rest));
                } else {
                    myself.send_after(FULL_WAIT, || AgentMessage::Flush);
                }
            }
            AgentMessage::Rest => {
                if state.shard.desks.may_rest(state.agent) {
                    myself.stop(None);
                }
            }
        }
        Ok(())
    }
}
