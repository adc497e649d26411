//! A leader's wall clock is an hour ahead, then leadership moves: time must not go back.

use super::{Begun, Context, Fault};
use crate::world::Order;
use consensus::{GroupId, NodeId};
use std::time::Duration;

/// How far ahead the clock is, in milliseconds.
const AHEAD_MS: i64 = 3_600_000;

/// A leader with a clock that is ahead.
pub(super) struct LeaderAhead {
    group: GroupId,
    leader: NodeId,
    /// When the leadership moves; `None`: it has moved.
    move_at: Option<Duration>,
    until: Duration,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let (group, leader) = context.leader()?;
    if !context.is_up(leader) {
        return None;
    }
    context.world.clock(leader).jump(AHEAD_MS);
    context.done(&format!("{leader}, which leads {group}, is an hour ahead"));
    let now = context.now();
    let move_at = now + context.draw.millis(200, 3_000);
    Some(Box::new(LeaderAhead { group, leader, move_at: Some(move_at), until: move_at + lasts }))
}

impl Fault for LeaderAhead {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        if self.move_at.is_some_and(|at| now >= at) {
            self.move_at = None;
            let others: Vec<_> = context.up().into_iter().filter(|node| *node != self.leader).collect();
            if let Some(to) = context.pick(&others).filter(|_| context.is_up(self.leader)) {
                context.world.order(self.leader, Order::Transfer(self.group, to));
                context.note(&format!("{} is to lead {} from now on", to, self.group));
            }
        }
        let over = now >= self.until;
        if over {
            context.world.clock(self.leader).jump(-AHEAD_MS);
            context.note(&format!("{} is right again", self.leader));
        }
        over
    }
}
