//! A node comes back with an older copy of its disk, or with an empty one, and without what it had confirmed since.
//!
//! What no cluster survives is not drawn (docs/contribute/decisions/0045): all others know of a start that the copy lacks, they keep what
//! they have, there is one such node at a time, and the next one comes when it has all again. In a run in which members
//! come and go it could be the only replica of a shard, so there it does not happen.

use super::partitions::list;
use super::{Begun, Fault, Shared, Stage};
use crate::plan::COUNT_START;
use crate::world::Place;
use consensus::NodeId;
use consensus::disk::MemDisk;
use std::time::Duration;

/// Probability that the folder is emptied instead.
const EMPTIED: f64 = 0.25;
/// Probability that those who could elect a leader without what the node had confirmed get to try it.
const TEMPTED: f64 = 0.6;
/// All nodes see each other for so long before the copy is put back, and after it until the fault is over.
const SETTLED: Duration = Duration::from_secs(2);
/// A running node has counted a start after so long without a fault, and all know it: the count under way at the copy,
/// the next one, and their writes.
const COUNTED: Duration = COUNT_START.saturating_mul(3);
/// No copy is put back if the others do not know of a later start by then.
const PATIENCE: Duration = Duration::from_secs(20);
/// What nodes say of one that has less than it had confirmed.
const REDUCED: &str = "votes for nobody";

/// A node whose disk was copied.
pub(super) struct OldCopy {
    node: NodeId,
    copy: MemDisk,
    lasts: Duration,
    phase: Phase,
    /// Nodes that are held down, besides this one.
    down: Vec<NodeId>,
    /// Since when all nodes see each other.
    settled: Option<Duration>,
    noticed: bool,
}

enum Phase {
    /// Down until this moment; the others will know of the start that follows.
    Restarting(Duration),
    /// All are to hear of that start, up to this moment.
    Known(Duration),
    /// The node runs on, and all are to hear of a start that it counts, up to this moment.
    Counting(Duration),
    /// The node and just so many others that they are a majority work alone, until this moment.
    Alone(Duration),
    /// The node is back with the copy, and those who worked with it are down, until this moment.
    Tempted(Duration),
    /// It is brought up to date.
    Back,
}

pub(super) fn begin(stage: &mut Stage<'_>, lasts: Duration) -> Begun {
    let node = choose(stage)?;
    let copy = if stage.draw.chance(EMPTIED) { MemDisk::new() } else { stage.world.disk(node).fork() };
    stage.note(&format!("{node}'s disk is copied, and the node killed"));
    stage.kill(node);
    let phase = Phase::Restarting(stage.now() + stage.draw.millis(10, 1_000));
    Some(Box::new(OldCopy::new(node, copy, lasts, phase)))
}

/// The node whose disk is copied now, if the cluster is in a state for that.
pub(super) fn choose(stage: &mut Stage<'_>) -> Option<NodeId> {
    if stage.shared.members_change || stage.shared.copied {
        return None;
    }
    let node = stage.victim()?;
    if !all_see_each_other(stage) {
        return None;
    }
    stage.shared.copied = true;
    Some(node)
}

fn all_see_each_other(stage: &Stage<'_>) -> bool {
    stage.world.nodes().into_iter().all(|node| {
        stage.is_up(node)
            && stage.world.seen_by(node).is_some_and(|seen| seen.nodes.iter().all(|other| other.reachable))
    })
}

impl OldCopy {
    fn new(node: NodeId, copy: MemDisk, lasts: Duration, phase: Phase) -> Self {
        Self { node, copy, lasts, phase, down: Vec::new(), settled: None, noticed: false }
    }

    /// Of a node that runs on after the copy.
    pub(super) fn of_running(node: NodeId, copy: MemDisk, lasts: Duration, now: Duration) -> Self {
        Self::new(node, copy, lasts, Phase::Counting(now + PATIENCE))
    }

    fn later_start_is_known(&mut self, stage: &Stage<'_>) -> bool {
        if matches!(self.phase, Phase::Counting(_)) {
            self.has_counted(stage)
        } else {
            self.is_settled(stage)
        }
    }

    /// Whether no fault has kept a counted start from a disk or from a peer for long enough.
    fn has_counted(&mut self, stage: &Stage<'_>) -> bool {
        let Shared { links, disks, outages, .. } = &*stage.shared;
        let is_calm = links.are_sound_between_nodes() && disks.are_sound() && !outages.has_disk_faults();
        if !is_calm || !all_see_each_other(stage) {
            self.settled = None;
            return false;
        }
        stage.now() >= *self.settled.get_or_insert(stage.now()) + COUNTED
    }

    /// Whether all nodes have seen each other for a while.
    fn is_settled(&mut self, stage: &Stage<'_>) -> bool {
        let now = stage.now();
        if !all_see_each_other(stage) {
            self.settled = None;
            return false;
        }
        now >= *self.settled.get_or_insert(now) + SETTLED
    }

    /// Takes nodes down, beside others that faults may want down.
    fn take_down(&mut self, stage: &mut Stage<'_>, nodes: Vec<NodeId>) {
        for node in &nodes {
            stage.crash(*node);
        }
        self.down = nodes;
    }

    fn let_up(&mut self, stage: &mut Stage<'_>) {
        for node in self.down.drain(..) {
            stage.release(node);
        }
    }

    /// All others know of a start that the copy lacks: it is put back now, or after work that a minority misses.
    fn use_copy(&mut self, stage: &mut Stage<'_>) {
        if !stage.draw.chance(TEMPTED) {
            self.put_back(stage);
            self.phase = Phase::Back;
            return;
        }
        let mut others = stage.world.nodes();
        others.retain(|node| *node != self.node);
        let away = stage.some(&others, others.len() / 2);
        self.take_down(stage, away);
        self.phase = Phase::Alone(stage.now() + stage.draw.millis(1_000, 4_000));
    }

    fn put_back(&mut self, stage: &mut Stage<'_>) {
        stage.crash(self.node);
        let copy = std::mem::take(&mut self.copy);
        let emptied = copy.bytes() == 0;
        stage.replace_disk(self.node, copy);
        stage.shared.put_back = true;
        if emptied {
            stage.count("emptied");
            stage.done(&format!("{}'s disk is empty", self.node));
        } else {
            stage.done(&format!("{} has an older copy of its disk", self.node));
        }
        stage.release(self.node);
        self.settled = None;
    }

    /// Whether the node says that it may have less than it had confirmed.
    fn is_reduced(&self, stage: &Stage<'_>) -> bool {
        let seen = stage.world.seen_by(self.node);
        seen.is_some_and(|seen| seen.alarms.iter().any(|alarm| alarm.text.contains(REDUCED)))
    }

    fn over(stage: &mut Stage<'_>) -> bool {
        stage.shared.copied = false;
        stage.shared.put_back = false;
        true
    }
}

impl Fault for OldCopy {
    fn step(&mut self, stage: &mut Stage<'_>) -> bool {
        let now = stage.now();
        match self.phase {
            Phase::Restarting(until) if now >= until => {
                stage.release(self.node);
                self.phase = Phase::Known(now + PATIENCE);
            }
            Phase::Known(until) | Phase::Counting(until) => {
                if self.later_start_is_known(stage) {
                    self.use_copy(stage);
                } else if now >= until {
                    stage.count("given-up");
                    return Self::over(stage);
                }
            }
            Phase::Alone(until) if now >= until => {
                let mut rest = stage.world.nodes();
                rest.retain(|node| *node != self.node && !self.down.contains(node));
                let away = std::mem::take(&mut self.down);
                self.take_down(stage, rest);
                self.put_back(stage);
                for node in away {
                    stage.release(node);
                }
                let down: Vec<Place> = self.down.iter().copied().map(Place::Node).collect();
                stage.count("tempted");
                stage.note(&format!("{} lose power, and have what it lacks", list(&down)));
                self.phase = Phase::Tempted(now + self.lasts.max(SETTLED));
            }
            Phase::Tempted(until) if now >= until => {
                self.let_up(stage);
                self.phase = Phase::Back;
            }
            Phase::Back => {
                let reduced = self.is_reduced(stage);
                if reduced && !self.noticed {
                    self.noticed = true;
                    stage.count("noticed");
                }
                if self.is_settled(stage) && !reduced {
                    stage.note(&format!("{} has all again", self.node));
                    return Self::over(stage);
                }
            }
            Phase::Restarting(_) | Phase::Alone(_) | Phase::Tempted(_) => {}
        }
        false
    }
}
