//! Connects a shard's state to Raft as a state machine.

use super::compare::StateHashes;
use super::desks::Desks;
use super::encode::encode;
use super::leases::Leases;
use super::state_size::{Moment, StateSize};
use super::subscribers::Subscribers;
use crate::alarms::Alarms;
use crate::events::EventStore;
use crate::injected_bugs::{Seeded, SeededBug};
use crate::metrics::{Outlet, Recorder};
use crate::wire::ShardAnswer;
use crate::{Applied, EngineConfig, Observer, ReplicaPosition};
use consensus::env::SharedClock;
use consensus::{Batch, BatchPosition, NodeId, StateMachine};
use futures::FutureExt;
use futures::future::BoxFuture;
use routing::command::{Desk, MovePart, TransferTarget};
use routing::entry::Request;
use routing::{
    Alarm, Command, DomainId, DomainSnapshot, Effects, Entry, Event, EventKind, Frozen, Leaving, LogTime,
    PlantedBug, Position, Shard, Whereabouts, feature_level,
};
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

/// The state of a shard on this node. Locked shortly: to apply one batch, or to read.
#[derive(Clone)]
pub(crate) struct SharedReplica(Arc<RwLock<Replica>>);

/// A shard's state, and what of it the leader has to act on.
pub(crate) struct Replica {
    pub(crate) shard: Shard,
    /// Index of the last entry it includes; none before the first.
    pub(crate) index: Option<u64>,
    pub(super) size: StateSize,
    bug: Option<PlantedBug>,
}

impl SharedReplica {
    pub(crate) fn new(mut shard: Shard, size: StateSize, bug: Option<PlantedBug>) -> Self {
        if let Some(bug) = bug {
            shard.plant(bug);
        }
        Self(Arc::new(RwLock::new(Replica { shard, index: None, size, bug })))
    }

    pub(crate) fn read(&self) -> RwLockReadGuard<'_, Replica> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// The state as it is now, and the index of its last entry.
    pub(crate) fn freeze(&self) -> (Option<u64>, Frozen) {
        let mut replica = self.write();
        (replica.index, replica.shard.freeze())
    }

    /// The state as it is now, and when that is.
    pub(super) fn freeze_to_count(&self) -> (Moment, Frozen) {
        let mut replica = self.write();
        (replica.size.moment(), replica.shard.freeze())
    }

    /// The state took so many bytes then. What a person must know, if that has become much.
    pub(super) fn counted(&self, then: Moment, bytes: u64) -> Option<String> {
        let mut replica = self.write();
        let shard = replica.shard.id();
        replica.size.counted(shard, then, bytes)
    }

    /// The domain that is to leave the shard, if one rests for that.
    pub(crate) fn leaving(&self) -> Option<Leaving> {
        self.write().shard.leaving()
    }

    /// A domain as it is now, to be read.
    pub(crate) fn domain_snapshot(&self, domain: DomainId, now: LogTime) -> Option<DomainSnapshot> {
        self.write().shard.domain_snapshot(domain, now)
    }

    fn write(&self) -> RwLockWriteGuard<'_, Replica> {
        self.0.write().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A shard before its group runs: what its machine shares with the rest of the node.
#[derive(Clone)]
pub(crate) struct Parts {
    pub(crate) replica: SharedReplica,
    pub(crate) events: EventStore,
    pub(crate) desks: Arc<Desks>,
    pub(crate) leases: Arc<Leases>,
    pub(crate) subscribers: Arc<Subscribers>,
    pub(crate) outlet: Option<Arc<Outlet>>,
}

pub(crate) struct ShardMachine {
    replica: SharedReplica,
    events: EventStore,
    desks: Arc<Desks>,
    leases: Arc<Leases>,
    subscribers: Arc<Subscribers>,
    clock: SharedClock,
    alarms: Alarms,
    hashes: Arc<StateHashes>,
    observer: Option<Arc<dyn Observer>>,
    recorder: Option<Recorder>,
    seeded: Seeded,
    /// The highest level that this node knows.
    knows: u32,
    effects: Effects,
    /// The last index that was applied, passed or restored.
    at: ReplicaPosition,
}

impl ShardMachine {
    /// A machine over an empty replica.
    pub(crate) fn new(
        node: NodeId,
        part: &Parts,
        clock: SharedClock,
        alarms: Alarms,
        hashes: Arc<StateHashes>,
        config: &EngineConfig,
    ) -> Self {
        let Parts { replica, events, desks, leases, subscribers, .. } = part.clone();
        let (observer, seeded) = (config.observer.clone(), Seeded::of(config));
        let at = ReplicaPosition { node, shard: replica.read().shard.id(), index: 0, term: 0 };
        if let Some(observer) = &observer {
            observer.began(node, &replica.read().shard);
        }
        let effects = Effects::default();
        let knows = config.level;
        Self {
            replica,
            events,
            desks,
            leases,
            subscribers,
            clock,
            alarms,
            hashes,
            observer,
            recorder: None,
            seeded,
            knows,
            effects,
            at,
        }
    }

    /// The same machine, reporting its figures.
    pub(crate) fn recording(self, recorder: Option<Recorder>) -> Self {
        Self { recorder, ..self }
    }

    /// What only the leader does: leases and desks. Both are empty elsewhere.
    fn lead(&self, events: &[Event]) {
        let now_us = self.clock.monotonic_us();
        let mut look = false;
        let mut owes = false;
        for event in events {
            match &event.kind {
                EventKind::SessionOpened { agent, epoch } => {
                    let desk = Desk { agent: *agent, epoch: *epoch };
                    look |= self.leases.opened(desk, &[*epoch], now_us);
                }
                EventKind::DeviceJoined { agent, epoch, live } => {
                    look |= self.leases.opened(Desk { agent: *agent, epoch: *epoch }, live, now_us);
                }
                EventKind::DeviceLeft { agent, epoch, .. } => {
                    self.leases.left(Desk { agent: *agent, epoch: *epoch });
                }
                EventKind::LeaseLost { agent, epoch } => self.leases.closed(*agent, *epoch),
                EventKind::TransferStarted { target: TransferTarget::Touchpoint(_), .. }
                | EventKind::Recalled { .. } => owes = true,
                _ => {}
            }
        }
        if look {
            self.desks.look_at_leases();
        }
        if owes {
            self.desks.owes();
        }
        self.desks.deliver(events, |conversation| self.replica.read().shard.conversation(conversation));
    }
}

impl ShardMachine {
    /// A move of a domain is over here: it has gone, or goes on.
    fn moved(&self, domain: DomainId) {
        // Before the replica is held: who takes what waits for a desk holds the desks first.
        let leading = self.desks.leading();
        let replica = self.replica.read();
        let (leases, owes) = match replica.shard.whereabouts(domain) {
            Whereabouts::Gone(_) => {
                drop(replica);
                self.events.departed(domain);
                self.subscribers.depart(domain);
                self.leases.depart(domain);
                self.desks.depart(domain);
                return;
            }
            Whereabouts::Here if leading => (replica.shard.leases(), replica.shard.owes()),
            _ => return,
        };
        drop(replica);
        let now_us = self.clock.monotonic_us();
        // Each has a whole lease to be heard of here.
        for (agent, epoch) in leases.into_iter().filter(|(agent, _)| agent.domain == domain) {
            self.leases.known(Desk { agent, epoch }, now_us);
        }
        self.desks.look_at_leases();
        if owes {
            self.desks.owes();
        }
    }
}

/// Why a node stops that cannot read what was committed. Others can: to pass over it would part this
/// replica from theirs.
pub(crate) fn unreadable(error: &str) -> String {
    format!("a command that this release cannot read ({error}): start the release that the others run")
}

impl StateMachine for ShardMachine {
    fn ready(&mut self) -> BoxFuture<'static, ()> {
        let events = self.events.clone();
        async move { events.ready().await }.boxed()
    }

    fn apply(&mut self, at: BatchPosition, batch: &Batch) -> Result<Vec<Vec<u8>>, String> {
        let mut effects = std::mem::take(&mut self.effects);
        effects.clear();
        self.at = ReplicaPosition { index: at.index, term: at.term, ..self.at };
        let mut replica = self.replica.write();
        replica.index = Some(at.index);
        let before = replica.shard.now();
        let (mut moved, mut records) = (Vec::new(), Vec::new());
        let mut apply = |ordinal: usize, command: &Vec<u8>| -> Result<Vec<u8>, String> {
            let last_of_batch = ordinal + 1 == batch.commands.len();
            let ordinal = u32::try_from(ordinal).unwrap_or(u32::MAX);
            let request = Request::decode(command).map_err(|error| {
                let error = error.to_string();
                if let Some(observer) = &self.observer {
                    observer.undecodable(self.at, ordinal, &error);
                }
                unreadable(&error)
            })?;
            feature_level::check_command(&request.command, self.knows).map_err(|error| error.to_string())?;
            let position = Position { index: at.index, ordinal };
            let time = LogTime(batch.time_us);
            let entry = Entry { position, time, wall_ms: batch.wall_ms, request };
            let before = effects.events.len();
            let outcome = replica.shard.apply(&entry, &mut effects);
            if let (Command::Move(part), Ok(_)) = (&entry.request.command, &outcome)
                && let MovePart::End { .. } = **part
            {
                moved.push(entry.request.domain);
            }
            if let Some(observer) = &self.observer {
                observer.applied(&Applied {
                    node: self.at.node,
                    term: at.term,
                    entry: &entry,
                    outcome: &outcome,
                    events: &effects.events[before..],
                    shard: &replica.shard,
                    batch_len: batch.commands.len(),
                    last_of_batch,
                });
            }
            if let Command::Move(_) = entry.request.command {
                // Events of before: they are stored, and nothing follows from them any more.
                records.extend(effects.events.drain(before..));
            }
            // A tick without events changes nothing, and must not ask for another census.
            if let Some(recorder) = &mut self.recorder
                && (effects.events.len() > before || !matches!(entry.request.command, Command::Tick))
            {
                recorder.note(&effects.events[before..], &replica.shard);
            }
            Ok(codec::encode(&ShardAnswer::Ok(outcome)))
        };
        let commands = batch.commands.iter().enumerate();
        let answers: Result<_, String> = commands.map(|(ordinal, command)| apply(ordinal, command)).collect();
        let answers = answers?;
        replica.size.took(batch.commands.iter().map(|command| command.len() as u64).sum());
        let (next, pending) = (replica.shard.next_deadline(), replica.shard.is_pending());
        if batch.commands.is_empty()
            && let Some(observer) = &self.observer
        {
            observer.passed(self.at, &replica.shard);
        }
        if self.hashes.is_due(before, replica.shard.now()) {
            self.hashes.take(replica.shard.id(), at.index, replica.shard.freeze());
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.count(&replica.shard);
        }
        drop(replica);

        self.events.append(&records);
        self.events.append(&effects.events);
        moved.into_iter().for_each(|domain| self.moved(domain));
        self.subscribers.deliver(&effects.events);
        let leading = self.desks.leading();
        if leading {
            self.lead(&effects.events);
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.report(leading, self.clock.wall_ms());
        }
        self.desks.pace(next, pending);
        for alarm in &effects.alarms {
            let Alarm::Quarantined { domain, reason } = alarm;
            self.alarms.raise(format!(
                "{domain} is quarantined after a fault: {reason}; its other commands are refused, \
                 report it with the log around index {}",
                at.index
            ));
        }
        self.effects = effects;
        Ok(answers)
    }

    fn passed(&mut self, at: BatchPosition) {
        self.at = ReplicaPosition { index: at.index, term: at.term, ..self.at };
        let mut replica = self.replica.write();
        replica.index = Some(at.index);
        if let Some(observer) = &self.observer {
            observer.passed(self.at, &replica.shard);
        }
    }

    fn snapshot(&mut self) -> BoxFuture<'static, std::io::Result<Vec<u8>>> {
        let mut replica = self.replica.write();
        if let Some(observer) = &self.observer {
            observer.snapshot(self.at, &replica.shard);
        }
        let (then, frozen) = (replica.size.moment(), replica.shard.freeze());
        drop(replica);
        let (replica, alarms) = (self.replica.clone(), self.alarms.clone());
        let events = self.events.clone();
        let flushed = !self.seeded.has(SeededBug::EventsAfterSnapshotLost);
        async move {
            if flushed {
                events.flush().await?;
            }
            let record = encode(&frozen).await;
            if let Some(much) = replica.counted(then, record.len() as u64) {
                alarms.raise(much);
            }
            Ok(record)
        }
        .boxed()
    }

    fn restore(&mut self, at: BatchPosition, snapshot: &[u8]) -> Result<(), String> {
        let mut shard = Shard::decode(snapshot).map_err(|error| error.to_string())?;
        feature_level::check(shard.level(), self.knows).map_err(|error| error.to_string())?;
        let domains = shard.domains();
        let mut replica = self.replica.write();
        if shard.id() != replica.shard.id() {
            return Err(format!("the snapshot is of {}, this is {}", shard.id(), replica.shard.id()));
        }
        if let Some(bug) = replica.bug {
            shard.plant(bug);
        }
        replica.shard = shard;
        replica.index = Some(at.index);
        let (id, now) = (replica.shard.id(), replica.size.moment());
        if let Some(much) = replica.size.counted(id, now, snapshot.len() as u64) {
            self.alarms.raise(much);
        }
        self.at = ReplicaPosition { index: at.index, term: at.term, ..self.at };
        if let Some(observer) = &self.observer {
            observer.restored(self.at, &replica.shard);
        }
        drop(replica);
        for domain in &domains {
            if let Some(reason) = &domain.quarantined {
                self.alarms.raise(format!("{} is quarantined since an earlier fault: {reason}", domain.id));
            }
        }
        self.events.restored(&domains);
        self.subscribers.skipped();
        Ok(())
    }

    fn log_time_us(&self) -> u64 {
        self.replica.read().shard.now().0
    }
}
