//! Desk leases, which the shard's leader monitors in real time.
//!
//! Hearing of a desk only notes the time; the order of expiries is put right when one is looked
//! at. So a heartbeat costs one look-up, and each lease is looked at once per lease time.

use consensus::NodeId;
use routing::command::Desk;
use routing::{AgentId, DomainId, Epoch};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Why a lease ran out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Silence {
    /// The node that carried the desk was there, the desk was not heard of.
    Agent,
    /// The node that carried the desk could not be reached.
    Node,
}

#[derive(Debug)]
struct Lease {
    heard_us: u64,
    /// The node that carries the desk, once it is known.
    desk_sessions: Option<NodeId>,
    silence: Silence,
    /// When it is looked at next.
    look_us: u64,
}

#[derive(Debug, Default)]
struct Table {
    armed: bool,
    /// One for each device of an agent.
    leases: BTreeMap<Desk, Lease>,
    /// When to look at a lease; one entry per lease.
    looks: BTreeSet<(u64, Desk)>,
    /// When the present wave of losses started, and how many it may still have.
    wave: Option<(u64, usize)>,
}

/// Length of a wave of losses. Agents whose node was cut off lose their leases together; their work is
/// offered to others wave by wave, and who comes back meanwhile keeps what is its own.
const WAVE_US: u64 = 100_000;

/// The leases of one shard; empty unless this node leads it.
#[derive(Debug)]
pub(crate) struct Leases {
    lease_us: u64,
    table: Mutex<Table>,
}

impl Leases {
    pub(crate) fn new(lease_us: u64) -> Self {
        Self { lease_us, table: Mutex::default() }
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.table.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// This node leads from now on: leases opened from now on are noted. The live ones of the
    /// state follow by [`Leases::known`], each with its whole time.
    pub(crate) fn arm(&self) {
        *self.table() = Table { armed: true, ..Table::default() };
    }

    /// This node leads no more.
    pub(crate) fn disarm(&self) {
        *self.table() = Table::default();
    }

    /// A moment whose leases have run out now.
    pub(crate) fn long_ago(&self, now_us: u64) -> u64 {
        now_us.saturating_sub(self.lease_us)
    }

    /// A session is live from now on, with its whole time, and of its agent's others those alone that are among these.
    /// True if the next look may have changed.
    pub(crate) fn opened(&self, desk: Desk, live: &[Epoch], now_us: u64) -> bool {
        let mut table = self.table();
        table.drop_of(desk.agent, |epoch| !live.contains(&epoch));
        table.armed && table.add(desk, now_us, self.lease_us)
    }

    /// A session of the state is live, with its whole time. True if the next look may have changed. The caller holds the
    /// state meanwhile: what ends the session is noted after it.
    pub(crate) fn known(&self, desk: Desk, now_us: u64) -> bool {
        let mut table = self.table();
        table.armed && table.add(desk, now_us, self.lease_us)
    }

    /// An agent's last lease ended by a committed entry: all up to this epoch are over.
    pub(crate) fn closed(&self, agent: AgentId, epoch: Epoch) {
        self.table().drop_of(agent, |one| one <= epoch);
    }

    /// One of an agent's leases ended by a committed entry.
    pub(crate) fn left(&self, desk: Desk) {
        self.table().drop_of(desk.agent, |one| one == desk.epoch);
    }

    /// A domain has gone to another shard, and its leases are watched over there.
    pub(crate) fn depart(&self, domain: DomainId) {
        let mut table = self.table();
        let gone: Vec<AgentId> =
            table.leases.keys().map(|desk| desk.agent).filter(|agent| agent.domain == domain).collect();
        for agent in gone {
            table.drop_of(agent, |_| true);
        }
    }

    /// A desk was heard of, at this node.
    pub(crate) fn heard(&self, agent: AgentId, epoch: Epoch, desk_sessions: NodeId, now_us: u64) {
        if let Some(lease) = self.table().leases.get_mut(&Desk { agent, epoch }) {
            lease.heard_us = now_us;
            lease.desk_sessions = Some(desk_sessions);
            lease.silence = Silence::Agent;
        }
    }

    /// A node disappeared: its desks get a whole lease to come elsewhere.
    pub(crate) fn front_lost(&self, desk_sessions: NodeId, now_us: u64) {
        for lease in self.table().leases.values_mut() {
            if lease.desk_sessions == Some(desk_sessions) {
                lease.heard_us = now_us;
                lease.silence = Silence::Node;
            }
        }
    }

    /// Leases that ran out by now, at most `count_max` in a tenth of a second. They stay, and run out
    /// again after another lease, until a committed entry closes them.
    pub(crate) fn expired(&self, now_us: u64, count_max: usize) -> Vec<(Desk, Silence)> {
        let mut table = self.table();
        let (began_us, left) =
            table.wave.filter(|(at_us, _)| now_us < at_us + WAVE_US).unwrap_or((now_us, count_max));
        let mut expired = Vec::new();
        while let Some(&(at_us, desk)) = table.looks.first()
            && at_us <= now_us
            && expired.len() < left
        {
            table.looks.pop_first();
            let Some(lease) = table.leases.get_mut(&desk) else { continue };
            if lease.heard_us + self.lease_us <= now_us {
                expired.push((desk, lease.silence));
                lease.heard_us = now_us;
            }
            let next_us = lease.heard_us + self.lease_us;
            lease.look_us = next_us;
            table.looks.insert((next_us, desk));
        }
        table.wave = Some((began_us, left - expired.len()));
        expired
    }

    /// When to look next.
    pub(crate) fn next_look_us(&self) -> Option<u64> {
        let table = self.table();
        let wave_us = table.wave.filter(|(_, left)| *left == 0).map_or(0, |(at_us, _)| at_us + WAVE_US);
        table.looks.first().map(|(at_us, _)| wave_us.max(*at_us))
    }

    pub(crate) fn len(&self) -> usize {
        self.table().leases.len()
    }
}

impl Table {
    /// Whether it is the first one to look at.
    fn add(&mut self, desk: Desk, now_us: u64, lease_us: u64) -> bool {
        if self.leases.contains_key(&desk) {
            return false;
        }
        let first = self.looks.is_empty();
        let look_us = now_us + lease_us;
        let lease = Lease { heard_us: now_us, desk_sessions: None, silence: Silence::Agent, look_us };
        self.leases.insert(desk, lease);
        self.looks.insert((look_us, desk));
        first
    }

    fn drop_of(&mut self, agent: AgentId, which: impl Fn(Epoch) -> bool) {
        let of_agent = Desk { agent, epoch: Epoch(0) }..=Desk { agent, epoch: Epoch(u64::MAX) };
        let gone = self.leases.range(of_agent).filter(|(desk, _)| which(desk.epoch));
        let gone: Vec<(u64, Desk)> = gone.map(|(desk, lease)| (lease.look_us, *desk)).collect();
        for (look_us, desk) in gone {
            self.leases.remove(&desk);
            self.looks.remove(&(look_us, desk));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use routing::DomainId;

    const FRONT: NodeId = NodeId(2);

    fn agent(number: u64) -> AgentId {
        AgentId::new(DomainId(1), number)
    }

    fn desk(number: u64, epoch: u64) -> Desk {
        Desk { agent: agent(number), epoch: Epoch(epoch) }
    }

    /// The only session of this agent.
    fn alone(leases: &Leases, number: u64, epoch: u64, now_us: u64) -> bool {
        leases.opened(desk(number, epoch), &[Epoch(epoch)], now_us)
    }

    fn armed() -> Leases {
        let leases = Leases::new(10);
        leases.arm();
        leases
    }

    #[test]
    fn a_silent_desk_loses_its_lease_and_a_heard_one_keeps_it() {
        let leases = armed();
        assert!(alone(&leases, 1, 1, 0));
        assert!(!alone(&leases, 2, 1, 0));
        leases.heard(agent(2), Epoch(1), FRONT, 6);
        assert_eq!(leases.next_look_us(), Some(10));
        assert!(leases.expired(9, 10).is_empty());
        assert_eq!(leases.expired(10, 10), [(desk(1, 1), Silence::Agent)]);
        assert_eq!(leases.expired(16, 10).len(), 1, "the other one, ten after it was heard of");
        assert_eq!(leases.expired(20, 10).len(), 1, "again, until an entry closes it");
        leases.closed(agent(1), Epoch(1));
        leases.closed(agent(2), Epoch(1));
        assert!(leases.expired(1_000, 10).is_empty());
        assert_eq!(leases.next_look_us(), None);
    }

    #[test]
    fn a_lost_front_gives_its_desks_a_whole_lease() {
        let leases = armed();
        alone(&leases, 1, 1, 0);
        leases.heard(agent(1), Epoch(1), FRONT, 1);
        leases.front_lost(FRONT, 9);
        assert!(leases.expired(18, 10).is_empty());
        let (_, silence) = leases.expired(19, 10)[0];
        assert_eq!(silence, Silence::Node);
    }

    #[test]
    fn an_older_epoch_neither_renews_nor_closes() {
        let leases = armed();
        alone(&leases, 1, 2, 0);
        leases.heard(agent(1), Epoch(1), FRONT, 9);
        leases.closed(agent(1), Epoch(1));
        assert_eq!(leases.expired(10, 10).len(), 1);
    }

    #[test]
    fn each_device_has_its_own() {
        let leases = armed();
        assert!(alone(&leases, 1, 1, 0));
        assert!(!leases.opened(desk(1, 2), &[Epoch(1), Epoch(2)], 4));
        leases.heard(agent(1), Epoch(1), FRONT, 8);
        assert_eq!(leases.expired(14, 10), [(desk(1, 2), Silence::Agent)], "the other one was heard of");
        leases.left(desk(1, 2));
        assert_eq!((leases.expired(18, 10), leases.len()), (vec![(desk(1, 1), Silence::Agent)], 1));
        leases.opened(desk(1, 3), &[Epoch(1), Epoch(3)], 18);
        // The oldest goes when there are too many, and all but the new one where there may be one alone.
        leases.opened(desk(1, 4), &[Epoch(3), Epoch(4)], 18);
        assert_eq!(leases.len(), 2);
        alone(&leases, 1, 5, 18);
        assert_eq!(leases.expired(28, 10), [(desk(1, 5), Silence::Agent)]);
        leases.closed(agent(1), Epoch(7));
        assert_eq!(leases.len(), 0);
    }

    #[test]
    fn nothing_is_noted_while_another_node_leads() {
        let leases = Leases::new(10);
        alone(&leases, 1, 1, 0);
        assert_eq!(leases.len(), 0);
    }

    #[test]
    fn leases_are_lost_at_a_bounded_rate() {
        let leases = armed();
        for number in 0..10 {
            alone(&leases, number, 1, 0);
        }
        let expired = |now_us| {
            let expired = leases.expired(now_us, 4);
            expired.iter().for_each(|(desk, _)| leases.closed(desk.agent, desk.epoch));
            expired.len()
        };
        assert_eq!([expired(10), expired(11), expired(9 + WAVE_US)], [4, 0, 0]);
        assert_eq!(leases.next_look_us(), Some(10 + WAVE_US));
        for number in 4..8 {
            // One that is back meanwhile keeps its lease.
            leases.heard(agent(number), Epoch(1), FRONT, 5 + WAVE_US);
        }
        assert_eq!([expired(10 + WAVE_US), expired(20 + WAVE_US)], [2, 2]);
    }
}
