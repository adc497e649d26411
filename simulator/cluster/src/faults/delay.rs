//! Delays traffic between two locations, or to and from one node, so that other connections overtake it.

use super::loss::pair;
use super::{Begun, Context, Fault};
use crate::world::Place;
use std::time::Duration;

/// Pairs between which everything takes longer.
pub(super) struct Delay {
    pairs: Vec<(Place, Place)>,
    extra: Duration,
    until: Duration,
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let most = *context.draw.pick(&[30, 100, 250, 500]);
    let extra = context.draw.millis(10, most);
    let pairs = if context.draw.chance(0.6) {
        vec![pair(context)?]
    } else {
        let one = Place::Node(context.victim()?);
        context.node_places().into_iter().filter(|other| *other != one).map(|other| (one, other)).collect()
    };
    for (a, b) in &pairs {
        context.delay(*a, *b, extra);
    }
    let between: Vec<String> = pairs.iter().map(|(a, b)| format!("{a} and {b}")).collect();
    context.done(&format!("{extra:?} more between {}", between.join(", ")));
    Some(Box::new(Delay { pairs, extra, until: context.now() + lasts }))
}

impl Fault for Delay {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        if context.now() < self.until {
            return false;
        }
        for (a, b) in self.pairs.drain(..) {
            context.undelay(a, b, self.extra);
        }
        context.note("as fast as before");
        true
    }
}
