//! The leader's pending messages for a shard's desks. They are bounded, and rebuilt from the state on overflow.
//!
//! Applying puts events into outlets and wakes the agent's actor, at most once until that actor
//! has taken everything; so mailboxes hold at most one wake-up per actor. An outlet that is full
//! forgets its events and owes the desk a new welcome instead, which says the same and more.

use crate::injected_bugs::{Seeded, SeededBug};
use crate::tree::{AgentMessage, QueueMessage, ShardMessage};
use crate::wire::{Parcel, Seat, Source};
use crate::{SessionEnd, SessionMessage};
use consensus::NodeId;
use ractor::{ActorId, ActorRef};
use routing::command::By;
use routing::event::{How, Place};
use routing::view::{ConversationView, DeskView, Lease};
use routing::{AgentId, ConversationId, DomainId, Epoch, Event, EventKind, LogTime, QueueId, Sequence};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Events that wait for one desk; more, and it gets a new welcome instead.
const OUTLET_EVENTS_MAX: usize = 256;

/// The pending messages for one of an agent's desks, and that desk's location.
struct Outlet {
    epoch: Epoch,
    desk_sessions: NodeId,
    seat: Seat,
    source: Source,
    /// The next parcel's.
    number: u64,
    /// Events up to here are in the last welcome.
    cursor: Sequence,
    welcome_owed: bool,
    inbox_changed: bool,
    events: VecDeque<Event>,
    ended: Option<SessionEnd>,
}

/// An agent's desks, and who delivers to them.
#[derive(Default)]
struct AgentSeat {
    /// One for each of its devices that is attached; never empty.
    outlets: Vec<Outlet>,
    /// Queues whose inboxes it watches.
    queues: Vec<QueueId>,
    /// A wake-up is under way; it ends when everything is taken.
    awake: bool,
    actor: Option<ActorRef<AgentMessage>>,
}

#[derive(Default)]
struct QueueSeat {
    watchers: BTreeSet<AgentId>,
    dirty: bool,
    actor: Option<ActorRef<QueueMessage>>,
}

#[derive(Default)]
struct Table {
    shard: Option<ActorRef<ShardMessage>>,
    /// See [`Source::life`].
    life: u64,
    agents: BTreeMap<AgentId, AgentSeat>,
    queues: BTreeMap<QueueId, QueueSeat>,
    /// The shard's actor wakes at this log time by itself.
    armed_for: Option<LogTime>,
    pace_told: bool,
    outbox_told: bool,
}

/// The messages that an agent's actor forwards.
pub(crate) enum Outgoing {
    /// Everything was taken.
    Nothing,
    /// To this node; the session is over after it if `last`.
    Parcel { to: NodeId, parcel: Parcel, last: bool },
}

/// A desk's data in the replicated state.
pub(crate) enum DeskFound {
    Yes(Box<DeskView>),
    Deleted,
    /// Its domain is not on this shard.
    Elsewhere,
}

impl DeskFound {
    fn view(self) -> Option<Box<DeskView>> {
        match self {
            DeskFound::Yes(view) => Some(view),
            DeskFound::Deleted | DeskFound::Elsewhere => None,
        }
    }
}

/// The desks attached to a shard that this node leads; empty elsewhere.
pub(crate) struct Desks {
    table: Mutex<Table>,
    seeded: Seeded,
}

impl Desks {
    /// `life`: drawn for each process, see [`Source::life`].
    pub(crate) fn new(seeded: Seeded, life: u64) -> Self {
        Self { table: Mutex::new(Table { life, ..Table::default() }), seeded }
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.table.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The shard's actor runs from now on.
    pub(crate) fn lead(&self, shard: ActorRef<ShardMessage>) {
        let mut table = self.table();
        let life = table.life.wrapping_add(1);
        *table = Table { shard: Some(shard), life, ..Table::default() };
    }

    /// This node leads no more: what was owed is owed by another node, from its state.
    pub(crate) fn follow(&self) {
        let mut table = self.table();
        *table = Table { life: table.life, ..Table::default() };
    }

    pub(crate) fn leading(&self) -> bool {
        self.table().shard.is_some()
    }

    pub(crate) fn len(&self) -> usize {
        self.table().agents.values().map(|agent| agent.outlets.len()).sum()
    }

    /// Wakes the shard's actor if it would wake too late by itself.
    pub(super) fn pace(&self, next: Option<LogTime>, pending: bool) {
        let mut table = self.table();
        let sooner = match (next, table.armed_for) {
            (Some(next), Some(armed)) => next < armed,
            (Some(_), None) => true,
            (None, _) => false,
        };
        if (sooner || pending) && !table.pace_told {
            table.pace_told = true;
            table.tell_shard(ShardMessage::Pace);
        }
    }

    /// The shard's actor is about to check the deadlines. Any entry applied from now on notifies it again.
    pub(crate) fn paced(&self) {
        let mut table = self.table();
        table.pace_told = false;
        table.armed_for = None;
    }

    /// The shard's actor wakes for this deadline by itself.
    pub(crate) fn armed_for(&self, deadline: Option<LogTime>) {
        self.table().armed_for = deadline;
    }

    /// Wakes the shard's actor for what is owed to other domains.
    pub(super) fn owes(&self) {
        let mut table = self.table();
        if !table.outbox_told {
            table.outbox_told = true;
            table.tell_shard(ShardMessage::Owes);
        }
    }

    /// The shard's actor is about to check the pending transfers. Any entry applied from now on notifies it again.
    pub(crate) fn sees_outbox(&self) {
        self.table().outbox_told = false;
    }

    pub(super) fn look_at_leases(&self) {
        self.table().tell_shard(ShardMessage::Leases);
    }

    /// Attaches a desk in this term, in place of a former attachment of the same epoch. It is owed a welcome.
    pub(crate) fn attach(&self, seat: Seat, epoch: Epoch, desk_sessions: NodeId, term: u64) -> bool {
        let mut table = self.table();
        if table.shard.is_none() {
            return false;
        }
        let mut outlet = Outlet {
            epoch,
            desk_sessions,
            seat,
            source: Source { term, life: table.life },
            number: 0,
            cursor: Sequence(0),
            welcome_owed: true,
            inbox_changed: false,
            events: VecDeque::new(),
            ended: None,
        };
        let agent = table.agents.entry(seat.agent).or_default();
        if let Some(at) = agent.outlets.iter().position(|held| held.epoch == epoch) {
            let same = agent.outlets[at].is_of(seat, desk_sessions);
            // A call that was sent again may arrive after the session's next attachment.
            if same && agent.outlets[at].seat.attempt > seat.attempt {
                return true;
            }
            let former = agent.outlets.remove(at);
            // A repeated attachment. The desk's node continues from its current count.
            if same && (former.seat, former.source) == (seat, outlet.source) {
                outlet.number = former.number;
            }
            if !same && former.ended.is_none() {
                let messages = vec![SessionMessage::Ended(SessionEnd::Replaced)];
                let parcel =
                    Parcel { seat: former.seat, source: former.source, number: former.number, messages };
                agent.outlets.push(outlet);
                table.tell_shard(ShardMessage::Farewell(former.desk_sessions, parcel));
                table.wake(seat.agent);
                return true;
            }
        }
        agent.outlets.push(outlet);
        table.wake(seat.agent);
        true
    }

    /// The desk's node dropped a session. The lease continues.
    pub(crate) fn detach(&self, seat: Seat, desk_sessions: NodeId) {
        let any = self.seeded.has(SeededBug::LateDetachTakesNewSession);
        self.table().remove(seat.agent, |outlet| any || outlet.is_of(seat, desk_sessions));
    }

    /// A domain has moved to another shard. Its desks are notified of a gap in their messages, so that they reattach
    /// and find the new shard.
    pub(super) fn depart(&self, domain: DomainId) {
        let mut table = self.table();
        let gone = table.agents.keys().copied().filter(|agent| agent.domain == domain);
        let gone: Vec<AgentId> = gone.collect();
        for agent in gone {
            for Outlet { seat, source, desk_sessions, ended, .. } in
                table.agents.get(&agent).iter().flat_map(|a| &a.outlets)
            {
                if ended.is_none() {
                    let parcel =
                        Parcel { seat: *seat, source: *source, number: u64::MAX, messages: Vec::new() };
                    table.tell_shard(ShardMessage::Farewell(*desk_sessions, parcel));
                }
            }
            table.remove(agent, |_| true);
        }
    }

    /// The stream to a node with desks is lost. That node reattaches its sessions when it reconnects.
    pub(crate) fn detach_all(&self, desk_sessions: NodeId) {
        let mut table = self.table();
        let there =
            |agent: &AgentSeat| agent.outlets.iter().any(|outlet| outlet.desk_sessions == desk_sessions);
        let gone = table.agents.iter().filter(|(_, agent)| there(agent));
        let gone: Vec<AgentId> = gone.map(|(agent, _)| *agent).collect();
        for agent in gone {
            table.remove(agent, |outlet| outlet.desk_sessions == desk_sessions);
        }
    }

    /// Hands committed events to the desks they concern.
    pub(super) fn deliver(&self, events: &[Event], now: impl Fn(ConversationId) -> Option<ConversationView>) {
        let mut table = self.table();
        if table.agents.is_empty() {
            return;
        }
        for event in events {
            if let Some(agent) = event.kind.desk() {
                table.push(agent, event);
            }
            // At the released level the event does not name the agent that still owns it.
            if let EventKind::TransferFailed { conversation, report: None } = &event.kind
                && let Some(owner) = now(*conversation).and_then(|view| view.stage.owner())
            {
                table.push(owner, event);
            }
            if table.queues.is_empty() {
                continue;
            }
            match &event.kind {
                EventKind::Waiting { place: Place::Inbox(queues), .. } => table.dirty(queues),
                EventKind::Assigned { conversation, how: How::Pull, .. }
                | EventKind::Ended { conversation, agent: None, .. } => {
                    table.dirty(&now(*conversation).map(|view| view.queues).unwrap_or_default())
                }
                // A supervisor may take it out of an inbox, which it has left by now: which one, nobody says any more.
                EventKind::TransferStarted { by: By::Supervisor(_), .. } => {
                    let all = table.queues.keys().copied().filter(|queue| queue.domain == event.domain);
                    let all: Vec<QueueId> = all.collect();
                    table.dirty(&all);
                }
                _ => {}
            }
        }
    }

    /// The shard's actor started an agent's actor; it is woken at once.
    pub(crate) fn agent_started(&self, agent: AgentId, actor: ActorRef<AgentMessage>) {
        let mut table = self.table();
        if let Some(seat) = table.agents.get_mut(&agent) {
            seat.actor = Some(actor.clone());
            let _ = actor.cast(AgentMessage::Flush);
        } else {
            actor.stop(None);
        }
    }

    /// Whether an agent has an actor; false also if it needs none.
    pub(crate) fn needs_actor(&self, agent: AgentId) -> bool {
        self.table().agents.get(&agent).is_some_and(|seat| seat.actor.is_none())
    }

    /// An agent's actor is about to stop because nothing happens; false if something does.
    pub(crate) fn may_rest(&self, agent: AgentId) -> bool {
        let mut table = self.table();
        let Some(seat) = table.agents.get_mut(&agent) else { return true };
        if seat.awake {
            return false;
        }
        seat.actor = None;
        true
    }

    /// An agent's actor failed: what it had taken is lost, so its desks are owed everything.
    pub(crate) fn agent_failed(&self, agent: AgentId) {
        let mut table = self.table();
        if let Some(seat) = table.agents.get_mut(&agent) {
            seat.actor = None;
            seat.awake = false;
            seat.outlets.iter_mut().for_each(Outlet::owe_welcome);
        }
    }

    /// Wakes the actor that delivers to this agent.
    pub(crate) fn rouse(&self, agent: AgentId) {
        let mut table = self.table();
        if let Some(seat) = table.agents.get_mut(&agent) {
            seat.awake = false;
            table.wake(agent);
        }
    }

    /// What a parcel could not be sent for: it is lost, and the desk is owed everything.
    pub(crate) fn unsent(&self, seat: Seat, desk_sessions: NodeId) {
        if let Some(agent) = self.table().agents.get_mut(&seat.agent) {
            agent
                .outlets
                .iter_mut()
                .filter(|outlet| outlet.is_of(seat, desk_sessions))
                .for_each(Outlet::owe_welcome);
        }
    }

    /// Takes what is to be sent to one of an agent's desks now; there may be more. `desk` reads the present state; `end`
    /// says why a lease was lost.
    pub(crate) fn take(
        &self,
        agent: AgentId,
        desk: impl Fn(AgentId) -> DeskFound,
        end: impl Fn(&DeskView) -> SessionEnd,
    ) -> Outgoing {
        let mut table = self.table();
        let Some(seat) = table.agents.get_mut(&agent) else { return Outgoing::Nothing };
        for outlet in &mut seat.outlets {
            let mut watch = None;
            let Some(messages) = outlet.take(agent, &desk, &end, &mut watch) else {
                seat.awake = false;
                return Outgoing::Nothing;
            };
            if messages.is_empty() {
                continue;
            }
            let last = outlet.ended.is_some();
            let parcel = Parcel { seat: outlet.seat, source: outlet.source, number: outlet.number, messages };
            tracing::trace!(%agent, ?parcel, desk_sessions = %outlet.desk_sessions, "on its way to the desk");
            outlet.number += 1;
            let (to, epoch) = (outlet.desk_sessions, outlet.epoch);
            if last {
                table.remove(agent, |outlet| outlet.epoch == epoch);
            } else if let Some(queues) = watch {
                table.watch(agent, queues);
            }
            return Outgoing::Parcel { to, parcel, last };
        }
        seat.awake = false;
        Outgoing::Nothing
    }

    /// The shard's actor started a queue's actor.
    pub(crate) fn queue_started(&self, queue: QueueId, actor: ActorRef<QueueMessage>) {
        let mut table = self.table();
        match table.queues.get_mut(&queue) {
            Some(seat) if seat.actor.is_none() => {
                seat.actor = Some(actor.clone());
                let _ = actor.cast(QueueMessage::InboxChanged);
            }
            _ => actor.stop(None),
        }
    }

    /// This queue actor has stopped, for any reason.
    pub(crate) fn queue_ended(&self, queue: QueueId, id: ActorId) {
        if let Some(seat) = self.table().queues.get_mut(&queue)
            && seat.actor.as_ref().is_some_and(|actor| actor.get_id() == id)
        {
            seat.actor = None;
            seat.dirty = false;
        }
    }

    /// Tells everybody who watches a queue's inbox. False if nobody does.
    pub(crate) fn tell_watchers(&self, queue: QueueId) -> bool {
        let mut table = self.table();
        let Some(seat) = table.queues.get_mut(&queue) else { return false };
        seat.dirty = false;
        let watchers: Vec<AgentId> = seat.watchers.iter().copied().collect();
        for agent in &watchers {
            if let Some(seat) = table.agents.get_mut(agent) {
                seat.outlets.iter_mut().for_each(|outlet| outlet.inbox_changed = true);
                table.wake(*agent);
            }
        }
        !watchers.is_empty()
    }
}

impl Outlet {
    fn is_of(&self, seat: Seat, desk_sessions: NodeId) -> bool {
        self.desk_sessions == desk_sessions && self.seat.session == seat.session
    }

    fn owe_welcome(&mut self) {
        self.events.clear();
        self.welcome_owed = true;
    }

    /// The desk's pending messages, and the queues to watch if they have changed. `None` while the domain is on another
    /// shard, to which the desk is about to be redirected.
    fn take(
        &mut self,
        agent: AgentId,
        desk: impl Fn(AgentId) -> DeskFound,
        end: impl Fn(&DeskView) -> SessionEnd,
        watch: &mut Option<Vec<QueueId>>,
    ) -> Option<Vec<SessionMessage>> {
        let mut messages = Vec::new();
        if self.welcome_owed {
            self.welcome_owed = false;
            self.inbox_changed = false;
            match desk(agent) {
                DeskFound::Yes(view) => self.welcome(view, &end, watch, &mut messages),
                DeskFound::Deleted => self.ended = Some(SessionEnd::AgentDeleted),
                DeskFound::Elsewhere => {
                    self.owe_welcome();
                    return None;
                }
            }
        }
        for event in std::mem::take(&mut self.events) {
            match &event.kind {
                EventKind::SessionOpened { epoch, .. } if *epoch > self.epoch => {
                    self.ended = Some(SessionEnd::Replaced);
                }
                EventKind::DeviceJoined { live, .. } if !live.contains(&self.epoch) => {
                    self.ended = Some(SessionEnd::Replaced);
                }
                EventKind::DeviceLeft { epoch, silent, .. } if *epoch == self.epoch => {
                    self.ended = Some(if *silent { SessionEnd::LeaseLost } else { SessionEnd::Closed });
                }
                EventKind::LeaseLost { epoch, .. } if *epoch >= self.epoch => {
                    let view = desk(agent).view();
                    self.ended = Some(view.map_or(SessionEnd::AgentDeleted, |view| end(&view)));
                }
                EventKind::AgentDeleted(_) => self.ended = Some(SessionEnd::AgentDeleted),
                EventKind::AgentChanged(_) => {
                    *watch = desk(agent).view().map(|view| view.agent.settings.queues);
                }
                _ => {}
            }
            messages.push(SessionMessage::Event(Box::new(event)));
        }
        if std::mem::take(&mut self.inbox_changed) {
            messages.push(SessionMessage::InboxChanged);
        }
        messages.extend(self.ended.map(SessionMessage::Ended));
        Some(messages)
    }

    /// All that the desk must show, or why it is to show nothing any more.
    fn welcome(
        &mut self,
        mut view: Box<DeskView>,
        end: impl Fn(&DeskView) -> SessionEnd,
        watch: &mut Option<Vec<QueueId>>,
        messages: &mut Vec<SessionMessage>,
    ) {
        let live = view.agent.is_live(self.epoch);
        // The latest one may be over while others of the agent go on.
        let over = if view.agent.epoch == self.epoch && view.agent.lease == Lease::Live {
            SessionEnd::LeaseLost
        } else {
            end(&view)
        };
        if !live {
            self.ended = Some(over);
            self.events.clear();
        }
        if live || view.agent.epoch == self.epoch {
            self.cursor = view.sequence;
            let cursor = self.cursor;
            self.events.retain(|event| event.sequence > cursor);
            *watch = Some(view.agent.settings.queues.clone());
            // A desk knows of no other.
            view.agent.epoch = self.epoch;
            view.agent.devices.clear();
            messages.push(SessionMessage::Welcome(view));
        }
    }
}

impl Table {
    fn tell_shard(&self, message: ShardMessage) {
        if let Some(shard) = &self.shard {
            // The actor is gone only when this node stops leading.
            let _ = shard.cast(message);
        }
    }

    fn push(&mut self, agent: AgentId, event: &Event) {
        let Some(seat) = self.agents.get_mut(&agent) else { return };
        let mut waits = false;
        for outlet in &mut seat.outlets {
            if event.sequence <= outlet.cursor && !outlet.welcome_owed {
                tracing::trace!(%agent, sequence = event.sequence.0, cursor = outlet.cursor.0, "in the welcome already");
                continue;
            }
            tracing::trace!(%agent, sequence = event.sequence.0, owed = outlet.welcome_owed, "waits for the desk");
            if outlet.events.len() == OUTLET_EVENTS_MAX {
                outlet.owe_welcome();
            } else {
                outlet.events.push_back(event.clone());
            }
            waits = true;
        }
        if waits {
            self.wake(agent);
        }
    }

    fn wake(&mut self, agent: AgentId) {
        let Some(seat) = self.agents.get_mut(&agent) else { return };
        if std::mem::replace(&mut seat.awake, true) {
            return;
        }
        let told = seat.actor.as_ref().is_some_and(|actor| actor.cast(AgentMessage::Flush).is_ok());
        if !told {
            seat.actor = None;
            self.tell_shard(ShardMessage::WakeAgent(agent));
        }
    }

    fn dirty(&mut self, queues: &[QueueId]) {
        for queue in queues {
            let Some(seat) = self.queues.get_mut(queue) else { continue };
            if std::mem::replace(&mut seat.dirty, true) {
                continue;
            }
            let told =
                seat.actor.as_ref().is_some_and(|actor| actor.cast(QueueMessage::InboxChanged).is_ok());
            if !told {
                seat.actor = None;
                self.tell_shard(ShardMessage::WakeQueue(*queue));
            }
        }
    }

    fn watch(&mut self, agent: AgentId, queues: Vec<QueueId>) {
        let Some(seat) = self.agents.get_mut(&agent) else { return };
        let former = std::mem::replace(&mut seat.queues, queues.clone());
        self.unwatch(agent, &former);
        for queue in queues {
            self.queues.entry(queue).or_default().watchers.insert(agent);
        }
    }

    fn unwatch(&mut self, agent: AgentId, queues: &[QueueId]) {
        for queue in queues {
            if let Some(seat) = self.queues.get_mut(queue) {
                seat.watchers.remove(&agent);
                if seat.watchers.is_empty()
                    && let Some(seat) = self.queues.remove(queue)
                    && let Some(actor) = seat.actor
                {
                    actor.stop(None);
                }
            }
        }
    }

    /// Removes some of an agent's desks, and what the agent has here with the last of them.
    fn remove(&mut self, agent: AgentId, which: impl Fn(&Outlet) -> bool) {
        let Some(seat) = self.agents.get_mut(&agent) else { return };
        seat.outlets.retain(|outlet| !which(outlet));
        if seat.outlets.is_empty()
            && let Some(seat) = self.agents.remove(&agent)
        {
            self.unwatch(agent, &seat.queues);
            if let Some(actor) = seat.actor {
                actor.stop(None);
            }
        }
    }
}
