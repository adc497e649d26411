//! A day's opening hours, and the times at which its customers come.

use super::Centre;
use super::random::Random;
use jiff::civil::{Date, Time};
use messages::{DAY_MS, Error, Result};

pub(super) const SECOND_MS: i64 = 1_000;
pub(super) const MINUTE_MS: i64 = 60 * SECOND_MS;
pub(super) const HOUR_MS: i64 = 60 * MINUTE_MS;

const OPENING: Time = Time::constant(8, 0, 0, 0);
const CLOSING: Time = Time::constant(21, 0, 0, 0);
/// The last customers come so long before the closing.
const LAST_CALL_MS: i64 = 15 * MINUTE_MS;

/// The weights of the hours from the one before the opening, with a peak before noon and one after work.
const HOURS: [u32; 14] = [1, 4, 7, 10, 12, 10, 7, 7, 9, 10, 11, 8, 5, 3];
/// The customers of each weekday from Monday, against the mean.
const WEEKDAYS: [f64; 7] = [1.36, 1.22, 1.14, 1.12, 1.06, 0.62, 0.48];
const BAD_DAY: f64 = 2.1;

#[derive(Debug, Clone, Copy)]
pub(super) struct Day {
    pub(super) date: Date,
    pub(super) is_bad: bool,
    /// The closing of the day before.
    pub(super) closed_at: i64,
    pub(super) opens_at: i64,
    pub(super) closes_at: i64,
}

impl Day {
    pub(super) fn new(centre: &Centre, date: Date) -> Result<Self> {
        let moment = |date: Date, time| {
            let moment = centre.zone.to_timestamp(date.to_datetime(time)).map_err(invalid)?;
            Ok::<_, Error>(moment.as_millisecond())
        };
        Ok(Self {
            date,
            is_bad: centre.bad_day == Some(date),
            closed_at: moment(date.yesterday().map_err(invalid)?, CLOSING)?,
            opens_at: moment(date, OPENING)?,
            closes_at: moment(date, CLOSING)?,
        })
    }

    /// From 0 for Monday.
    pub(super) fn weekday(&self) -> usize {
        self.date.weekday().to_monday_zero_offset() as usize
    }

    /// The business time between two moments of the day.
    pub(super) fn open_ms(&self, from: i64, to: i64) -> i64 {
        (to.min(self.closes_at) - from.max(self.opens_at)).max(0)
    }

    /// A Poisson process whose rate changes each hour.
    pub(super) fn arrivals(&self, mean: u32, random: &mut Random) -> Vec<i64> {
        let expected = f64::from(mean) * WEEKDAYS[self.weekday()] * if self.is_bad { BAD_DAY } else { 1.0 };
        let per_weight = expected / f64::from(HOURS.iter().sum::<u32>());
        let mut arrivals = Vec::new();
        for (hour, weight) in (-1..).zip(HOURS) {
            let gap_ms = HOUR_MS as f64 / (per_weight * f64::from(weight));
            let mut at = self.opens_at + hour * HOUR_MS;
            let end = (at + HOUR_MS).min(self.closes_at - LAST_CALL_MS);
            while mean > 0 && at < end {
                at += random.until_next(gap_ms);
                arrivals.extend(Some(at).filter(|at| *at < end));
            }
        }
        arrivals
    }
}

/// The days since 1970.
pub(super) fn day_number(date: Date) -> i64 {
    date.duration_since(Date::constant(1970, 1, 1)).as_secs() * SECOND_MS / DAY_MS
}

fn invalid(error: jiff::Error) -> Error {
    Error::invalid(error.to_string())
}
