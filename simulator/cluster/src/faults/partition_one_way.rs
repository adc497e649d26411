//! Blocks traffic in one direction, between two nodes or between one node and all others.

use super::partitions::Cuts;
use super::{Begun, Context};
use crate::world::Place;
use std::time::Duration;

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let one = Place::Node(context.victim()?);
    let others: Vec<_> = context.node_places().into_iter().filter(|place| *place != one).collect();
    let from_it: Vec<_> = others.iter().map(|other| (one, *other)).collect();
    let to_it: Vec<_> = others.iter().map(|other| (*other, one)).collect();
    let cuts = match context.draw.range(0, 3) {
        0 => {
            context.done(&format!("{one} is not heard"));
            from_it
        }
        1 => {
            context.done(&format!("{one} hears nothing"));
            to_it
        }
        _ => {
            let both: Vec<_> = from_it.into_iter().chain(to_it).collect();
            let (from, to) = context.pick(&both)?;
            context.done(&format!("{to} does not hear {from}"));
            vec![(from, to)]
        }
    };
    Cuts::begin(context, lasts, cuts)
}
