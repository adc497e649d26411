//! Chooses the aggregates that cover a period: months where possible, else days, else hours.

use crate::Dimension;
use crate::aggregates::{GroupingSet, Level, Pending};
use crate::calendar::{Calendar, HOURS_OF_WEEK};
use crate::period::{HOUR_MS, QUARTER_MS, floor};
use crate::timeline::Timeline;
use messages::Result;
use messages::reporting::facts::Fact;
use std::collections::BTreeMap;
use std::ops::Range;

/// The slot of each position of a row.
type Slots = Vec<Option<usize>>;

/// The cells of a grouping set within some time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Read {
    pub(super) set: GroupingSet,
    pub(super) time: Range<i64>,
    /// For each day or month, by its start.
    slots: BTreeMap<i64, Slots>,
}

impl Read {
    /// The slot of a cell, by the start of its row and its position.
    pub(super) fn slots_of<'a>(
        &'a self,
        began_at: i64,
        timeline: &'a Timeline,
    ) -> impl Fn(u8) -> Option<usize> {
        // A row starts a little off if its writer had other rules of summer time.
        let of_row = self.slots.range(..=began_at + HOUR_MS).next_back();
        move |position| match of_row {
            Some((_, slots)) => slots.get(usize::from(position)).copied().flatten(),
            None => {
                // A day may begin or end within an hour, whose other cells are then in that day's row.
                let at = began_at + i64::from(position) * QUARTER_MS;
                timeline.slot_at(at).filter(|_| self.time.contains(&at))
            }
        }
    }
}

/// The days and months that a domain has.
#[derive(Clone, Copy)]
pub(super) struct Folded<'a> {
    pub(super) calendar: &'a Calendar,
    pub(super) pending: &'a Pending,
}

/// The reads for facts with some dimensions, in the order of time.
pub(super) fn plan(
    timeline: &Timeline,
    fact: Fact,
    dimensions: &[Dimension],
    folded: Option<Folded<'_>>,
) -> Result<Vec<Read>> {
    let smallest = |level, has_positions| GroupingSet::smallest(fact, level, has_positions, dimensions);
    let sets = |level| [false, true].into_iter().filter_map(|it| smallest(level, it)).collect::<Vec<_>>();
    let (months, days) = (sets(Level::Month), sets(Level::Day));
    let hours = smallest(Level::Hour, true).unwrap_or(GroupingSet::full(fact));
    let mut plan = Plan { timeline, reads: Vec::new() };
    let Some(folded) = folded.filter(|_| !days.is_empty()) else {
        plan.add_hours(hours, timeline.time.clone());
        return Ok(plan.reads);
    };
    let mut at = timeline.time.start;
    while at < timeline.time.end {
        let month = folded.calendar.month_around(at)?;
        if plan.add_span(&months, &month, folded) {
            at = month.end;
        }
        while at < month.end.min(timeline.time.end) {
            let day = folded.calendar.day_around(at)?;
            if !plan.add_span(&days, &day, folded) {
                plan.add_hours(hours, at..day.end.min(timeline.time.end));
            }
            at = day.end;
        }
    }
    Ok(plan.reads)
}

struct Plan<'a> {
    timeline: &'a Timeline,
    reads: Vec<Read>,
}

impl Plan<'_> {
    fn add(&mut self, set: GroupingSet, time: Range<i64>, slots: Option<Slots>) {
        let slots = slots.map(|slots| (time.start, slots));
        match self.reads.last_mut() {
            Some(last) if last.set == set && last.time.end == time.start => {
                last.time.end = time.end;
                last.slots.extend(slots);
            }
            _ => self.reads.push(Read { set, time, slots: slots.into_iter().collect() }),
        }
    }

    fn add_hours(&mut self, set: GroupingSet, time: Range<i64>) {
        for hour in (floor(time.start, HOUR_MS)..time.end).step_by(HOUR_MS as usize) {
            let part = hour.max(time.start)..(hour + HOUR_MS).min(time.end);
            if self.timeline.slots_in(part.clone()).any(|slot| slot.is_some()) {
                self.add(set, part, None);
            }
        }
    }

    /// Covers a day or month with the first set in which no cell would belong to two slots. False if there is none.
    fn add_span(&mut self, sets: &[GroupingSet], span: &Range<i64>, folded: Folded<'_>) -> bool {
        for set in sets.iter().filter(|set| folded.pending.is_folded(set.level, set.fact, span.start)) {
            let slots = match set.has_positions {
                true => self.slots_by_hour_of_week(span, folded.calendar),
                false => self.timeline.common_slot(span.clone()).map(|slot| vec![slot]),
            };
            let Some(slots) = slots else { continue };
            if slots.iter().any(Option::is_some) {
                self.add(*set, span.clone(), Some(slots));
            }
            return true;
        }
        false
    }

    fn slots_by_hour_of_week(&self, span: &Range<i64>, calendar: &Calendar) -> Option<Slots> {
        let mut slots = [None; HOURS_OF_WEEK];
        for piece in calendar.pieces(span.clone(), HOUR_MS) {
            let (position, slot) =
                (usize::from(piece.hour_of_week()), self.timeline.common_slot(piece.time)?);
            if *slots[position].get_or_insert(slot) != slot {
                return None;
            }
        }
        Some(slots.into_iter().map(Option::flatten).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Dimension::{Agent, Day, HourOfDay, Month, Queue, Weekday};
    use crate::Period;

    /// The level of each read for 365 days, with the most rows that it can have.
    fn outline(zone: &str, groupings: &[Dimension], dimensions: &[Dimension]) -> String {
        let (from, to) = ("2025-12-29".parse().unwrap(), "2026-12-28".parse().unwrap());
        let timeline = Timeline::new(&Period { from, to, zone: zone.into() }, groupings, &[]).unwrap();
        let folded =
            Folded { calendar: &Calendar::named("Europe/Madrid").unwrap(), pending: &Pending::default() };
        let describe = |Read { set, time, slots }: Read| match set.level {
            Level::Hour => format!("{} hour", (time.end - time.start) / HOUR_MS),
            level => format!("{} {}", slots.len(), level.word()),
        };
        let reads = plan(&timeline, Fact::Leg, dimensions, Some(folded)).unwrap();
        reads.into_iter().map(describe).collect::<Vec<_>>().join(", ")
    }

    #[test]
    fn a_year_is_read_from_the_longest_spans_that_its_groupings_allow() {
        for groupings in [&[][..], &[Month], &[Weekday, HourOfDay]] {
            assert_eq!(outline("Europe/Madrid", groupings, &[Queue]), "3 day, 11 month, 28 day");
        }
        assert_eq!(outline("Europe/Madrid", &[Day], &[Agent]), "365 day");
        assert_eq!(outline("Europe/Lisbon", &[], &[Agent]), "23 hour, 2 day, 11 month, 28 day, 1 hour");
        assert_eq!(outline("Asia/Kolkata", &[Day], &[Agent]), "8760 hour");
    }
}
