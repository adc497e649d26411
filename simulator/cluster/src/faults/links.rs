//! Combines the partitions, delays and lags of overlapping faults.

use crate::world::{Place, World};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// A direction is repaired when the last fault that cut it ends. Of several delays, the longest applies.
#[derive(Debug, Default)]
pub(super) struct Links {
    cuts: BTreeMap<(Place, Place), u32>,
    delays: BTreeMap<(Place, Place), Vec<Duration>>,
    /// Directions that lag, all by one fault.
    lagging: BTreeSet<(Place, Place)>,
}

impl Links {
    pub(super) fn cut(&mut self, world: &mut dyn World, from: Place, to: Place) {
        let wanted = self.cuts.entry((from, to)).or_default();
        *wanted += 1;
        if *wanted == 1 {
            world.cut(from, to);
        }
    }

    pub(super) fn repair(&mut self, world: &mut dyn World, from: Place, to: Place) {
        let Some(wanted) = self.cuts.get_mut(&(from, to)) else { return };
        *wanted -= 1;
        if *wanted == 0 {
            self.cuts.remove(&(from, to));
            world.repair(from, to);
        }
    }

    pub(super) fn delay(&mut self, world: &mut dyn World, a: Place, b: Place, extra: Duration) {
        self.delays.entry((a.min(b), a.max(b))).or_default().push(extra);
        self.show_delay(world, a, b);
    }

    pub(super) fn undelay(&mut self, world: &mut dyn World, a: Place, b: Place, extra: Duration) {
        let Some(wanted) = self.delays.get_mut(&(a.min(b), a.max(b))) else { return };
        if let Some(place) = wanted.iter().position(|one| *one == extra) {
            wanted.swap_remove(place);
        }
        self.show_delay(world, a, b);
    }

    fn show_delay(&mut self, world: &mut dyn World, a: Place, b: Place) {
        let pair = (a.min(b), a.max(b));
        let longest = self.delays.get(&pair).and_then(|wanted| wanted.iter().max().copied());
        world.delay(pair.0, pair.1, longest.unwrap_or_default());
        if longest.is_none() {
            self.delays.remove(&pair);
        }
    }

    /// Zero undoes it.
    pub(super) fn lag(&mut self, world: &mut dyn World, from: Place, to: Place, lag: Duration) {
        if lag.is_zero() {
            self.lagging.remove(&(from, to));
        } else {
            self.lagging.insert((from, to));
        }
        world.lag(from, to, lag);
    }

    /// Whether any direction lags.
    pub(super) fn lags(&self) -> bool {
        !self.lagging.is_empty()
    }

    /// Whether all messages between nodes pass in the usual time.
    pub(super) fn are_sound_between_nodes(&self) -> bool {
        let mut faulty = self.cuts.keys().chain(self.delays.keys()).chain(&self.lagging);
        !faulty.any(|ends| matches!(ends, (Place::Node(_), Place::Node(_))))
    }

    /// Repairs all links.
    pub(super) fn heal(&mut self, world: &mut dyn World) {
        for (from, to) in std::mem::take(&mut self.cuts).into_keys() {
            world.repair(from, to);
        }
        for (a, b) in std::mem::take(&mut self.delays).into_keys() {
            world.delay(a, b, Duration::ZERO);
        }
        for (from, to) in std::mem::take(&mut self.lagging) {
            world.lag(from, to, Duration::ZERO);
        }
    }
}
