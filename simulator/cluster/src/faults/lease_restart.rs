//! A voter is killed and restarts immediately, while a leader's lease depends on its acknowledgement.
//!
//! First the leader has just so many others left that they are a majority, then nobody. The rest want a leader all the
//! while, and need one vote: that of the voter, which may have forgotten whom it follows.

use super::partitions::{between, list};
use super::{Begun, Context, Fault};
use crate::world::{Order, Place};
use consensus::NodeId;
use std::time::Duration;

/// Probability that it is asked at a step.
const ASKED: f64 = 0.25;
/// A leader's lease has ended by then.
const LEASE: Duration = Duration::from_millis(500);

/// The leader of a group, cut off from a part of its voters and then from all.
pub(super) struct LeaseRestart {
    leader: NodeId,
    voter: NodeId,
    /// Those with whom the leader still has a majority.
    followers: Vec<Place>,
    cuts: Vec<(Place, Place)>,
    lasts: Duration,
    /// Until then the leader is asked for what it has.
    lease_until: Duration,
    phase: Phase,
}

enum Phase {
    /// The leader has its majority until this moment.
    Leading(Duration),
    /// It has nobody until this moment.
    Alone(Duration),
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let (group, leader) = context.leader()?;
    let seen = context.world.seen_by(leader)?;
    let shard = seen.shards.iter().find(|shard| shard.group == group && shard.leading)?;
    let voters: Vec<NodeId> =
        shard.replicas.iter().filter(|replica| replica.voter).map(|replica| replica.node).collect();
    let others: Vec<NodeId> =
        voters.iter().copied().filter(|node| *node != leader && context.is_up(*node)).collect();
    // With two voters nobody else can be elected; with all others down neither.
    if voters.len() < 3 || others.len() + 1 < voters.len() {
        return None;
    }
    let followers = context.some(&others, voters.len() / 2);
    let voter = *followers.first()?;
    let followers: Vec<Place> = followers.into_iter().map(Place::Node).collect();
    let one = Place::Node(leader);
    let mut away = context.node_places();
    away.retain(|place| *place != one && !followers.contains(place));
    let cuts = between(&[one], &away);
    for (from, to) in &cuts {
        context.cut(*from, *to);
    }
    context.note(&format!("{one} leads {group} with {} alone", list(&followers)));
    let phase = Phase::Leading(context.now() + context.draw.millis(500, 1_500));
    let lease_until = Duration::ZERO;
    Some(Box::new(LeaseRestart { leader, voter, followers, cuts, lasts, lease_until, phase }))
}

impl Fault for LeaseRestart {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        match self.phase {
            Phase::Leading(until) if now >= until => {
                let more = between(&[Place::Node(self.leader)], &self.followers);
                for (from, to) in &more {
                    context.cut(*from, *to);
                }
                self.cuts.extend(more);
                context.kill(self.voter);
                context.release(self.voter);
                context.done(&format!("{} is killed and starts, {} is cut off", self.voter, self.leader));
                self.lease_until = now + LEASE;
                self.phase = Phase::Alone(now + self.lasts);
            }
            Phase::Alone(until) if now >= until => {
                for (from, to) in self.cuts.drain(..) {
                    context.repair(from, to);
                }
                context.note("mended");
                return true;
            }
            Phase::Alone(_) if now < self.lease_until && context.draw.chance(ASKED) => {
                context.world.order(self.leader, Order::Read);
            }
            Phase::Leading(_) | Phase::Alone(_) => {}
        }
        false
    }
}
