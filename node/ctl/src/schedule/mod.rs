//! `ctl schedule` and `ctl schedules`: the schedules that define queues' opening hours.

mod words;

use super::client::Client;
use super::output::{Output, facts, table};
use super::settings::from_file;
use super::{get, partial_update};
use jiff::Timestamp;
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::admin_client::AdminClient;
use std::collections::BTreeMap;
use std::path::PathBuf;
use words::{Openings, Part};

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl schedule dom_1 office
  centralita ctl schedule dom_1 office --zone Europe/Madrid --week 'mon-fri 09:00-18:00' \\
      --week 'sat 10:00-14:00' --date 2026-12-25 --date '2026-12-24 09:00-13:00'
  centralita ctl schedule dom_1 bar --zone Europe/Lisbon --week 'fri,sat 22:00-04:00'
  centralita ctl schedule dom_1 office --date 2027-01-06 --week 'sat closed'     # the rest is kept
  centralita ctl schedule dom_1 office --clear=2026-12-24
  centralita ctl --json schedule dom_1 office | jq .schedule > office.json
  centralita ctl schedule dom_2 office --file office.json
  centralita ctl schedule dom_1 bar --none

--week DAYS TIMES: mon, mon-fri, sat,sun; 9:00-18:00, or 9:00-13:00,15:00-18:00. An end before the
start is on the next day. Overlapping or adjacent times are merged.
--date DATE [TIMES] replaces the weekly times that start on that date. A range includes both ends.
Times are local: the hour skipped in spring does not count, the hour repeated in autumn counts
twice.
Omitted days, dates and zone are unchanged. The zone's rules are stored for twenty years; set it
again if they change.
Assign a schedule to a queue with `centralita ctl hours queue_1_1 office`.";

/// The flags that give opening hours.
#[derive(Debug, clap::Args)]
pub struct OpeningHours {
    /// Weekdays and all their times, or closed. Repeatable.
    #[arg(long = "week", value_name = "DAYS TIMES", value_parser = words::week)]
    week: Vec<words::Openings>,
    /// A date or a range (2026-12-24..2026-12-26) with its own times; closed by default. Repeatable.
    #[arg(long = "date", value_name = "DATE [TIMES]", value_parser = words::date)]
    dates: Vec<words::Dates>,
}

impl OpeningHours {
    fn is_empty(&self) -> bool {
        self.week.is_empty() && self.dates.is_empty()
    }

    /// A schedule of these hours alone. Without any, it is always open.
    ///
    /// # Errors
    /// When it would never be open.
    pub fn alone(&self, zone: &str) -> Result<v1::Schedule, Failure> {
        let whole_day = |day| v1::WeekOpening { day, from_s: 0, to_s: node::commands::time_of_day::DAY_S };
        let week = if self.is_empty() { (1..=7).map(whole_day).collect() } else { Vec::new() };
        self.over(zone.to_owned(), week, BTreeMap::new())
    }

    /// A week and dates, with these hours in place of the days that they name.
    fn over(
        &self,
        zone: String,
        mut week: Vec<v1::WeekOpening>,
        mut dates: BTreeMap<String, v1::ScheduleDate>,
    ) -> Result<v1::Schedule, Failure> {
        week.retain(|one| !self.week.iter().any(|given| given.days.contains(&one.day)));
        week.extend(self.week.iter().flat_map(Openings::each));
        let given_dates = || self.dates.iter().flat_map(|range| &range.0);
        dates.retain(|date, _| !given_dates().any(|given| given.date == *date));
        for one in given_dates() {
            let of = dates.entry(one.date.clone());
            let of = of.or_insert_with(|| v1::ScheduleDate { date: one.date.clone(), openings: Vec::new() });
            of.openings.extend(one.openings.iter().copied());
        }
        if week.is_empty() && dates.is_empty() {
            return Err(Failure::new(Kind::Config, "the schedule would never be open").remedy(
                "give opening hours: --week 'mon-fri 09:00-18:00', --date '2026-12-24 09:00-13:00'",
            ));
        }
        Ok(v1::Schedule { zone, week, dates: dates.into_values().collect() })
    }
}

/// Shows a schedule, or makes or changes it.
#[derive(Debug, clap::Args)]
pub(super) struct Schedule {
    /// Domain id, for example dom_1.
    domain: String,
    /// Name.
    name: String,
    /// IANA time zone: Europe/Madrid, UTC.
    #[arg(long)]
    zone: Option<String>,
    #[command(flatten)]
    hours: OpeningHours,
    /// First remove all days and dates, one kind (week, dates), a date or a range. Repeatable.
    #[arg(long, value_name = "PART", num_args = 0..=1, require_equals = true, value_parser = words::part)]
    clear: Option<Vec<words::Part>>,
    /// The whole schedule as JSON, as `ctl --json schedule` prints it under "schedule".
    #[arg(long, value_name = "FILE", conflicts_with_all = ["zone", "week", "dates", "clear"])]
    file: Option<PathBuf>,
    /// Delete the schedule.
    #[arg(long, conflicts_with_all = ["zone", "week", "dates", "clear", "file"])]
    none: bool,
}

impl Schedule {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        if !self.changes() {
            let known = find(client, &self.domain, &self.name).await?;
            return out.print("KnownSchedule", &known, shown);
        }
        let all: Option<v1::Schedule> = from_file("Schedule", self.file.as_deref())?;
        let done = partial_update::change(|| async {
            // The version first: what changes after it is refused.
            let version = get::domain(client, &self.domain).await?.version;
            let schedule = if self.none {
                None
            } else if let Some(all) = &all {
                Some(all.clone())
            } else {
                let known = list(client, &self.domain).await?.schedules;
                let known = known.into_iter().find(|one| one.name == self.name);
                Some(self.over(known.and_then(|known| known.schedule))?)
            };
            let request = v1::SetScheduleRequest {
                mutation: partial_update::mutation_of(version),
                supervisor: supervisor.clone(),
                domain: self.domain.clone(),
                name: self.name.clone(),
                schedule,
            };
            let call = || async { AdminClient::new(client.channel()).set_schedule(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }

    /// Whether it is to be changed, not shown.
    fn changes(&self) -> bool {
        let given = self.zone.is_some() || !self.hours.is_empty();
        given || self.clear.is_some() || self.file.is_some() || self.none
    }

    /// The present schedule with what is given in place of it.
    fn over(&self, present: Option<v1::Schedule>) -> Result<v1::Schedule, Failure> {
        let zone = self.zone.clone().or(present.as_ref().map(|present| present.zone.clone()));
        let Some(zone) = zone else {
            let what = format!("there is no schedule '{}' yet, and a new one needs a time zone", self.name);
            return Err(Failure::new(Kind::Config, what).remedy("name it: --zone Europe/Madrid"));
        };
        let v1::Schedule { mut week, dates, .. } = present.unwrap_or_default();
        let mut dates: BTreeMap<String, v1::ScheduleDate> =
            dates.into_iter().map(|one| (one.date.clone(), one)).collect();
        for part in self.clear.iter().flat_map(|parts| Part::all_of(parts)) {
            match part {
                Part::Week => week.clear(),
                Part::Dates => dates.clear(),
                Part::Range(range) if !range.iter().any(|date| dates.contains_key(date)) => {
                    let date = match range.as_slice() {
                        [first, .., last] => format!("{first}..{last}"),
                        single => single.concat(),
                    };
                    let known: Vec<_> = dates.into_keys().collect();
                    return Err(Failure::new(Kind::Config, format!("{date} has no times of its own"))
                        .remedy(format!("dates with their own times: {}", known.join(", "))));
                }
                Part::Range(range) => dates.retain(|date, _| !range.contains(date)),
            }
        }
        self.hours.over(zone, week, dates)
    }
}

/// Lists a domain's schedules.
#[derive(Debug, clap::Args)]
pub(super) struct Schedules {
    /// Domain id, for example dom_1.
    domain: String,
}

impl Schedules {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        let all = list(client, &self.domain).await?;
        out.print("ListSchedulesResponse", &all, |all| {
            let mut table = table(["SCHEDULE", "ZONE", "NOW", "UNTIL"]);
            table.add_rows(all.schedules.iter().map(|one| {
                let zone = one.schedule.as_ref().map(|schedule| schedule.zone.clone()).unwrap_or_default();
                let now = if one.open { "open" } else { "closed" };
                [one.name.clone(), zone, now.to_owned(), until(one)]
            }));
            table
        })
    }
}

/// Schedules asked for at once.
const PAGE: u32 = 1_000;

async fn list(client: &Client, domain: &str) -> Result<v1::ListSchedulesResponse, Failure> {
    let mut all = v1::ListSchedulesResponse::default();
    loop {
        let request = v1::ListSchedulesRequest { domain: domain.to_owned(), after: all.next, limit: PAGE };
        let call = || async { AdminClient::new(client.channel()).list_schedules(request.clone()).await };
        let page = client.call(call).await?;
        all.schedules.extend(page.schedules);
        all.next = page.next;
        if all.next.is_empty() {
            return Ok(all);
        }
    }
}

async fn find(client: &Client, domain: &str, name: &str) -> Result<v1::KnownSchedule, Failure> {
    let all = list(client, domain).await?.schedules;
    let names: Vec<String> = all.iter().map(|one| one.name.clone()).collect();
    all.into_iter().find(|one| one.name == name).ok_or_else(|| {
        let there = if names.is_empty() { "it has none yet".to_owned() } else { names.join(", ") };
        Failure::new(Kind::Config, format!("{domain} has no schedule '{name}'"))
            .remedy(format!("its schedules: {there}; --zone with --week or --date makes one"))
    })
}

fn until(known: &v1::KnownSchedule) -> String {
    known.until_ms.map_or_else(|| "for ever".to_owned(), instant)
}

/// An instant in words, in UTC.
pub(super) fn instant(ms: u64) -> String {
    let at = i64::try_from(ms).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
    at.map_or_else(|| ms.to_string(), |at| at.to_string())
}

fn shown(known: &v1::KnownSchedule) -> String {
    let schedule = known.schedule.clone().unwrap_or_default();
    let clocks = known.known_until_ms.map_or_else(
        || "never change".to_owned(),
        |ms| format!("known until {}", instant(ms).split('-').next().unwrap_or_default()),
    );
    let now = format!("{} until {}", if known.open { "open" } else { "closed" }, until(known));
    let week = words::of_week(&schedule.week).join("\n");
    let dates: Vec<String> = schedule.dates.iter().map(words::of_date).collect();
    let dates = if dates.is_empty() { "none".to_owned() } else { dates.join("\n") };
    facts([
        ("schedule", known.name.clone()),
        ("zone", schedule.zone),
        ("clocks", clocks),
        ("now", now),
        ("week", if week.is_empty() { "never".to_owned() } else { week }),
        ("dates", dates),
    ])
    .to_string()
}

#[cfg(test)]
mod tests {
    use super::super::json::{from_json, to_json};
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        schedule: Schedule,
    }

    fn given(args: &[&str]) -> Result<Schedule, String> {
        let args = ["ctl", "dom_1", "office"].iter().chain(args);
        Only::try_parse_from(args).map(|only| only.schedule).map_err(|error| error.to_string())
    }

    const OFFICE: [&str; 10] = [
        "--zone",
        "Europe/Madrid",
        "--week",
        "mon-fri 09:00-18:00",
        "--week",
        "sat 22:00-02:00",
        "--date",
        "2026-12-25",
        "--date",
        "2026-12-24 09:00-13:00",
    ];

    #[test]
    fn all_of_it_is_shown_and_its_json_can_be_given_back() {
        let schedule = given(&OFFICE).expect("well formed").over(None).expect("well formed");
        assert_eq!((schedule.week.len(), schedule.dates.len()), (6, 2));
        assert_eq!(schedule.dates[0].date, "2026-12-24", "in order");
        let known = v1::KnownSchedule {
            name: "office".into(),
            schedule: Some(schedule.clone()),
            open: true,
            until_ms: Some(1_796_058_000_000),
            known_until_ms: Some(2_392_942_800_000),
        };
        let said = shown(&known);
        for part in
            ["mon-fri 09:00-18:00", "sat 22:00-02:00", "2026-12-25 closed", "open until 2026-11-30T17"]
        {
            assert!(said.contains(part), "{part}: {said}");
        }
        assert!(said.contains("known until 2045"), "{said}");
        let json = to_json("Schedule", &schedule).expect("known");
        assert_eq!(from_json::<v1::Schedule>("Schedule", &json.to_string()), Ok(schedule));
    }

    #[test]
    fn what_is_not_named_stays() {
        let office = given(&OFFICE).expect("well formed").over(None).expect("well formed");
        let (days, sat) = ("mon-fri 09:00-18:00", "sat 22:00-02:00");
        let (eve, christmas) = ("2026-12-24 09:00-13:00", "2026-12-25 closed");
        for (args, left) in [
            (&["--date", "2026-12-31"][..], &[days, sat, eve, christmas, "2026-12-31 closed"][..]),
            (&["--date", "2026-12-24 closed"], &[days, sat, "2026-12-24 closed", christmas]),
            (&["--week", "sat 10:00-14:00"], &[days, "sat 10:00-14:00", eve, christmas]),
            (&["--week", "sat closed"], &[days, eve, christmas]),
            (
                &["--week", "sat 10:00-11:00", "--week", "sat 12:00-13:00"],
                &[days, "sat 10:00-11:00,12:00-13:00", eve, christmas],
            ),
            (&["--zone", "UTC"], &[days, sat, eve, christmas]),
            (&["--clear=dates"], &[days, sat]),
            (&["--clear=2026-12-24"], &[days, sat, christmas]),
            (&["--clear", "--week", "sun 10:00-11:00"], &["sun 10:00-11:00"]),
        ] {
            let changed = given(args).expect("well formed").over(Some(office.clone())).expect("well formed");
            let mut all = words::of_week(&changed.week);
            all.extend(changed.dates.iter().map(words::of_date));
            assert_eq!(all, left, "{args:?}");
            let zone = if args[0] == "--zone" { "UTC" } else { "Europe/Madrid" };
            assert_eq!(changed.zone, zone);
        }
    }

    #[test]
    fn what_is_wrong_is_said() {
        assert!(!given(&[]).expect("fine").changes());
        let never = given(&["--zone", "UTC"]).expect("parsed").over(None).expect_err("never open");
        assert!(never.message.contains("never be open"), "{never:?}");
        let new = given(&["--week", "mon 09:00-10:00"]).expect("parsed").over(None).expect_err("no zone");
        assert!(new.remedy.expect("one").contains("--zone"));
        let away = given(&["--clear=2026-01-01"]).expect("parsed");
        let office = given(&OFFICE).expect("well formed").over(None).expect("well formed");
        let said = away.over(Some(office)).expect_err("not there").remedy.expect("one");
        assert!(said.ends_with("2026-12-24, 2026-12-25"), "{said}");
        assert!(given(&["--zone", "UTC", "--date", "25.12.2026"]).expect_err("wrong").contains("2026-12-25"));
    }
}
