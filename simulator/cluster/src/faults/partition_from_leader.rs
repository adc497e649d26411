//! Cuts a node off from one leader only, while clients can still reach that node.

use super::partitions::Cuts;
use super::{Begun, Context};
use crate::world::Place;
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let (group, leader) = context.leader()?;
    let fronts: Vec<_> = context.up().into_iter().filter(|node| *node != leader).collect();
    let sessions = |node| context.world.seen_by(node).map_or(0, |seen| seen.figures.sessions_here);
    let busy: Vec<_> = fronts.iter().copied().filter(|node| sessions(*node) > 0).collect();
    let front = context.pick(if busy.is_empty() { &fronts } else { &busy })?;
    context.count(if busy.is_empty() { "without-sessions" } else { "with-sessions" });
    context.done(&format!("{front} | {leader}, which leads {group}"));
    let (front, leader) = (Place::Node(front), Place::Node(leader));
    let cuts = match context.draw.range(0, 5) {
        0 => vec![(front, leader)],
        1 => vec![(leader, front)],
        _ => vec![(front, leader), (leader, front)],
    };
    Cuts::begin(context, lasts, cuts)
}
