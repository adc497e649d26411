//! A workspace's settings for cases.

use crate::Result;
use crate::base::limits;
use serde::{Deserialize, Serialize};

/// The longest time for which a solved case can be reopened.
pub(crate) const REOPEN_DAYS_MAX: u16 = 30;
/// The cluster asks for one agent for a day at most.
const OWNER_WAIT_MINUTES_MAX: u16 = 23 * 60;

/// How cases come back, and how customers learn their numbers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct CaseSettings {
    /// The days for which a reply reopens a solved case.
    pub reopen_days: u16,
    /// The minutes for which a case that comes back waits for its owner. With 0 it goes to its queue at once.
    pub owner_wait_minutes: u16,
    /// Whether the subject of an e-mail ends with the case's number.
    pub number_in_subject: bool,
}

impl Default for CaseSettings {
    fn default() -> Self {
        Self { reopen_days: 4, owner_wait_minutes: 10, number_in_subject: false }
    }
}

impl CaseSettings {
    pub(crate) fn check(&self) -> Result {
        limits::count("days", self.reopen_days.into(), REOPEN_DAYS_MAX.into())?;
        limits::count("minutes", self.owner_wait_minutes.into(), OWNER_WAIT_MINUTES_MAX.into())
    }
}
