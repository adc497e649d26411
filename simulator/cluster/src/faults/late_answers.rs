//! Delays the followers' responses to their leader for longer than an election takes.
//!
//! First they only lag, until the leader's lease has ended and it appends no more. Then the followers hear nothing of it
//! and elect another. The old answers arrive before the news of that, and the former leader is asked for its state.

use super::partitions::list;
use super::{Begun, Context, Fault};
use crate::world::{Order, Place};
use consensus::NodeId;
use std::time::Duration;

/// Probability that the leader is asked at a step.
const ASKED: f64 = 0.25;
/// A leader's lease has ended by then.
const LEASE: Duration = Duration::from_millis(450);
/// Bounds of the lag in milliseconds: above an election, below the silence after which a link is lost.
const LAG_MS: (u64, u64) = (1_500, 2_300);

/// A leader whose followers' answers lag.
pub(super) struct LateAnswers {
    leader: NodeId,
    followers: Vec<Place>,
    /// When the first late answer arrives.
    arrival: Duration,
    phase: Phase,
}

enum Phase {
    /// The followers hear the leader until this moment.
    Heard(Duration),
    /// They do not, until this moment.
    Unheard(Duration),
}

pub(super) fn begin(context: &mut Context<'_>, _lasts: Duration) -> Begun {
    let (_, leader) = context.leader()?;
    if context.shared.links.lags() || !context.is_up(leader) {
        return None;
    }
    let place = Place::Node(leader);
    let mut followers = context.node_places();
    followers.retain(|follower| *follower != place);
    let lag = context.draw.millis(LAG_MS.0, LAG_MS.1);
    for follower in &followers {
        context.lag(*follower, place, lag);
    }
    context.done(&format!("{} reach {place} after {lag:?}", list(&followers)));
    let now = context.now();
    Some(Box::new(LateAnswers { leader, followers, arrival: now + lag, phase: Phase::Heard(now + LEASE) }))
}

impl Fault for LateAnswers {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let (now, leader) = (context.now(), Place::Node(self.leader));
        match self.phase {
            Phase::Heard(until) if now >= until => {
                for follower in &self.followers {
                    context.cut(leader, *follower);
                }
                context.note(&format!("{leader} is not heard"));
                // The last answer arrives a lease after the first, and would renew it.
                self.phase = Phase::Unheard(self.arrival + 2 * LEASE);
            }
            Phase::Unheard(until) if now >= until => {
                for follower in self.followers.drain(..) {
                    context.repair(leader, follower);
                    context.lag(follower, leader, Duration::ZERO);
                }
                context.note("mended");
                return true;
            }
            Phase::Unheard(_) if now >= self.arrival && context.draw.chance(ASKED) => {
                context.world.order(self.leader, Order::Read);
            }
            Phase::Heard(_) | Phase::Unheard(_) => {}
        }
        false
    }
}
