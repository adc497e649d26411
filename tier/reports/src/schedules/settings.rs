//! The settings of a schedule, and the send times that follow from them.

use super::Recurrence;
use crate::file_formats::Separator;
use crate::{Filter, Period};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use messages::base::limits;
use messages::customers::address::{Address, Kind};
use messages::{Error, Result, wording};
use serde::{Deserialize, Serialize};

/// The limit for users and other addresses together.
const RECIPIENTS_MAX: usize = 50;
const HOUR_MAX: u8 = 23;

store::words! {
    /// The file that comes with an e-mail.
    #[derive(ts_rs::TS)]
    #[ts(rename = "MailAttachment")]
    pub enum Attachment { Excel = "xlsx", Csv = "csv", None = "none" }
}

/// When a report is e-mailed, to whom, and with which file.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "MailPlan")]
pub struct ScheduleSettings {
    /// The length of the period.
    #[serde(rename = "rhythm")]
    pub recurrence: Recurrence,
    /// The hour of the e-mail, from 0 to 23.
    pub hour: u8,
    /// The IANA zone of that hour and of the period.
    pub zone: String,
    /// Applied in addition to the report's own filters.
    pub filters: Vec<Filter>,
    /// The IDs of the users who get the e-mail.
    pub users: Vec<String>,
    /// Further recipients. Only an administrator's schedule has any.
    pub addresses: Vec<String>,
    /// The format of the file.
    pub attachment: Attachment,
    /// The separator of a CSV file.
    pub separator: Separator,
    /// Whether the schedule is paused. Periods that end during a pause get no e-mail.
    pub is_paused: bool,
}

/// An e-mail's day in its zone, and its time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct SendTime {
    pub(super) day: Date,
    pub(super) at: i64,
}

impl ScheduleSettings {
    /// Validates and normalises the settings.
    pub(super) fn checked(mut self) -> Result<Self> {
        self.time_zone()?;
        if self.hour > HOUR_MAX {
            return Err(Error::invalid("the hour of an e-mail is a number from 0 to 23"));
        }
        Filter::check_all(&self.filters)?;
        limits::count("recipients", self.users.len() + self.addresses.len(), RECIPIENTS_MAX)?;
        if self.users.is_empty() && self.addresses.is_empty() {
            return Err(Error::invalid(wording!("no_report_recipient", "choose who receives the e-mail")));
        }
        for address in &mut self.addresses {
            *address = Address::read(Kind::Email, address, "")?.normal;
        }
        for recipients in [&mut self.users, &mut self.addresses] {
            recipients.sort();
            recipients.dedup();
        }
        Ok(self)
    }

    fn time_zone(&self) -> Result<TimeZone> {
        crate::time_zone(&self.zone)
    }

    /// The day in the plan's zone at a time.
    pub(super) fn day_at(&self, at: i64) -> Result<Date> {
        let moment = Timestamp::from_millisecond(at).map_err(out_of_range)?;
        Ok(self.time_zone()?.to_datetime(moment).date())
    }

    /// If summer time skips the hour, the next one is used. If it repeats the hour, the first one is used.
    pub(super) fn send_time_on(&self, day: Date) -> Result<SendTime> {
        let wall_time = day.at(self.hour.cast_signed(), 0, 0, 0);
        let moment = self.time_zone()?.to_timestamp(wall_time).map_err(out_of_range)?;
        Ok(SendTime { day, at: moment.as_millisecond() })
    }

    /// The first e-mail after a time.
    pub(super) fn first_send_time(&self, now: i64) -> Result<SendTime> {
        let present = self.send_time_on(self.recurrence.period_start(self.day_at(now)?))?;
        if present.at > now { Ok(present) } else { self.send_time_after(present.day) }
    }

    /// The e-mail that follows the one of a day.
    pub(super) fn send_time_after(&self, day: Date) -> Result<SendTime> {
        self.send_time_on(self.recurrence.next_period_start(day))
    }

    /// The last period that is complete at the start of `day`.
    pub(super) fn period_before(&self, day: Date) -> Period {
        let last = self.recurrence.period_start(day) - 1.day();
        Period { from: self.recurrence.period_start(last).into(), to: last.into(), zone: self.zone.clone() }
    }
}

/// A stored day.
pub(super) fn read_day(text: &str) -> Result<Date> {
    text.parse()
        .map_err(|_| Error::Unusable(format!("a report's e-mail has the day '{text}': delete its schedule")))
}

fn out_of_range(error: jiff::Error) -> Error {
    Error::invalid(format!("the time of an e-mail cannot be worked out ({error}): check the server's clock"))
}
