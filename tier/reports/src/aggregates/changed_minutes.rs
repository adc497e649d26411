//! A set of minutes, by their hours.

use crate::period::{HOUR_MS, MINUTE_MS, floor};
use messages::DAY_MS;
use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

/// Some minutes of one hour, with a bit for each.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Minutes(u64);

impl Minutes {
    pub(super) const ALL: Self = Self((1 << 60) - 1);

    /// The time of each, in order.
    pub(super) fn times(self, hour: i64) -> impl Iterator<Item = Range<i64>> {
        let starts = (0..60).filter(move |minute| self.0 >> minute & 1 == 1);
        starts.map(move |minute: i64| hour + minute * MINUTE_MS..hour + (minute + 1) * MINUTE_MS)
    }
}

/// Some minutes of one day of UTC.
#[derive(Debug, Clone, Default)]
pub(super) struct ChangedMinutes(pub(super) BTreeMap<i64, Minutes>);

impl ChangedMinutes {
    /// Adds the minutes of `day` that overlap `time`.
    pub(super) fn add(&mut self, day: i64, time: RangeInclusive<i64>) {
        let first = floor(*time.start(), MINUTE_MS).max(day);
        for minute in (first..=(*time.end()).min(day + DAY_MS - 1)).step_by(MINUTE_MS as usize) {
            let hour = floor(minute, HOUR_MS);
            self.0.entry(hour).or_default().0 |= 1 << ((minute - hour) / MINUTE_MS);
        }
    }
}
