//! Daily, weekly and monthly schedules, and the periods that they cover.

use jiff::ToSpan;
use jiff::civil::{Date, Weekday};

store::words! {
    /// The length of the reported period. The e-mail is sent on the day after it ends.
    #[derive(ts_rs::TS)]
    pub enum Recurrence { Daily = "daily", Weekly = "weekly", Monthly = "monthly" }
}

impl Recurrence {
    /// The first day of the period that has this day.
    pub(super) fn period_start(self, day: Date) -> Date {
        match self {
            Self::Daily => day,
            Self::Weekly => day - day.weekday().since(Weekday::Monday).days(),
            Self::Monthly => day.first_of_month(),
        }
    }

    /// The first day of the period after the one that has this day.
    pub(super) fn next_period_start(self, day: Date) -> Date {
        let length = match self {
            Self::Daily => 1.day(),
            Self::Weekly => 1.week(),
            Self::Monthly => 1.month(),
        };
        self.period_start(day) + length
    }
}
