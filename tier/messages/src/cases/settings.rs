//! A workspace's settings for cases.

use crate::Result;
use crate::base::limits;
use serde::{Deserialize, Serialize};

/// The longest time for which a solved case can be reopened.
pub(crate) const REOPEN_DAYS_MAX: u16 = 30;
/// The cluster asks for one agent for a day at most.
const OWNER_WAIT_MINUTES_MAX: u16 = 23 * 60;
/// Two weeks.
const OWNER_AWAY_HOURS_MAX: u16 = 14 * 24;
/// An agent whose connection drops keeps the cases at the desk at least this long.
const DESK_WAIT_MINUTES_MIN: u16 = 10;

/// How cases come back, who may read them, and who is told of them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct CaseSettings {
    /// The days for which a reply reopens a solved case.
    pub reopen_days: u16,
    /// The minutes for which a case that comes back waits for its owner. With 0 it goes to its queue at once.
    pub owner_wait_minutes: u16,
    /// Whether the subject of an e-mail ends with the case's number.
    pub number_in_subject: bool,
    /// The hours for which an owner may be signed out before the queue can take the owner's open cases.
    pub owner_away_hours: u16,
    /// Whether agents find and read the solved and closed cases of their queues.
    pub queue_reads_solved: bool,
    /// Whether staff get e-mails about assignments, mentions, deadlines and the cases that they follow.
    pub sends_notices: bool,
    /// Whether those e-mails name the subjects of cases.
    pub notices_have_subjects: bool,
}

impl Default for CaseSettings {
    fn default() -> Self {
        Self {
            reopen_days: 4,
            owner_wait_minutes: 10,
            number_in_subject: false,
            owner_away_hours: 24,
            queue_reads_solved: false,
            sends_notices: false,
            notices_have_subjects: false,
        }
    }
}

impl CaseSettings {
    /// Those of a workspace that the screens create. The plain defaults are what earlier releases did.
    #[must_use]
    pub fn of_new_workspace() -> Self {
        Self { queue_reads_solved: true, sends_notices: true, ..Self::default() }
    }

    pub(crate) fn owner_away_ms(&self) -> i64 {
        i64::from(self.owner_away_hours.max(1)) * 3_600_000
    }

    /// How long a customer's message waits at the desk of an agent who is signed out.
    pub(crate) fn desk_wait_ms(&self) -> i64 {
        i64::from(self.owner_wait_minutes.max(DESK_WAIT_MINUTES_MIN)) * 60_000
    }

    pub(crate) fn check(&self) -> Result {
        limits::count("days", self.reopen_days.into(), REOPEN_DAYS_MAX.into())?;
        limits::count("hours", self.owner_away_hours.into(), OWNER_AWAY_HOURS_MAX.into())?;
        limits::count("minutes", self.owner_wait_minutes.into(), OWNER_WAIT_MINUTES_MAX.into())
    }
}
