//! A domain's own statuses, such as Lunch or Training. For the cluster each is a reason for being unavailable.

use crate::base::limits;
use crate::base::name_comparison::fold;
use crate::base::signals::Topic;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx};
use serde::{Deserialize, Serialize};
use std::collections::HashSet;

/// The most statuses of a domain.
pub const STATUSES_MAX: usize = 30;
const NAME_MAX: usize = 40;
const MINUTES_MAX: usize = 24 * 60;
/// The reasons that the cluster and the desk give by themselves.
const AUTOMATIC_REASONS: [&str; 6] = ["idle", "missed", "wrap_up", "new", "signed out", "logged out"];

words! {
    /// The colour of a status. Green is left for those who are available.
    #[derive(ts_rs::TS)]
    #[ts(rename = "StatusColour")]
    pub enum Colour { Grey = "grey", Amber = "amber", Red = "red", Blue = "blue", Purple = "purple", Teal = "teal" }
}

/// A status that agents can choose.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "AgentStatus")]
pub struct Status {
    /// The reason in `unavailable:REASON`. A new status has none, and gets its name. A rename leaves it as it is.
    pub reason: String,
    /// The name that staff see.
    pub name: String,
    /// The colour of its dot.
    pub colour: Colour,
    /// The live view marks an agent who stays longer, and reports add up the excess. With 0 there is no such limit.
    pub expected_minutes: u16,
    /// Whether its time counts as paid.
    pub is_paid: bool,
    /// Whether its time counts as productive, as training might.
    pub is_productive: bool,
}

impl Status {
    /// Its expected length, if it has one.
    #[must_use]
    pub fn expected_ms(&self) -> Option<i64> {
        (self.expected_minutes > 0).then(|| i64::from(self.expected_minutes) * 60_000)
    }

    fn checked(mut self) -> Result<Self> {
        self.name = limits::required("name", &self.name)?;
        limits::length("name", &self.name, NAME_MAX)?;
        limits::count("minutes", self.expected_minutes.into(), MINUTES_MAX)?;
        self.reason = limits::name("reason", &self.reason)?;
        limits::length("reason", &self.reason, NAME_MAX)?;
        Ok(self)
    }
}

/// A domain's statuses in their order, from the cache. Without any, the desk offers its default ones.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Status>> {
    let sql = "SELECT statuses FROM domain WHERE id = $1";
    Ok(db.cached().one::<Json<Vec<Status>>>(sql, args![domain]).await?.unwrap_or_default().0)
}

/// Replaces a domain's statuses, and returns them. Time that has been spent in them keeps the settings that they had then.
pub async fn save(tx: &Tx, domain: &str, statuses: Vec<Status>) -> Result<Vec<Status>> {
    limits::count("statuses", statuses.len(), STATUSES_MAX)?;
    let mut statuses = statuses.into_iter().map(Status::checked).collect::<Result<Vec<_>>>()?;
    let mut names = HashSet::new();
    if let Some(Status { name, .. }) = statuses.iter().find(|status| !names.insert(fold(&status.name))) {
        return Err(Error::invalid(wording!(
            "status_twice",
            "two statuses are named '{name}': rename one",
            name
        )));
    }
    give_reasons(&mut statuses);
    tx.wake(Topic::Directory(domain));
    tx.run("UPDATE domain SET statuses = $2 WHERE id = $1", args![domain, Json(&statuses)]).await?;
    Ok(statuses)
}

/// Makes the reasons unique. Those that are given go first, so that a new status cannot take a renamed one's.
fn give_reasons(statuses: &mut [Status]) {
    let mut taken: HashSet<String> = AUTOMATIC_REASONS.map(str::to_owned).into();
    for status in statuses.iter_mut().filter(|status| !status.reason.is_empty()) {
        if !taken.insert(status.reason.clone()) {
            status.reason.clear();
        }
    }
    for status in statuses.iter_mut().filter(|status| status.reason.is_empty()) {
        let stem: String = status.name.chars().take(NAME_MAX - 3).collect();
        let numbered = (2..).map(|number| format!("{stem} {number}"));
        let mut candidates = std::iter::once(status.name.clone()).chain(numbered);
        status.reason =
            candidates.find(|reason| taken.insert(reason.clone())).expect("numbers do not run out");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_status_takes_neither_a_renamed_ones_reason_nor_an_automatic_one() {
        let status = |name: &str, reason: &str| Status {
            name: name.into(),
            reason: reason.into(),
            ..Status::default()
        };
        let mut statuses =
            [status("Lunch", ""), status("Meal", "Lunch"), status("idle", ""), status("Coaching", "missed")];
        give_reasons(&mut statuses);
        assert_eq!(statuses.map(|status| status.reason), ["Lunch 2", "Lunch", "idle 2", "Coaching"]);
    }
}
