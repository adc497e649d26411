//! Recomputes the aggregates of some hours of one day from the facts. Stored aggregates are replaced, never incremented,
//! so they always equal the result of a full rebuild.

use super::encoding::{Aggregate, FORMAT};
use super::grouping_set::{GroupingSet, Level};
use super::table::Table;
use crate::facts::{AgentTime, RawRow, Source, Values};
use crate::period::{HOUR_MS, floor};
use crate::throttle;
use messages::reporting::facts::Fact;
use messages::sql::{FromRow, Statement};
use messages::{DAY_MS, Db, Result, Tx};
use std::collections::BTreeSet;
use std::ops::{Range, RangeInclusive};

/// Above this number, facts are read hour by hour, and a busier hour is read in slices.
const FACTS_AT_ONCE: i64 = 10_000;
const ROWS_AT_ONCE: usize = 24;

/// The start times of some hours of one day.
#[derive(Debug, Clone, Default)]
pub(super) struct Hours(BTreeSet<i64>);

impl Hours {
    /// Adds the hours of `day` that overlap `time`.
    pub(super) fn add(&mut self, day: i64, time: RangeInclusive<i64>) {
        let first = floor(*time.start(), HOUR_MS).max(day);
        self.0.extend((first..=(*time.end()).min(day + DAY_MS - 1)).step_by(HOUR_MS as usize));
    }

    fn ranges(&self) -> Vec<Range<i64>> {
        let hours: Vec<i64> = self.0.iter().copied().collect();
        let runs = hours.chunk_by(|one, next| one + HOUR_MS == *next);
        runs.map(|run| run[0]..run[0] + run.len() as i64 * HOUR_MS).collect()
    }
}

/// The new aggregates for some hours and for their day.
pub(super) struct DayRebuild {
    fact: Fact,
    day: i64,
    hours: Hours,
    is_over: bool,
    rows: Vec<(GroupingSet, Aggregate)>,
}

impl DayRebuild {
    /// Reads and aggregates the facts. Agents' time is counted up to `as_of`.
    pub(super) async fn make(
        db: &Db,
        domain: &str,
        fact: Fact,
        day: i64,
        hours: Hours,
        as_of: i64,
    ) -> Result<Self> {
        let mut rows = Vec::new();
        for range in hours.ranges() {
            match Source::of(fact) {
                Some(source) => rows.extend(aggregate_hours(db, domain, source, range).await?),
                None => {
                    rows.extend(aggregate_agent_time(db, domain, range.start..range.end.min(as_of)).await?)
                }
            }
        }
        let mut rebuild = Self { fact, day, hours, is_over: day + DAY_MS <= as_of, rows };
        if rebuild.is_over {
            let kept = rebuild.kept_hours(db, domain).await?;
            rebuild = throttle::compute(move || rebuild.with_day(&kept)).await?;
        }
        Ok(rebuild)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    /// The day's other hours, with all dimensions.
    async fn kept_hours(&self, db: &Db, domain: &str) -> Result<Vec<Aggregate>> {
        if self.hours.0.len() as i64 == DAY_MS / HOUR_MS {
            return Ok(Vec::new());
        }
        let sql = "SELECT began_at, cells, spreads FROM fact_sum
            WHERE domain = $1 AND fact = $2 AND cut = $3 AND began_at >= $4 AND began_at < $5 AND format = $6";
        let row = args![
            domain,
            self.fact,
            GroupingSet::full(self.fact).number,
            self.day,
            self.day + DAY_MS,
            FORMAT
        ];
        let mut stored: Vec<Aggregate> = db.all(sql, row).await?;
        stored.retain(|aggregate| !self.hours.0.contains(&aggregate.began_at));
        Ok(stored)
    }

    fn with_day(mut self, kept: &[Aggregate]) -> Result<Self> {
        let updated = self.rows.iter().filter(|(set, _)| *set == GroupingSet::full(self.fact));
        let mut table = Table::new(self.fact);
        for hour in updated.map(|(_, aggregate)| aggregate).chain(kept) {
            table.add_hour(hour)?;
        }
        let days = rows_of(&table, self.fact, Level::Day);
        self.rows.extend(days);
        Ok(self)
    }

    pub(super) async fn store(self, tx: &Tx, domain: &str) -> Result {
        let delete = async |level, time: Range<i64>| {
            let sets: Vec<String> =
                GroupingSet::all(self.fact, level).iter().map(|set| set.number.to_string()).collect();
            let sql = format!(
                "DELETE FROM fact_sum WHERE domain = $1 AND fact = $2 AND cut IN ({}) AND began_at >= $3 AND began_at < $4",
                sets.join(", ")
            );
            tx.run(&sql, args![domain, self.fact, time.start, time.end]).await
        };
        for range in self.hours.ranges() {
            delete(Level::Hour, range).await?;
        }
        if self.is_over {
            delete(Level::Day, self.day..self.day + DAY_MS).await?;
        }
        let mut rows = self.rows.into_iter().peekable();
        while rows.peek().is_some() {
            let batch =
                rows.by_ref().take(ROWS_AT_ONCE).map(|(set, Aggregate { began_at, cells, spreads })| {
                    values![fact = set.fact, cut = set.number, began_at]
                        .with_blob("cells", cells)
                        .with_blob("spreads", spreads)
                });
            let insert =
                Statement::insert_rows("fact_sum", values![domain, format = FORMAT], batch.collect());
            tx.run(&insert.sql, insert.parameters).await?;
        }
        Ok(())
    }
}

fn rows_of(table: &Table<'_>, fact: Fact, level: Level) -> Vec<(GroupingSet, Aggregate)> {
    let of_set = |set| table.aggregates(set).into_iter().map(move |aggregate| (set, aggregate));
    GroupingSet::all(fact, level).into_iter().flat_map(of_set).collect()
}

async fn count(db: &Db, domain: &str, fact: Fact, within: &Range<i64>) -> Result<i64> {
    let (table, time) = (fact.word(), fact.time_column());
    let sql = format!("SELECT COUNT(*) FROM {table} WHERE domain = $1 AND {time} >= $2 AND {time} < $3");
    Ok(db.one(&sql, args![domain, within.start, within.end]).await?.unwrap_or(0))
}

async fn aggregate_hours(
    db: &Db,
    domain: &str,
    source: Source,
    hours: Range<i64>,
) -> Result<Vec<(GroupingSet, Aggregate)>> {
    let (fact, mut rows) = (source.fact, Vec::new());
    let of_hours = move |table: &Table<'_>| rows_of(table, fact, Level::Hour);
    match count(db, domain, fact, &hours).await? {
        0 => return Ok(rows),
        1..=FACTS_AT_ONCE => return aggregate_facts(db, domain, source, hours, of_hours).await,
        _ => {}
    }
    for hour in hours.step_by(HOUR_MS as usize).map(|hour| hour..hour + HOUR_MS) {
        rows.extend(match count(db, domain, fact, &hour).await? {
            0 => continue,
            1..=FACTS_AT_ONCE => aggregate_facts(db, domain, source, hour, of_hours).await?,
            facts => aggregate_in_slices(db, domain, source, hour, facts / FACTS_AT_ONCE + 1).await?,
        });
    }
    Ok(rows)
}

/// Aggregates a busy hour, with only one slice of its facts in memory at a time.
async fn aggregate_in_slices(
    db: &Db,
    domain: &str,
    source: Source,
    hour: Range<i64>,
    slices: i64,
) -> Result<Vec<(GroupingSet, Aggregate)>> {
    let (fact, mut aggregates) = (source.fact, Vec::new());
    let border = |slice: i64| hour.start + HOUR_MS * slice / slices;
    for slice in 0..slices {
        let whole = move |table: &Table<'_>| table.aggregates(GroupingSet::full(fact));
        aggregates
            .extend(aggregate_facts(db, domain, source, border(slice)..border(slice + 1), whole).await?);
    }
    throttle::compute(move || {
        let mut table = Table::new(fact);
        for aggregate in &aggregates {
            table.add_hour(aggregate)?;
        }
        Ok(rows_of(&table, fact, Level::Hour))
    })
    .await
}

async fn aggregate_facts<T: Send + 'static>(
    db: &Db,
    domain: &str,
    source: Source,
    within: Range<i64>,
    finish: impl FnOnce(&Table<'_>) -> T + Send + 'static,
) -> Result<T> {
    let (time, rest) = (source.time(), source.keys_and_columns());
    let sql = format!("SELECT {time}, {rest} WHERE f.domain = $1 AND {time} >= $2 AND {time} < $3");
    let lines: Vec<RawRow> = db.all(&sql, args![domain, within.start, within.end]).await?;
    throttle::compute(move || {
        let (mut table, mut values) = (Table::new(source.fact), Values::default());
        for line in lines {
            let row = &mut line.0.into_iter();
            let at = i64::from_row(row)?;
            let keys = source.read_keys(row)?;
            source.observe(row, &mut values)?;
            table.add_fact(at, &keys, &values);
        }
        Ok(finish(&table))
    })
    .await
}

async fn aggregate_agent_time(
    db: &Db,
    domain: &str,
    time: Range<i64>,
) -> Result<Vec<(GroupingSet, Aggregate)>> {
    if time.is_empty() {
        return Ok(Vec::new());
    }
    let agents = AgentTime::read(db, domain, time).await?;
    throttle::compute(move || {
        let mut table = Table::new(Fact::Presence);
        agents.observe(|at, keys, values| table.add_fact(at, &keys, values));
        Ok(rows_of(&table, Fact::Presence, Level::Hour))
    })
    .await
}
