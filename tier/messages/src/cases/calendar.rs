//! Due times in calendar time, opening hours and working days. It reads no clock.
//!
//! As for a queue, an instant is open if the local time then lies within an opening. So the hour that is skipped in
//! spring does not count, and the one that is repeated in autumn counts twice.

use crate::DAY_MS;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// A deadline is looked for this many days ahead.
pub const DAYS_MAX: usize = 5 * 366;
/// No zone is further from UTC.
const OFFSET_MAX_MS: i64 = 26 * 3_600_000;
const EPOCH: Date = Date::constant(1970, 1, 1);

/// A period of Unix milliseconds.
pub type Period = Range<i64>;

/// Opening hours in local time, as the cluster has them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schedule {
    /// The IANA name of its time zone.
    pub zone: String,
    /// The openings that start on each day of the week, Monday first.
    pub week: [Vec<Opening>; 7],
    /// The dates whose openings replace the weekly ones, as `2026-12-25`. A holiday has none.
    pub dates: BTreeMap<String, Vec<Opening>>,
}

/// Seconds from a day's midnight. The end may be on the next day.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Opening {
    pub from_s: u32,
    pub to_s: u32,
}

/// The time that is allowed for something.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(tag = "counts", rename_all = "snake_case")]
#[ts(rename = "SlaAllowance")]
#[allow(missing_docs)]
pub enum Allowance {
    CalendarTime {
        ms: i64,
    },
    OpeningHours {
        ms: i64,
    },
    /// The first day is the one after the start, and the time is up when the last day closes.
    WorkingDays {
        days: u16,
    },
}

/// A schedule in its time zone.
#[derive(Debug, Clone)]
pub struct Calendar {
    schedule: Schedule,
    zone: TimeZone,
}

impl Calendar {
    /// `zone` is the one that the schedule names.
    #[must_use]
    pub fn new(schedule: Schedule, zone: TimeZone) -> Self {
        Self { schedule, zone }
    }

    /// Every hour of every day, in UTC.
    #[must_use]
    pub fn always_open() -> Self {
        let week = std::array::from_fn(|_| vec![Opening { from_s: 0, to_s: 86_400 }]);
        Self::new(Schedule { week, ..Schedule::default() }, TimeZone::UTC)
    }

    /// The time at which an allowance is used up. The `pauses` do not count, and must be in order. `None` if the schedule
    /// is not open for long enough within [`DAYS_MAX`].
    #[must_use]
    pub fn due_at(&self, from: i64, allowance: Allowance, pauses: &[Period]) -> Option<i64> {
        match allowance {
            Allowance::CalendarTime { ms } => use_up(std::iter::once(from..i64::MAX), from, ms, pauses),
            Allowance::OpeningHours { ms } => use_up(self.open_periods(from)?, from, ms, pauses),
            Allowance::WorkingDays { days } => Some(self.working_day(from, days, pauses)?.end),
        }
    }

    /// The time at which a percentage of an allowance is used up. In working days, that is when the day in question
    /// opens, so that a warning leaves time to act.
    #[must_use]
    pub fn share_at(&self, from: i64, allowance: Allowance, percent: u8, pauses: &[Period]) -> Option<i64> {
        let share = |ms: i64| ms * i64::from(percent) / 100;
        match allowance {
            Allowance::CalendarTime { ms } => {
                self.due_at(from, Allowance::CalendarTime { ms: share(ms) }, pauses)
            }
            Allowance::OpeningHours { ms } => {
                self.due_at(from, Allowance::OpeningHours { ms: share(ms) }, pauses)
            }
            Allowance::WorkingDays { days } => {
                let days = (u32::from(days) * u32::from(percent)).div_ceil(100);
                Some(self.working_day(from, days.try_into().ok()?, pauses)?.start)
            }
        }
    }

    /// The first opening to the last closing of a working day after `from`. A day that is paused throughout is skipped.
    fn working_day(&self, from: i64, number: u16, pauses: &[Period]) -> Option<Period> {
        let is_paused =
            |open: &Period| use_up(std::iter::once(open.clone()), open.start, 1, pauses).is_none();
        let dates = self.date_at(from)?.series(1.day()).skip(1).take(DAYS_MAX);
        let mut days = dates.map(|date| self.periods_of(date)).filter(|day| !day.iter().all(is_paused));
        let day = days.nth(usize::from(number).checked_sub(1)?)?;
        Some(day.iter().map(|open| open.start).min()?..day.iter().map(|open| open.end).max()?)
    }

    /// The open periods that may reach beyond a time, in the order of their starts. They may overlap.
    fn open_periods(&self, from: i64) -> Option<impl Iterator<Item = Period>> {
        let first_date = self.date_at(from)?.checked_sub(2.days()).ok()?;
        let mut dates = first_date.series(1.day()).take(DAYS_MAX).peekable();
        let mut ahead: BTreeSet<(i64, i64)> = BTreeSet::new();
        Some(std::iter::from_fn(move || {
            // After a change of the clocks, a period of one day can start later than one of the next day.
            while let Some(date) = dates.next_if(|date| {
                ahead.first().is_none_or(|(start, _)| midnight_ms(*date) - OFFSET_MAX_MS <= *start)
            }) {
                ahead.extend(self.periods_of(date).into_iter().map(|open| (open.start, open.end)));
            }
            ahead.pop_first().map(|(start, end)| start..end)
        }))
    }

    fn date_at(&self, at: i64) -> Option<Date> {
        Some(self.zone.to_datetime(Timestamp::from_millisecond(at).ok()?).date())
    }

    /// The periods of the openings that start on a date.
    fn periods_of(&self, date: Date) -> Vec<Period> {
        let weekday = date.weekday().to_monday_zero_offset().unsigned_abs();
        let openings = self.schedule.dates.get(&date.to_string());
        let openings = openings.unwrap_or(&self.schedule.week[usize::from(weekday)]);
        if openings.is_empty() {
            return Vec::new();
        }
        let midnight = midnight_ms(date);
        let mut periods = Vec::new();
        for (valid, offset_ms) in
            self.offsets(midnight - OFFSET_MAX_MS..midnight + 2 * DAY_MS + OFFSET_MAX_MS)
        {
            let instant = |seconds: u32| midnight + i64::from(seconds) * 1_000 - offset_ms;
            let clip =
                |open: &Opening| instant(open.from_s).max(valid.start)..instant(open.to_s).min(valid.end);
            periods.extend(openings.iter().map(clip).filter(|period| !period.is_empty()));
        }
        periods
    }

    /// The parts of a period in which the zone's offset stays the same, each with that offset.
    fn offsets(&self, during: Period) -> Vec<(Period, i64)> {
        let Ok(start) = Timestamp::from_millisecond(during.start) else { return Vec::new() };
        let changes = self.zone.following(start).map(|change| change.timestamp());
        let starts: Vec<Timestamp> =
            std::iter::once(start).chain(changes.take_while(|at| at.as_millisecond() < during.end)).collect();
        let ends = starts.iter().skip(1).map(|at| at.as_millisecond()).chain([during.end]);
        let part = |(start, end): (&Timestamp, i64)| {
            (start.as_millisecond()..end, i64::from(self.zone.to_offset(*start).seconds()) * 1_000)
        };
        starts.iter().zip(ends).map(part).collect()
    }
}

/// A date's midnight in UTC.
fn midnight_ms(date: Date) -> i64 {
    date.duration_since(EPOCH).as_secs() * 1_000
}

/// The time at which the periods after `from`, less the pauses, add up to `ms`.
fn use_up(periods: impl Iterator<Item = Period>, from: i64, ms: i64, pauses: &[Period]) -> Option<i64> {
    let (mut now, mut left_ms) = (from, ms);
    let mut pauses = pauses.iter().peekable();
    for period in periods {
        now = now.max(period.start);
        while now < period.end {
            if let Some(pause) = pauses.next_if(|pause| pause.start <= now) {
                now = now.max(pause.end);
                continue;
            }
            let until = pauses.peek().map_or(period.end, |pause| pause.start.min(period.end));
            if until - now >= left_ms {
                return Some(now + left_ms);
            }
            left_ms -= until - now;
            now = until;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR_MS: i64 = 3_600_000;

    /// Weekdays from 9 to 14 and from 16 to 19 in Madrid, with a holiday on Monday, 30 March 2026.
    fn office() -> Calendar {
        let hours = |from: u32, to: u32| Opening { from_s: from * 3_600, to_s: to * 3_600 };
        let week =
            std::array::from_fn(|day| if day < 5 { vec![hours(16, 19), hours(9, 14)] } else { vec![] });
        let dates = [("2026-03-30".to_owned(), Vec::new())].into();
        Calendar::new(
            Schedule { week, dates, ..Schedule::default() },
            TimeZone::get("Europe/Madrid").unwrap(),
        )
    }

    /// A local time in 2026.
    fn at(text: &str) -> i64 {
        format!("2026-{text}[Europe/Madrid]").parse::<jiff::Zoned>().unwrap().timestamp().as_millisecond()
    }

    #[test]
    fn pauses_do_not_count() {
        let open = Allowance::OpeningHours { ms: 4 * HOUR_MS };
        let calendar = Allowance::CalendarTime { ms: 4 * HOUR_MS };
        let days = Allowance::WorkingDays { days: 2 };
        for (what, allowance, pause, due) in [
            ("a pause before the start", open, ("03-26T09:00", "03-26T11:00"), "03-26T18:00"),
            ("one around the start", open, ("03-26T11:00", "03-26T13:00"), "03-26T19:00"),
            ("one at lunch", open, ("03-26T14:00", "03-26T16:00"), "03-26T18:00"),
            ("one over a long weekend", open, ("03-26T13:00", "03-30T12:00"), "03-31T12:00"),
            ("one from the deadline on", open, ("03-26T18:00", "03-27T12:00"), "03-26T18:00"),
            ("calendar time", calendar, ("03-26T13:00", "03-29T01:00"), "03-29T05:00"),
            ("a part of a working day", days, ("03-26T13:00", "03-27T18:00"), "03-31T19:00"),
            ("a whole working day", days, ("03-26T13:00", "03-27T19:00"), "04-01T19:00"),
        ] {
            let pause = at(pause.0)..at(pause.1);
            assert_eq!(office().due_at(at("03-26T12:00"), allowance, &[pause]), Some(at(due)), "{what}");
        }
    }

    #[test]
    fn a_warning_falls_within_the_opening_hours() {
        for (allowance, warning) in [
            (Allowance::OpeningHours { ms: 10 * HOUR_MS }, "03-27T12:00"),
            (Allowance::WorkingDays { days: 1 }, "03-27T09:00"),
            (Allowance::WorkingDays { days: 5 }, "04-02T09:00"),
        ] {
            assert_eq!(office().share_at(at("03-26T12:00"), allowance, 80, &[]), Some(at(warning)));
        }
    }

    #[test]
    fn a_schedule_that_never_opens_has_no_deadline() {
        let closed = Calendar::new(Schedule::default(), TimeZone::UTC);
        for allowance in [Allowance::OpeningHours { ms: 1 }, Allowance::WorkingDays { days: 1 }] {
            assert_eq!(closed.due_at(at("03-26T12:00"), allowance, &[]), None);
        }
    }
}
