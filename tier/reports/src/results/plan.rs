//! Chooses the aggregates that cover a period: daily ones where possible, and otherwise hourly ones.

use crate::Dimension;
use crate::aggregates::{GroupingSet, Level};
use crate::period::{HOUR_MS, floor};
use crate::timeline::Timeline;
use messages::DAY_MS;
use messages::reporting::facts::Fact;
use std::ops::Range;

/// The rows of a grouping set that start within some time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Read {
    pub(super) set: GroupingSet,
    pub(super) time: Range<i64>,
}

/// The reads for facts with some dimensions, in the order of time. Days have aggregates once they ended before `as_of`.
pub(super) fn plan(timeline: &Timeline, fact: Fact, dimensions: &[Dimension], as_of: i64) -> Vec<Read> {
    let days = GroupingSet::smallest(fact, Level::Day, dimensions);
    let hours = GroupingSet::smallest(fact, Level::Hour, dimensions).unwrap_or(GroupingSet::full(fact));
    let mut reads: Vec<Read> = Vec::new();
    let mut add = |set: GroupingSet, at: i64| match reads.last_mut() {
        Some(last) if last.set == set && last.time.end == at => last.time.end += set.level.ms(),
        _ => reads.push(Read { set, time: at..at + set.level.ms() }),
    };
    for day in (floor(timeline.time.start, DAY_MS)..timeline.time.end).step_by(DAY_MS as usize) {
        let first = timeline.slot_at(day);
        let is_one_slot = first.is_some() && timeline.slots_in(day..day + DAY_MS).all(|slot| slot == first);
        if let Some(set) = days.filter(|_| is_one_slot && day + DAY_MS <= as_of) {
            add(set, day);
            continue;
        }
        for hour in (day..day + DAY_MS).step_by(HOUR_MS as usize) {
            if timeline.slots_in(hour..hour + HOUR_MS).any(|slot| slot.is_some()) {
                add(hours, hour);
            }
        }
    }
    reads
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Period;

    #[test]
    fn a_year_in_madrid_is_its_whole_days_and_two_edges() {
        let (from, to) = ("2026-01-01".parse().unwrap(), "2026-12-31".parse().unwrap());
        let timeline = Timeline::new(&Period { from, to, zone: "Europe/Madrid".into() }, &[], &[]).unwrap();
        let reads = plan(&timeline, Fact::Leg, &[Dimension::Agent], i64::MAX);
        let rows =
            |Read { set, time }: &Read| (set.dimensions.len(), (time.end - time.start) / set.level.ms());
        assert_eq!(reads.iter().map(rows).collect::<Vec<_>>(), [(9, 1), (1, 364), (9, 23)]);
    }
}
