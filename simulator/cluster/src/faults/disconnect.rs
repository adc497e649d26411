//! Breaks the connections between two locations, or all connections of one node.

use super::fault::Over;
use super::loss::pair;
use super::{Begun, Context};
use crate::world::Place;
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, _lasts: Duration) -> Begun {
    if context.draw.chance(0.6) {
        let (a, b) = pair(context)?;
        context.world.drop_connections(a, b);
        context.done(&format!("{a} and {b}"));
    } else {
        let one = Place::Node(context.victim()?);
        let mut others = context.node_places();
        others.extend(context.site_places());
        for other in others.into_iter().filter(|other| *other != one) {
            context.world.drop_connections(one, other);
        }
        context.done(&format!("{one} and all others"));
    }
    Some(Box::new(Over))
}
