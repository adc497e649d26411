//! Tracks the stored size of a shard's state, and decides which commands are refused when it is too large.
//!
//! Every snapshot is written, sent and read as a whole, so a node needs memory for some copies of its largest shard.
//! The state is counted with each snapshot; until the next one, what commands bring counts as if all of it stayed. Only
//! where that seems too much the state is counted again. What is refused is refused before it is proposed: replicas
//! need not agree.

use super::encode::encoded_bytes;
use super::machine::SharedReplica;
use crate::alarms::Alarms;
use consensus::env::SharedClock;
use routing::command::MovePart;
use routing::{Command, Rejected, ShardId};
use tokio::sync::Mutex;

/// A change of something that is there passes up to this size, so that settings can be made smaller in a full shard.
const SMALL_CHANGE_BYTES: usize = 16 << 10;
/// The next count waits for so many times as long as the last one took.
const PAUSE_PER_COUNT: u64 = 10;

/// What a command adds to a state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Adds {
    /// Nothing that counts, or something that must be possible always.
    Little,
    /// A conversation, which goes again.
    Work,
    /// Data that stays until it is deleted.
    Settings,
}

impl Adds {
    fn of(command: &Command, bytes: usize) -> Self {
        match command {
            Command::Start(_) => Self::Work,
            Command::CreateDomain { .. }
            | Command::CreateQueue { .. }
            | Command::CreateAgent { .. }
            | Command::CreateTouchpoint { .. } => Self::Settings,
            Command::Configure { change, .. } => Self::of(change, bytes),
            Command::Move(part) if matches!(**part, MovePart::Take { .. }) => Self::Settings,
            // A conversation that comes from another shard is somewhere already.
            Command::Move(_) | Command::Arrive(_) => Self::Little,
            _ if bytes > SMALL_CHANGE_BYTES => Self::Settings,
            _ => Self::Little,
        }
    }
}

/// The known size of a state, in bytes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StateSize {
    /// What it may be.
    limit: u64,
    /// What it was when it was counted last.
    counted: u64,
    /// Commands applied since the replica is here.
    taken: u64,
    /// Of these, those before it was counted.
    taken_then: u64,
}

/// A moment in the life of a replica, to which a count belongs.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Moment(u64);

impl StateSize {
    pub(crate) fn new(limit: u64) -> Self {
        Self { limit, counted: 0, taken: 0, taken_then: 0 }
    }

    /// Commands of so many bytes were applied.
    pub(crate) fn took(&mut self, bytes: u64) {
        self.taken = self.taken.saturating_add(bytes);
    }

    pub(crate) fn moment(&self) -> Moment {
        Moment(self.taken)
    }

    /// The state was so large then. What a person must know, if it has become much since it was counted last.
    pub(crate) fn counted(&mut self, shard: ShardId, Moment(then): Moment, bytes: u64) -> Option<String> {
        if then < self.taken_then {
            return None;
        }
        let before = std::mem::replace(&mut self.counted, bytes);
        self.taken_then = then;
        let half = self.limit / 2;
        let much = [(self.for_settings(), "nearly all"), (half, "more than half")];
        let (_, much) = much.into_iter().find(|(from, _)| before < *from && bytes >= *from)?;
        let limit = self.limit;
        Some(format!(
            "{shard} stores {much} of the {limit} bytes that it may. Delete queues, agents and touchpoints that nobody \
             needs, or move a domain to another shard (centralita ctl move); a full shard takes no new ones"
        ))
    }

    /// At most what it is now.
    fn at_most(&self) -> u64 {
        self.counted.saturating_add(self.taken - self.taken_then)
    }

    /// The rest is for conversations.
    fn for_settings(&self) -> u64 {
        self.limit / 8 * 7
    }

    /// What the state may be for something to be added.
    fn limit_for(&self, adds: Adds) -> u64 {
        match adds {
            Adds::Little => u64::MAX,
            Adds::Work => self.limit,
            Adds::Settings => self.for_settings(),
        }
    }
}

/// Counts a shard's state for a command, once at a time.
pub(crate) struct Counting {
    clock: SharedClock,
    alarms: Alarms,
    last: Mutex<Option<LastCount>>,
}

#[derive(Clone, Copy)]
struct LastCount {
    ended_us: u64,
    took_us: u64,
}

impl Counting {
    pub(crate) fn new(clock: SharedClock, alarms: Alarms) -> Self {
        Self { clock, alarms, last: Mutex::default() }
    }

    /// Refuses a command that adds to a state which is too large for that.
    pub(crate) async fn check(
        &self,
        replica: &SharedReplica,
        command: &Command,
        bytes: usize,
    ) -> Result<(), Rejected> {
        let adds = Adds::of(command, bytes);
        if adds == Adds::Little {
            return Ok(());
        }
        let refusal = || {
            let replica = replica.read();
            let limit = replica.size.limit_for(adds);
            (replica.size.at_most() > limit).then(|| full(replica.shard.id(), limit))
        };
        if refusal().is_none() {
            return Ok(());
        }
        let mut last = self.last.lock().await;
        let began_us = self.clock.monotonic_us();
        let rested =
            |last: LastCount| began_us.saturating_sub(last.ended_us) >= PAUSE_PER_COUNT * last.took_us;
        if last.is_none_or(rested) {
            let (moment, frozen) = replica.freeze_to_count();
            if let Some(much) = replica.counted(moment, encoded_bytes(&frozen).await) {
                self.alarms.raise(much);
            }
            let ended_us = self.clock.monotonic_us();
            *last = Some(LastCount { ended_us, took_us: ended_us.saturating_sub(began_us) });
        }
        refusal().map_or(Ok(()), Err)
    }
}

fn full(shard: ShardId, limit: u64) -> Rejected {
    let remedy = "so many bytes may be stored. Delete queues, agents and touchpoints that nobody needs, or move a domain \
                  to another shard (centralita ctl move)";
    Rejected::Full { what: shard.to_string(), limit, remedy: remedy.to_owned() }
}
