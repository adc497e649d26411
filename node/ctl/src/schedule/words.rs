//! Parses and formats the days and times of schedules.

use jiff::ToSpan;
use node::commands::time_of_day::{self, DAY_S};
use node::convert::hours;
use proto::v1;
use std::fmt::Write;

const DAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const WEEK: &str = "it looks like 'mon-fri 09:00-18:00' or 'sat,sun 10:00-14:00,16:00-20:00'";
const TIMES: &str = "times look like 09:00-18:00, with commas between several";

/// Most dates of a range: all that a schedule holds.
const RANGE_MAX: usize = routing::hours::limits::DATES_MAX;

/// Instead of times.
const CLOSED: &str = "closed";

/// The value of one `--week` flag.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Openings {
    /// Codes of days.
    pub(super) days: Vec<i32>,
    /// Of each of them; none: closed.
    times: Vec<(u32, u32)>,
}

impl Openings {
    /// As the API has them.
    pub(super) fn each(&self) -> impl Iterator<Item = v1::WeekOpening> {
        let of = |day: &i32| {
            let day = *day;
            self.times.iter().map(move |(from_s, to_s)| v1::WeekOpening { day, from_s: *from_s, to_s: *to_s })
        };
        self.days.iter().flat_map(of)
    }
}

/// What one `--clear` takes away.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Part {
    /// All days of the week.
    Week,
    /// All dates.
    Dates,
    /// One date, or those of a range.
    Range(Vec<String>),
}

impl Part {
    /// Without any, all are meant.
    pub(super) fn all_of(parts: &[Part]) -> &[Part] {
        if parts.is_empty() { &[Part::Week, Part::Dates] } else { parts }
    }
}

/// Reads what is to be taken away.
pub(super) fn part(text: &str) -> Result<Part, String> {
    match text {
        "week" => Ok(Part::Week),
        "dates" => Ok(Part::Dates),
        range_text if range_text.contains("..") => range(range_text).map(Part::Range),
        date => {
            let read = hours::date(date);
            let bad =
                || format!("'{date}' is not a part of a schedule: use week, dates, or a date as 2026-12-25");
            Ok(Part::Range(vec![read.ok_or_else(bad)?.to_string()]))
        }
    }
}

/// Reads days of the week and times.
pub(super) fn week(text: &str) -> Result<Openings, String> {
    let (days_text, times_text) =
        text.trim().split_once(' ').ok_or_else(|| format!("'{text}' has no times: {WEEK}"))?;
    let times = if times_text.trim() == CLOSED { Vec::new() } else { times(times_text)? };
    Ok(Openings { days: days(days_text)?, times })
}

/// The dates of one `--date`.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Dates(pub(super) Vec<v1::ScheduleDate>);

/// Reads a date or a range of dates, with optional times.
pub(super) fn date(text: &str) -> Result<Dates, String> {
    let text = text.replace(" to ", "..").split("..").map(str::trim).collect::<Vec<_>>().join("..");
    let (dates, rest) = text.split_once(' ').unwrap_or((&text, ""));
    let dates = range(dates)?;
    let times = if matches!(rest.trim(), "" | CLOSED) { Vec::new() } else { times(rest)? };
    let openings: Vec<_> =
        times.into_iter().map(|(from_s, to_s)| v1::schedule_date::Opening { from_s, to_s }).collect();
    Ok(Dates(dates.into_iter().map(|date| v1::ScheduleDate { date, openings: openings.clone() }).collect()))
}

/// Every date of `FIRST..LAST`, both included, or a single date.
fn range(text: &str) -> Result<Vec<String>, String> {
    let read = |date: &str| {
        hours::date(date.trim()).ok_or_else(|| {
            format!(
                "'{date}' is not a date: it looks like 2026-12-25, with opening hours '2026-12-25 09:00-14:00', \
                 as a range 2026-12-24..2026-12-26"
            )
        })
    };
    let (first, last) = text.split_once("..").unwrap_or((text, text));
    let (first, last) = (read(first)?, read(last)?);
    let dates = first.series(1.day()).take_while(|date| *date <= last).take(RANGE_MAX + 1);
    let dates: Vec<String> = dates.map(|date| date.to_string()).collect();
    match dates.len() {
        0 => Err(format!("'{text}' ends before it begins: put the earlier date first")),
        1..=RANGE_MAX => Ok(dates),
        _ => Err(format!("'{text}' is too long: give at most {RANGE_MAX} dates")),
    }
}

/// Codes of days, from 1.
fn days(text: &str) -> Result<Vec<i32>, String> {
    let day = |name: &str| {
        let at = DAYS.iter().position(|day| *day == name.to_lowercase());
        at.ok_or_else(|| format!("'{name}' is not a day: use mon, tue, wed, thu, fri, sat or sun"))
    };
    let mut all = Vec::new();
    for part in text.split(',') {
        let (from, to) = part.split_once('-').unwrap_or((part, part));
        let (from, to) = (day(from)?, day(to)?);
        // Round the week where it ends before it starts: sat-mon.
        let count = (to + 7 - from) % 7;
        all.extend((from..=from + count).map(|at| at % 7));
    }
    all.sort_unstable();
    all.dedup();
    all.into_iter().map(|at| i32::try_from(at + 1).map_err(|error| error.to_string())).collect()
}

/// Beginnings and ends, in seconds from midnight.
fn times(text: &str) -> Result<Vec<(u32, u32)>, String> {
    let one = |part: &str| {
        let (from, to) =
            part.trim().split_once('-').ok_or_else(|| format!("'{}' is not a time: {TIMES}", part.trim()))?;
        let (from, to) = (time_of_day::parse(from)?, time_of_day::parse(to)?);
        if from >= DAY_S {
            return Err(format!("'{}' begins after midnight: put it on the next day", part.trim()));
        }
        Ok((from, if to > from { to } else { to + DAY_S }))
    };
    text.split(',').map(one).collect()
}

fn of_clock(second: u32) -> String {
    let second = if second > DAY_S { second - DAY_S } else { second };
    let mut text = format!("{:02}:{:02}", second / 3_600, second / 60 % 60);
    if !second.is_multiple_of(60) {
        let _ = write!(text, ":{:02}", second % 60);
    }
    text
}

fn of_times(times: impl Iterator<Item = (u32, u32)>) -> String {
    // An end more than a day after its beginning is not on the next clock.
    let end = |from: u32, to: u32| {
        if to > from + DAY_S { format!("{:02}:{:02}", to / 3_600, to / 60 % 60) } else { of_clock(to) }
    };
    times.map(|(from, to)| format!("{}-{}", of_clock(from), end(from, to))).collect::<Vec<_>>().join(",")
}

/// A week in lines, days of the same times together.
pub(super) fn of_week(week: &[v1::WeekOpening]) -> Vec<String> {
    let times = |day: i32| {
        let mut times: Vec<_> =
            week.iter().filter(|one| one.day == day).map(|one| (one.from_s, one.to_s)).collect();
        times.sort_unstable();
        of_times(times.into_iter())
    };
    let mut lines: Vec<(usize, usize, String)> = Vec::new();
    for (at, code) in (1..=7).enumerate() {
        let times = times(code);
        match lines.last_mut() {
            Some((_, last, same)) if *same == times && *last + 1 == at => *last = at,
            _ => lines.push((at, at, times)),
        }
    }
    let lines = lines.into_iter().filter(|(.., times)| !times.is_empty());
    lines
        .map(|(first, last, times)| {
            let days = if first == last {
                DAYS[first].to_owned()
            } else {
                format!("{}-{}", DAYS[first], DAYS[last])
            };
            format!("{days} {times}")
        })
        .collect()
}

/// A date in a line.
pub(super) fn of_date(of: &v1::ScheduleDate) -> String {
    let times = of_times(of.openings.iter().map(|one| (one.from_s, one.to_s)));
    format!("{} {}", of.date, if times.is_empty() { "closed" } else { &times })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn openings(text: &str) -> Vec<v1::WeekOpening> {
        week(text).expect(text).each().collect()
    }

    #[test]
    fn what_is_written_is_read() {
        for text in [
            "mon-fri 09:00-18:00",
            "sat 10:00-14:00,16:00-20:30",
            "sun 22:00-02:00",
            "mon-sun 00:00-24:00",
            "wed 09:00:05-09:00:10",
        ] {
            assert_eq!(of_week(&openings(text)), [text]);
        }
        assert_eq!(of_week(&openings("sat closed")), [""; 0]);
        let round = openings("sat-mon 09:00-10:00");
        assert_eq!(of_week(&round), ["mon 09:00-10:00", "sat-sun 09:00-10:00"]);
        let night = openings("fri 22:00-26:00");
        assert_eq!((night[0].from_s, night[0].to_s), (79_200, 93_600));
        for text in ["2026-12-24 09:00-13:00", "2026-12-25 closed"] {
            let read = date(text).expect(text);
            assert_eq!(of_date(&read.0[0]), text);
            assert_eq!(date(text.trim_end_matches(" closed")), Ok(read));
        }
    }

    #[test]
    fn ranges_include_both_ends() {
        for (text, count, last) in [
            ("2026-12-24..2026-12-24", 1, "2026-12-24 closed"),
            ("2026-12-31 to 2027-01-02 closed", 3, "2027-01-02 closed"),
            ("2028-02-28 .. 2028-03-01 9:00-13:00", 3, "2028-03-01 09:00-13:00"),
            ("2028-01-01..2028-12-31", 366, "2028-12-31 closed"),
        ] {
            let Dates(dates) = date(text).expect(text);
            assert_eq!(dates.len(), count, "{text}");
            assert_eq!(of_date(&dates[count - 1]), last);
        }
        for (text, message) in [
            ("2026-12-26..2026-12-24", "ends before it begins"),
            ("2028-01-01..2029-01-01", "at most 366"),
            ("2026-12-24..", "is not a date"),
        ] {
            assert!(date(text).expect_err(text).contains(message), "{text}");
        }
    }

    #[test]
    fn what_is_wrong_is_said() {
        for (text, said) in [
            ("mon-fri", "has no times"),
            ("moon 09:00-10:00", "'moon' is not a day"),
            ("mon 9-10", "'9' is not a time of day"),
            ("mon 09:00", "is not a time"),
            ("mon 09:60-10:00", "'09:60'"),
            ("mon 25:00-26:00", "put it on the next day"),
            ("mon 09:00-49:00", "'49:00'"),
        ] {
            let error = week(text).expect_err(text);
            assert!(error.contains(said), "{error}");
        }
        for part in ["2026-12-31T14:00", "2026-12-31T14:00:00Z", "2026-12-31T14:00-15:00"] {
            let error = date(part).expect_err("a time is lost");
            assert!(error.contains("'2026-12-25 09:00-14:00'"), "{error}");
        }
        assert!(date("2026-12-31 14:00").expect_err("no end").contains("'14:00' is not a time"));
        assert!(date("tomorrow").expect_err("wrong").contains("looks like 2026-12-25"));
    }
}
