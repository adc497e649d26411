//! One refresh of a domain's aggregates. It reads the change records and then the facts, and deletes each record in the
//! transaction that stores the new aggregates.

use super::day_rebuild::{DayRebuild, Hours};
use super::grouping_set::GroupingSet;
use super::state::State;
use crate::period::{HOUR_MS, floor};
use crate::throttle::{self, IdList};
use messages::reporting::facts::Fact;
use messages::sql::Statement;
use messages::{DAY_MS, Db, Result, Store, Tx};
use std::collections::BTreeMap;

/// The most change records that one round processes.
const CHANGES_MAX: usize = 100_000;

record! {
    /// A row of `fact_change`.
    pub struct Change { id: String, fact: Fact, first_at: i64, last_at: i64 }
}

/// Whether work remains after a round.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// The aggregates have every change from before the round.
    Current,
    /// Another round should follow at once.
    Behind,
}

/// The work on one day of UTC, which is one transaction.
#[derive(Default)]
struct DayWork {
    hours: BTreeMap<Fact, Hours>,
    /// The changes that end on this day. One that starts earlier is shortened, and takes a round for each day.
    changes: Vec<Change>,
}

impl DayWork {
    fn add(&mut self, day: i64, change: Change) {
        self.hours.entry(change.fact).or_default().add(day, change.first_at..=change.last_at);
        self.changes.push(change);
    }
}

/// Processes a domain's change records, newest day first, and counts its agents' time up to now.
pub async fn advance(store: &Store, domain: &str) -> Result<Progress> {
    let Some(mut state) = State::read_or_create(store, domain).await? else { return Ok(Progress::Current) };
    let now = store.now().max(state.as_of);
    let sql = format!(
        "SELECT id, fact, first_at, last_at FROM fact_change WHERE domain = $1 ORDER BY id LIMIT {CHANGES_MAX}"
    );
    let changes: Vec<Change> = store.all(&sql, args![domain]).await?;
    let has_all_changes = changes.len() < CHANGES_MAX;
    let today = floor(state.as_of, DAY_MS);
    let as_of = if has_all_changes { now.min(today + DAY_MS) } else { state.as_of };

    let mut days: BTreeMap<i64, DayWork> = BTreeMap::new();
    for mut change in changes {
        if change.fact == Fact::Presence {
            change.last_at = change.last_at.min(as_of);
        }
        let day = floor(change.last_at, DAY_MS);
        days.entry(day).or_default().add(day, change);
    }
    let mut present = days.remove(&today).unwrap_or_default();
    present.hours.entry(Fact::Presence).or_default().add(today, state.as_of..=as_of);
    if as_of == today + DAY_MS {
        // The day is over, and gets its own aggregates.
        for fact in Fact::ALL {
            present.hours.entry(fact).or_default();
        }
    }

    let mut is_behind = !has_all_changes || as_of < now;
    // Today comes last, because it advances `as_of`, which promises that all earlier changes are included.
    for (day, work) in days.into_iter().rev().chain([(today, present)]) {
        let updated = DayUpdate::make(store, domain, day, work, as_of).await?;
        is_behind |= !updated.shortened.is_empty();
        if day == today {
            state.as_of = as_of;
        }
        let tx = store.begin().await?;
        if !state.claim_write(&tx, domain).await? {
            return Ok(Progress::Behind);
        }
        updated.store(&tx, domain).await?;
        tx.commit().await?;
    }
    Ok(if is_behind { Progress::Behind } else { Progress::Current })
}

/// The outcome of a day's work.
#[derive(Default)]
struct DayUpdate {
    rebuilds: Vec<DayRebuild>,
    done: Vec<String>,
    shortened: Vec<Change>,
}

impl DayUpdate {
    async fn make(db: &Db, domain: &str, day: i64, work: DayWork, as_of: i64) -> Result<Self> {
        let mut updated = Self::default();
        let mut has_presence = false;
        for (fact, hours) in work.hours {
            let rebuild = DayRebuild::make(db, domain, fact, day, hours, as_of).await?;
            has_presence |= fact == Fact::Presence && !rebuild.is_empty();
            updated.rebuilds.push(rebuild);
        }
        for change in work.changes {
            let last_at = match change.fact {
                _ if change.first_at >= day => None,
                // A status may have started on any earlier day. At exactly midnight, this day has no rows to show that.
                Fact::Presence if has_presence || as_of == day => Some(day - 1),
                fact => latest_before(db, domain, fact, day).await?,
            };
            match last_at.filter(|last_at| *last_at >= floor(change.first_at, HOUR_MS)) {
                Some(last_at) => updated.shortened.push(Change { last_at, ..change }),
                None => updated.done.push(change.id),
            }
        }
        Ok(updated)
    }

    async fn store(self, tx: &Tx, domain: &str) -> Result {
        for rebuild in self.rebuilds {
            rebuild.store(tx, domain).await?;
        }
        for IdList { marks, values } in throttle::id_lists(&self.done) {
            let mut delete = Statement::default();
            delete.push("DELETE FROM fact_change WHERE domain = ?", args![domain]);
            delete.push(&format!("AND id IN {marks}"), values);
            tx.run(&delete.sql, delete.parameters).await?;
        }
        for Change { id, last_at, .. } in self.shortened {
            let sql = "UPDATE fact_change SET last_at = $3 WHERE domain = $1 AND id = $2";
            tx.run(sql, args![domain, id, last_at]).await?;
        }
        Ok(())
    }
}

/// The latest time before `day` with a fact or an aggregate, so that empty years are skipped.
async fn latest_before(db: &Db, domain: &str, fact: Fact, day: i64) -> Result<Option<i64>> {
    let (table, time) = (fact.word(), fact.time_column());
    let of_facts = match fact {
        Fact::Presence => {
            "SELECT MAX(ended_at) - 1 FROM presence WHERE domain = $1 AND ended_at <= $2".to_owned()
        }
        _ => format!("SELECT MAX({time}) FROM {table} WHERE domain = $1 AND {time} < $2"),
    };
    let of_aggregates =
        "SELECT MAX(began_at) FROM fact_sum WHERE domain = $1 AND fact = $3 AND cut = $4 AND began_at < $2";
    let sql = format!("SELECT ({of_facts}), ({of_aggregates})");
    let latest: Option<(Option<i64>, Option<i64>)> =
        db.one(&sql, args![domain, day, fact, GroupingSet::full(fact).number]).await?;
    Ok(latest.and_then(|(fact_at, sum_at)| fact_at.max(sum_at)))
}
