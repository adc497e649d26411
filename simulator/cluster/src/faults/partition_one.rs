//! One node is cut off from all others; clients may still reach it.

use super::partitions::{Cuts, between, list};
use super::{Begun, Context};
use crate::world::Place;
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let one = Place::Node(context.victim()?);
    let mut others: Vec<_> = context.node_places().into_iter().filter(|place| *place != one).collect();
    for site in context.site_places() {
        if context.draw.chance(0.5) {
            others.push(site);
        }
    }
    context.done(&format!("{one} | {}", list(&others)));
    Cuts::begin(context, lasts, between(&[one], &others))
}
