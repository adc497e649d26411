//! `deadline`: prints the time at which an SLA target is due, by the arithmetic that cases use.

use crate::failure::{Failure, Kind};
use ctl::OpeningHours;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use messages::cases::calendar::{Allowance, Calendar, DAYS_MAX};
use node::convert::hours;

const EXAMPLES: &str = "\
Examples:
  centralita deadline --zone Europe/Madrid --week 'mon-fri 09:00-14:00,16:00-19:00' \\
      --date 2026-12-25 --from 2026-12-24T13:00 --after 8h
  centralita deadline --zone Europe/Madrid --week 'mon-fri 09:00-18:00' --after 15wd

--week and --date are written as for a schedule. Without either, every hour counts.
Working days start with the day after --from, and the time is up when the last of them closes.";

const AFTER: &str = "it looks like 8h, 90m or 1h30m for opening hours, or 15wd for working days";

/// Prints the time at which an SLA target is due.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// IANA time zone: Europe/Madrid, UTC.
    #[arg(long)]
    zone: String,
    #[command(flatten)]
    hours: OpeningHours,
    /// When the clock starts: in RFC 3339, or without an offset as a local time. The default is now.
    #[arg(long, value_name = "TIME")]
    from: Option<String>,
    /// Opening hours such as 8h or 1h30m, or working days such as 15wd.
    #[arg(long, value_name = "DURATION", value_parser = allowance, allow_hyphen_values = true)]
    after: Allowance,
}

fn allowance(text: &str) -> Result<Allowance, String> {
    let word = text.trim().to_ascii_lowercase();
    let allowance = match word.strip_suffix("wd") {
        Some(days) => {
            days.trim().parse().ok().filter(|days| *days > 0).map(|days| Allowance::WorkingDays { days })
        }
        None => {
            let ms =
                word.parse::<SignedDuration>().ok().and_then(|time| i64::try_from(time.as_millis()).ok());
            ms.filter(|ms| *ms > 0).map(|ms| Allowance::OpeningHours { ms })
        }
    };
    allowance.ok_or_else(|| format!("'{text}' is not a time above zero: {AFTER}"))
}

fn start(text: &str, zone: &TimeZone) -> Result<Timestamp, Failure> {
    let text = text.trim();
    if let Ok(instant) = text.parse::<Timestamp>() {
        return Ok(instant);
    }
    let local: DateTime = text.parse().map_err(|_| {
        Failure::new(Kind::Config, format!("'{text}' is not a time"))
            .remedy("write it as 2026-12-24T13:00, or with an offset as 2026-12-24T13:00:00+01:00")
    })?;
    zone.to_ambiguous_timestamp(local).unambiguous().map_err(|_| {
        Failure::new(Kind::Config, format!("a change of the clocks skips or repeats {text}"))
            .remedy("add its offset, as in 2026-10-25T02:30:00+02:00")
    })
}

impl Args {
    fn due_time(&self) -> Result<String, Failure> {
        let now = Timestamp::now();
        let schedule = self.hours.alone(&self.zone)?;
        hours::read_schedule(schedule.clone(), now.as_millisecond().unsigned_abs())
            .map_err(|problem| Failure::new(Kind::Config, problem.message))?;
        let zone =
            TimeZone::get(&self.zone).map_err(|error| Failure::new(Kind::Config, error.to_string()))?;
        let from = self.from.as_deref().map_or(Ok(now), |text| start(text, &zone))?;
        let calendar = Calendar::new(web::read_schedule(schedule), zone.clone());
        let due_ms = calendar.due_at(from.as_second() * 1_000, self.after, &[]);
        let due = due_ms.and_then(|ms| Timestamp::from_millisecond(ms).ok()).ok_or_else(|| {
            Failure::new(
                Kind::Config,
                format!("the schedule is not open for that long within {DAYS_MAX} days"),
            )
            .remedy("give more opening hours with --week, or a shorter time with --after")
        })?;
        Ok(due.display_with_offset(zone.to_offset(due)).to_string())
    }
}

/// Prints the due time in RFC 3339, with the zone's offset.
///
/// # Errors
/// The zone or the start cannot be read, or the schedule is never open for long enough.
pub fn run(args: &Args) -> Result<(), Failure> {
    println!("{}", args.due_time()?);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::Args;
    use clap::Parser;
    use std::path::Path;
    use std::process::Command;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        args: Args,
    }

    fn due_time<'a>(words: impl IntoIterator<Item = &'a str>) -> Result<String, String> {
        let parsed =
            Only::try_parse_from(["deadline"].into_iter().chain(words)).map_err(|error| error.to_string())?;
        parsed.args.due_time().map_err(|failure| failure.to_string())
    }

    #[test]
    fn times_are_read_as_typed_and_wrong_ones_name_their_cause() {
        let office =
            ["--zone", "Europe/Madrid", "--week", "mon-fri 9:00-14:00,16:00-19:00", "--date", "2026-12-25"];
        for (from, after, expected) in [
            ("2026-12-24T13:00", "8h", Ok("2026-12-28T13:00:00+01:00")),
            ("2026-12-24 12:00:00Z", "1H 30min", Ok("2026-12-24T16:30:00+01:00")),
            ("2026-12-24T13:00:00+01:00", "1h", Ok("2026-12-24T14:00:00+01:00")),
            ("2026-12-26", "15 wd", Ok("2027-01-15T19:00:00+01:00")),
            ("2026-10-25T02:30", "1h", Err("skips or repeats")),
            ("24/12/2026", "1h", Err("is not a time")),
            ("2026-12-24", "8", Err("8h, 90m")),
            ("2026-12-24", "2d", Err("15wd")),
            ("2026-12-24", "-1h", Err("above zero")),
            ("2026-12-24", "0wd", Err("above zero")),
            ("2026-12-24", "9000wd", Err("not open for that long")),
        ] {
            let found = due_time(office.into_iter().chain(["--from", from, "--after", after]));
            match expected {
                Ok(due) => assert_eq!(found.as_deref(), Ok(due)),
                Err(cause) => {
                    assert!(found.as_ref().is_err_and(|error| error.contains(cause)), "{after}: {found:?}")
                }
            }
        }
        let always = ["--zone", "Europe/Madrid", "--from", "2026-03-28T12:00", "--after", "24h"];
        assert_eq!(due_time(always).as_deref(), Ok("2026-03-29T13:00:00+02:00"));
        let misspelt = due_time(["--zone", "Europe/Madird", "--after", "1h"]).unwrap_err();
        assert!(misspelt.contains("Europe/Madrid"), "{misspelt}");
    }

    #[test]
    fn drawn_deadlines_agree_with_pandas_and_numpy() {
        let oracle = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/deadline_oracle.py");
        let Some(python) = std::env::var_os("CENTRALITA_PYTHON") else {
            return eprintln!("skipped: CENTRALITA_PYTHON is not set; ./test sets it up and runs this");
        };
        let output = Command::new(python).arg(oracle).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let lines = String::from_utf8(output.stdout).unwrap();
        for line in lines.lines() {
            let (expected, words) = line.split_once('\t').unwrap();
            assert_eq!(due_time(words.split('\t')).as_deref(), Ok(expected), "{words}");
        }
        assert_eq!(lines.lines().count(), 10_000);
    }
}
