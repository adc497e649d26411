//! A node comes back with an older copy of its disk, or with an empty one, and without what it had confirmed since.
//!
//! What no cluster survives is not drawn (docs/contribute/decisions/0045): all others know of a start that the copy lacks, they keep what
//! they have, there is one such node at a time, and the next one comes when it has all again. In a run in which members
//! come and go it could be the only replica of a shard, so there it does not happen.

use super::partitions::list;
use super::{Begun, Context, Fault, Shared};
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

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = choose(context)?;
    let copy = if context.draw.chance(EMPTIED) { MemDisk::new() } else { context.world.disk(node).fork() };
    context.note(&format!("{node}'s disk is copied, and the node killed"));
    context.kill(node);
    let phase = Phase::Restarting(context.now() + context.draw.millis(10, 1_000));
    Some(Box::new(OldCopy::new(node, copy, lasts, phase)))
}

/// The node whose disk is copied now, if the cluster is in a state for that.
pub(super) fn choose(context: &mut Context<'_>) -> Option<NodeId> {
    if context.shared.members_change || context.shared.copied {
        return None;
    }
    let node = context.victim()?;
    if !all_see_each_other(context) {
        return None;
    }
    context.shared.copied = true;
    Some(node)
}

fn all_see_each_other(context: &Context<'_>) -> bool {
    context.world.nodes().into_iter().all(|node| {
        context.is_up(node)
            && context.world.seen_by(node).is_some_and(|seen| seen.nodes.iter().all(|other| other.reachable))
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

    fn later_start_is_known(&mut self, context: &Context<'_>) -> bool {
        if matches!(self.phase, Phase::Counting(_)) {
            self.has_counted(context)
        } else {
            self.is_settled(context)
        }
    }

    /// Whether no fault has kept a counted start from a disk or from a peer for long enough.
    fn has_counted(&mut self, context: &Context<'_>) -> bool {
        let Shared { links, disks, outages, .. } = &*context.shared;
        let is_calm = links.are_sound_between_nodes() && disks.are_sound() && !outages.has_disk_faults();
        if !is_calm || !all_see_each_other(context) {
            self.settled = None;
            return false;
        }
        context.now() >= *self.settled.get_or_insert(context.now()) + COUNTED
    }

    /// Whether all nodes have seen each other for a while.
    fn is_settled(&mut self, context: &Context<'_>) -> bool {
        let now = context.now();
        if !all_see_each_other(context) {
            self.settled = None;
            return false;
        }
        now >= *self.settled.get_or_insert(now) + SETTLED
    }

    /// Takes nodes down, beside others that faults may want down.
    fn take_down(&mut self, context: &mut Context<'_>, nodes: Vec<NodeId>) {
        for node in &nodes {
            context.crash(*node);
        }
        self.down = nodes;
    }

    fn let_up(&mut self, context: &mut Context<'_>) {
        for node in self.down.drain(..) {
            context.release(node);
        }
    }

    /// All others know of a start that the copy lacks: it is put back now, or after work that a minority misses.
    fn use_copy(&mut self, context: &mut Context<'_>) {
        if !context.draw.chance(TEMPTED) {
            self.put_back(context);
            self.phase = Phase::Back;
            return;
        }
        let mut others = context.world.nodes();
        others.retain(|node| *node != self.node);
        let away = context.some(&others, others.len() / 2);
        self.take_down(context, away);
        self.phase = Phase::Alone(context.now() + context.draw.millis(1_000, 4_000));
    }

    fn put_back(&mut self, context: &mut Context<'_>) {
        context.crash(self.node);
        let copy = std::mem::take(&mut self.copy);
        let emptied = copy.bytes() == 0;
        context.replace_disk(self.node, copy);
        context.shared.put_back = true;
        if emptied {
            context.count("emptied");
            context.done(&format!("{}'s disk is empty", self.node));
        } else {
            context.done(&format!("{} has an older copy of its disk", self.node));
        }
        context.release(self.node);
        self.settled = None;
    }

    /// Whether the node says that it may have less than it had confirmed.
    fn is_reduced(&self, context: &Context<'_>) -> bool {
        let seen = context.world.seen_by(self.node);
        seen.is_some_and(|seen| seen.alarms.iter().any(|alarm| alarm.text.contains(REDUCED)))
    }

    fn over(context: &mut Context<'_>) -> bool {
        context.shared.copied = false;
        context.shared.put_back = false;
        true
    }
}

impl Fault for OldCopy {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        match self.phase {
            Phase::Restarting(until) if now >= until => {
                context.release(self.node);
                self.phase = Phase::Known(now + PATIENCE);
            }
            Phase::Known(until) | Phase::Counting(until) => {
                if self.later_start_is_known(context) {
                    self.use_copy(context);
                } else if now >= until {
                    context.count("given-up");
                    return Self::over(context);
                }
            }
            Phase::Alone(until) if now >= until => {
                let mut rest = context.world.nodes();
                rest.retain(|node| *node != self.node && !self.down.contains(node));
                let away = std::mem::take(&mut self.down);
                self.take_down(context, rest);
                self.put_back(context);
                for node in away {
                    context.release(node);
                }
                let down: Vec<Place> = self.down.iter().copied().map(Place::Node).collect();
                context.count("tempted");
                context.note(&format!("{} lose power, and have what it lacks", list(&down)));
                self.phase = Phase::Tempted(now + self.lasts.max(SETTLED));
            }
            Phase::Tempted(until) if now >= until => {
                self.let_up(context);
                self.phase = Phase::Back;
            }
            Phase::Back => {
                let reduced = self.is_reduced(context);
                if reduced && !self.noticed {
                    self.noticed = true;
                    context.count("noticed");
                }
                if self.is_settled(context) && !reduced {
                    context.note(&format!("{} has all again", self.node));
                    return Self::over(context);
                }
            }
            Phase::Restarting(_) | Phase::Alone(_) | Phase::Tempted(_) => {}
        }
        false
    }
}
