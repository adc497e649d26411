//! The days, months and hours of a time zone.

use crate::period::{HOUR_MS, QUARTER_MS, floor, time_zone, timestamp};
use jiff::ToSpan;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use messages::{DAY_MS, Error, Result};
use std::ops::Range;

pub(crate) const HOURS_OF_WEEK: usize = 7 * 24;
/// The first day of 1970 was a Thursday.
const MONDAY_TO_EPOCH_MS: i64 = 3 * DAY_MS;

/// Whole quarter-hours in which a zone's clocks are not changed.
pub(crate) struct Piece {
    pub(crate) time: Range<i64>,
    /// Its start on the zone's clocks.
    pub(crate) local: i64,
}

impl Piece {
    /// The hour in which it starts, counted from Monday's midnight.
    pub(crate) fn hour_of_week(&self) -> u8 {
        ((self.local + MONDAY_TO_EPOCH_MS).rem_euclid(7 * DAY_MS) / HOUR_MS) as u8
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Calendar(pub(crate) TimeZone);

impl Calendar {
    pub(crate) fn named(zone: &str) -> Result<Self> {
        time_zone(zone).map(Self)
    }

    pub(crate) fn start_of(&self, date: Date) -> Result<i64> {
        let zoned = date.to_zoned(self.0.clone()).map_err(|error| Error::invalid(error.to_string()))?;
        Ok(zoned.timestamp().as_millisecond())
    }

    pub(crate) fn date_at(&self, at: i64) -> Date {
        self.0.to_datetime(timestamp(at)).date()
    }

    pub(crate) fn day_around(&self, at: i64) -> Result<Range<i64>> {
        self.span_around(at, self.date_at(at), 1.day())
    }

    pub(crate) fn month_around(&self, at: i64) -> Result<Range<i64>> {
        self.span_around(at, self.date_at(at).first_of_month(), 1.month())
    }

    fn span_around(&self, at: i64, first: Date, length: jiff::Span) -> Result<Range<i64>> {
        let next = first.saturating_add(length);
        let end = self.start_of(next)?;
        // Clocks that are set back across midnight show the former date again.
        Ok(if at < end {
            self.start_of(first)?..end
        } else {
            end..self.start_of(next.saturating_add(length))?
        })
    }

    /// The hour of the week of a moment's quarter-hour.
    pub(crate) fn hour_of_week(&self, at: i64) -> u8 {
        let start = floor(at, QUARTER_MS);
        Piece { time: start..start + QUARTER_MS, local: start + self.offset_ms(start) }.hour_of_week()
    }

    fn offset_ms(&self, at: i64) -> i64 {
        i64::from(self.0.to_offset(timestamp(at)).seconds()) * 1_000
    }

    /// Splits whole quarter-hours wherever the clocks show a multiple of `step_ms`, or are changed.
    pub(crate) fn pieces(&self, time: Range<i64>, step_ms: i64) -> impl Iterator<Item = Piece> {
        let (mut at, mut offset_ms, mut changed_at) = (time.start, 0, time.start);
        std::iter::from_fn(move || {
            if at >= time.end {
                return None;
            }
            if at >= changed_at {
                offset_ms = self.offset_ms(at);
                let change = self.0.following(timestamp(at)).next();
                changed_at = change.map_or(time.end, |change| change.timestamp().as_millisecond());
            }
            let local = at + offset_ms;
            let end = (at + step_ms - local.rem_euclid(step_ms)).min(changed_at).min(time.end);
            let piece = Piece { time: at..floor(end + QUARTER_MS - 1, QUARTER_MS), local };
            at = piece.time.end;
            Some(piece)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Their clocks change at a quarter to the hour, by half an hour, at midnight, a minute after it, and by a whole day.
    const ZONES: [&str; 5] =
        ["Pacific/Chatham", "Australia/Lord_Howe", "America/Havana", "America/St_Johns", "Pacific/Apia"];

    #[test]
    fn pieces_days_and_months_agree_with_the_clocks_in_every_quarter_hour() {
        for zone in ZONES {
            let calendar = Calendar::named(zone).unwrap();
            let [start, end] =
                [2010, 2012].map(|year| calendar.start_of(Date::constant(year, 2, 1)).unwrap());
            let mut next = start;
            for piece in calendar.pieces(start..end, HOUR_MS) {
                assert_eq!(piece.time.start, next);
                next = piece.time.end;
                for at in piece.time.clone().step_by(QUARTER_MS as usize) {
                    let clock = calendar.0.to_datetime(timestamp(at));
                    let hour = clock.weekday().to_monday_zero_offset() as u8 * 24 + clock.hour() as u8;
                    assert_eq!(
                        (piece.hour_of_week(), calendar.hour_of_week(at)),
                        (hour, hour),
                        "{zone} {clock}"
                    );
                }
                let at = piece.time.start;
                let (day, month) = (calendar.day_around(at).unwrap(), calendar.month_around(at).unwrap());
                assert!(day.contains(&at) && month.start <= day.start && day.end <= month.end, "{zone} {at}");
            }
            assert_eq!(next, end);
        }
    }
}
