//! One round over a domain's aggregates. It reads the change records and then the facts, and deletes each record in the
//! transaction that stores the new aggregates. Then it folds the spans that are due.

use super::changed_minutes::ChangedMinutes;
use super::fold::Fold;
use super::grouping_set::{GroupingSet, Level};
use super::hour_rebuild::HourRebuild;
use super::pending::{Folding, Span};
use super::state::State;
use super::{stored, zone_change};
use crate::calendar::Calendar;
use crate::period::{HOUR_MS, MINUTE_MS, floor};
use messages::reporting::facts::{Fact, changes};
use messages::sql::Value;
use messages::{DAY_MS, Db, Result, Store, Tx};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Range, RangeInclusive};

/// The most change records that one round processes.
const CHANGES_MAX: usize = 100_000;
/// The most spans that one round folds, so that new changes and other domains get their turn.
const FOLDS_MAX: usize = 16;
const CONVERSATIONS_AT_ONCE: usize = 2_000;

record! {
    /// A row of `fact_change`.
    pub struct Change { id: String, fact: Fact, first_at: i64, last_at: i64, is_bulk: bool, conversations: String }
}

/// Whether work remains after a round.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// The aggregates have every change from before the round.
    Current,
    /// Another round should follow at once.
    Behind,
}

/// The outcome of a round.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Round {
    /// Whether work remains.
    pub progress: Progress,
    /// A measure of its cost.
    pub facts_read: usize,
}

/// The work on one day of UTC, which is one transaction.
#[derive(Default)]
struct DayWork {
    minutes: BTreeMap<Fact, ChangedMinutes>,
    /// The changes that end on this day. One that starts earlier is shortened, and takes a round for each day.
    changes: Vec<Change>,
    /// The ids of further records that its transaction deletes.
    done: Vec<String>,
    /// Changed messages that count in another domain, from which their conversation has moved here.
    foreign_minutes: Vec<(String, i64)>,
}

impl DayWork {
    fn add(&mut self, day: i64, fact: Fact, time: RangeInclusive<i64>) {
        self.minutes.entry(fact).or_default().add(day, time);
    }
}

/// Processes a domain's change records, newest day first, and counts its agents' time up to now.
pub async fn advance(store: &Store, domain: &str) -> Result<Round> {
    round(store, domain, Folding::WhenDue).await
}

pub(super) async fn round(store: &Store, domain: &str, folding: Folding) -> Result<Round> {
    let Some(mut state) = State::read_or_create(store, domain).await? else {
        return Ok(Round { progress: Progress::Current, facts_read: 0 });
    };
    let zone = zone_change::wanted_zone(store, domain).await?;
    let calendar = Calendar::named(&zone)?;
    if state.zone != zone && !zone_change::change_zone(store, domain, &mut state, zone).await? {
        return Ok(Round { progress: Progress::Behind, facts_read: 0 });
    }
    let mut refresh = Refresh { store, domain, state, calendar, unfinished: Vec::new(), facts_read: 0 };
    let progress = refresh.run(folding).await?;
    Ok(Round { progress, facts_read: refresh.facts_read })
}

struct Refresh<'a> {
    store: &'a Store,
    domain: &'a str,
    state: State,
    calendar: Calendar,
    /// What remains of the changes that cover several days.
    unfinished: Vec<Change>,
    facts_read: usize,
}

impl Refresh<'_> {
    #[store::boxed_future]
    async fn run(&mut self, folding: Folding) -> Result<Progress> {
        let now = self.store.now().max(self.state.as_of);
        let sql = format!(
            "SELECT {} FROM fact_change c WHERE domain = $1 ORDER BY id LIMIT {CHANGES_MAX}",
            Change::columns("c")
        );
        let changes: Vec<Change> = self.store.all(&sql, args![self.domain]).await?;
        let has_all_changes = changes.len() < CHANGES_MAX;
        let today = floor(self.state.as_of, DAY_MS);
        let as_of = if has_all_changes { now.min(today + DAY_MS) } else { self.state.as_of };

        let mut days = self.work_by_day(changes, today, as_of).await?;
        let mut present = days.remove(&today).unwrap_or_default();
        present.add(today, Fact::Presence, self.state.as_of..=as_of);
        // Today comes last, because it advances `as_of`, which promises that all earlier changes are included.
        for (day, work) in days.into_iter().rev().chain([(today, present)]) {
            if day == today {
                self.state.as_of = as_of;
            }
            if !self.update_day(day, work, as_of).await? {
                return Ok(Progress::Behind);
            }
        }
        let has_folded_all = self.fold(folding).await?;
        let is_current = has_folded_all && has_all_changes && as_of == now && self.unfinished.is_empty();
        Ok(if is_current { Progress::Current } else { Progress::Behind })
    }

    async fn work_by_day(
        &self,
        changes: Vec<Change>,
        today: i64,
        as_of: i64,
    ) -> Result<BTreeMap<i64, DayWork>> {
        let mut days: BTreeMap<i64, DayWork> = BTreeMap::new();
        let mut conversations = BTreeSet::new();
        for mut change in changes {
            if !change.conversations.is_empty() {
                conversations.extend(change.conversations.split(' ').map(str::to_owned));
                days.entry(today).or_default().done.push(change.id);
                continue;
            }
            if change.fact == Fact::Presence {
                change.last_at = change.last_at.min(as_of);
            }
            let day = floor(change.last_at, DAY_MS);
            let work = days.entry(day).or_default();
            work.add(day, change.fact, change.first_at..=change.last_at);
            work.changes.push(change);
        }
        for (domain, at) in minutes_of_messages(self.store, Vec::from_iter(conversations)).await? {
            let day = floor(at, DAY_MS);
            if domain == self.domain {
                days.entry(day).or_default().add(day, Fact::Traffic, at..=at);
            } else {
                days.entry(today).or_default().foreign_minutes.push((domain, at));
            }
        }
        Ok(days)
    }

    /// Returns false if another writer has committed meanwhile.
    async fn update_day(&mut self, day: i64, work: DayWork, as_of: i64) -> Result<bool> {
        let Self { store, domain, .. } = *self;
        let DayWork { minutes, changes, mut done, foreign_minutes } = work;
        let is_bulk = changes.iter().any(|change| change.is_bulk);
        let (mut rebuilds, mut has_presence) = (Vec::new(), false);
        for (fact, changed) in minutes {
            let rebuild = HourRebuild::make(store, domain, fact, changed, &self.state.pending, as_of).await?;
            rebuild.note_pending(&mut self.state.pending, &self.calendar, as_of, is_bulk)?;
            has_presence |= fact == Fact::Presence && !rebuild.rows.is_empty();
            self.facts_read += rebuild.facts_read;
            rebuilds.push(rebuild);
        }
        let mut shortened = Vec::new();
        for change in changes {
            let last_at = match change.fact {
                _ if change.first_at >= day => None,
                // A status may have started on any earlier day. At exactly midnight, this day has no rows to show that.
                Fact::Presence if has_presence || as_of == day => Some(day - 1),
                fact => latest_before(store, domain, fact, day).await?,
            };
            match last_at.filter(|last_at| *last_at >= change.first_at) {
                Some(last_at) => shortened.push(Change { last_at, ..change }),
                None => done.push(change.id),
            }
        }

        let Some(tx) = self.state.begin_write(store, domain).await? else { return Ok(false) };
        store_rebuilds(&tx, domain, rebuilds).await?;
        self.state.pending.save(&tx, domain).await?;
        store_changes(&tx, domain, done, &shortened).await?;
        for (domain, at) in foreign_minutes {
            changes::note(&tx, &domain, Fact::Traffic, at..=at);
        }
        tx.commit().await?;
        self.unfinished.append(&mut shortened);
        Ok(true)
    }

    /// Returns false if more spans are due.
    async fn fold(&mut self, folding: Folding) -> Result<bool> {
        let Self { store, domain, .. } = *self;
        let is_being_rebuilt = |fact, time: &Range<i64>| {
            self.unfinished
                .iter()
                .any(|it| it.fact == fact && it.first_at < time.end && it.last_at >= time.start)
        };
        let due = self.state.pending.due(&self.calendar, self.state.as_of, folding, is_being_rebuilt)?;
        let spans: Vec<Span> = due.iter().copied().take(FOLDS_MAX).collect();
        // Each level is committed before the next one reads it.
        for spans in spans.chunk_by(|one, next| one.level == next.level) {
            let mut folds = Vec::new();
            for span in spans {
                folds.push((*span, Fold::make(store, domain, *span, &self.calendar).await?));
            }
            let Some(tx) = self.state.begin_write(store, domain).await? else { return Ok(false) };
            for (span, fold) in folds {
                fold.store(&tx, domain).await?;
                self.state.pending.remove(&tx, domain, span).await?;
            }
            tx.commit().await?;
        }
        Ok(due.len() <= FOLDS_MAX)
    }
}

async fn store_rebuilds(tx: &Tx, domain: &str, rebuilds: Vec<HourRebuild>) -> Result {
    let mut rows = Vec::new();
    for mut rebuild in rebuilds {
        for run in &rebuild.runs {
            stored::delete(tx, domain, rebuild.fact, Level::Hour, &run.time).await?;
        }
        rows.append(&mut rebuild.rows);
    }
    stored::insert(tx, domain, rows).await
}

async fn store_changes(tx: &Tx, domain: &str, done: Vec<String>, shortened: &[Change]) -> Result {
    if !done.is_empty() {
        let sql = format!("DELETE FROM fact_change WHERE domain = $1 AND id {}", tx.dialect.is_in("$2"));
        tx.run(&sql, args![domain, Value::array(done)]).await?;
    }
    for Change { id, last_at, .. } in shortened {
        let sql = "UPDATE fact_change SET last_at = $3 WHERE domain = $1 AND id = $2";
        tx.run(sql, args![domain, id, last_at]).await?;
    }
    Ok(())
}

/// The domains and minutes of the messages of some conversations.
async fn minutes_of_messages(db: &Db, conversations: Vec<String>) -> Result<Vec<(String, i64)>> {
    let sql = format!(
        "SELECT DISTINCT domain, sent_at / {MINUTE_MS} * {MINUTE_MS} FROM traffic WHERE conversation {}",
        db.dialect.is_in("$1")
    );
    let mut minutes = Vec::new();
    for ids in conversations.chunks(CONVERSATIONS_AT_ONCE) {
        minutes.extend(db.all::<(String, i64)>(&sql, vec![Value::array(ids)]).await?);
    }
    Ok(minutes)
}

/// The end of the latest hour before `day` with a fact or an aggregate, so that empty years are skipped.
async fn latest_before(db: &Db, domain: &str, fact: Fact, day: i64) -> Result<Option<i64>> {
    let (table, time) = (fact.word(), fact.time_column());
    let sql = match fact {
        Fact::Presence => {
            "SELECT MAX(ended_at) - 1 FROM presence WHERE domain = $1 AND ended_at <= $2".to_owned()
        }
        _ => format!("SELECT MAX({time}) FROM {table} WHERE domain = $1 AND {time} < $2"),
    };
    let of_facts: Option<Option<i64>> = db.one(&sql, args![domain, day]).await?;
    let sql =
        "SELECT MAX(began_at) FROM fact_sum WHERE domain = $1 AND fact = $3 AND cut = $4 AND began_at < $2";
    let of_aggregates: Option<Option<i64>> =
        db.one(sql, args![domain, day, fact, GroupingSet::full(fact).number]).await?;
    Ok(of_facts.flatten().max(of_aggregates.flatten()).map(|at| floor(at, HOUR_MS) + HOUR_MS - 1))
}
