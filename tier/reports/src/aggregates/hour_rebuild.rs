//! Recomputes the aggregates of some minutes or hours from the facts. Stored aggregates are replaced, never incremented,
//! so they always equal the result of a full rebuild.

use super::changed_minutes::{ChangedMinutes, Minutes};
use super::grouping_set::{GroupingSet, Level};
use super::merger::{Merger, Rows};
use super::pending::{FOLD_DELAY_MS, Pending};
use super::table::{Place, Table};
use crate::calendar::Calendar;
use crate::facts::{AgentTime, FactRow, Source, Values};
use crate::period::{HOUR_MS, MINUTE_MS, QUARTER_MS, floor};
use crate::throttle;
use messages::reporting::facts::Fact;
use messages::{Db, Result};
use std::collections::BTreeSet;
use std::ops::Range;

const FACTS_AT_ONCE: usize = 10_000;
/// A late change splits an hour with more facts into minutes again, so that further changes cost less.
const FACTS_OF_QUIET_HOUR_MAX: i64 = 1_000;

/// Consecutive minutes or hours.
#[derive(Debug, Clone)]
pub(super) struct Run {
    pub(super) time: Range<i64>,
    is_by_minutes: bool,
}

impl Run {
    fn place(&self, at: i64) -> Place {
        if self.is_by_minutes { Place::in_minute(at) } else { Place::in_hour(at) }
    }
}

/// The new aggregates of one kind of fact, which replace those of some runs.
pub(super) struct HourRebuild {
    pub(super) fact: Fact,
    pub(super) runs: Vec<Run>,
    pub(super) rows: Rows,
    pub(super) facts_read: usize,
}

impl HourRebuild {
    /// Reads and aggregates the facts. Agents' time is counted up to `as_of`.
    pub(super) async fn make(
        db: &Db,
        domain: &str,
        fact: Fact,
        changed: ChangedMinutes,
        pending: &Pending,
        as_of: i64,
    ) -> Result<Self> {
        let runs = runs_of(db, domain, fact, changed, pending, as_of).await?;
        let (mut merger, mut facts_read) = (Merger::new(GroupingSet::all(fact, Level::Hour)), 0);
        for run in &runs {
            let read;
            (merger, read) = match Source::of(fact) {
                Some(source) => add_facts(db, domain, source, run, merger).await?,
                None => add_agent_time(db, domain, run, as_of, merger).await?,
            };
            facts_read += read;
        }
        let rows = throttle::compute(move || merger.finish()).await?;
        Ok(Self { fact, runs, rows, facts_read })
    }

    /// Notes the spans that must be folded now. Those of a bulk change are due as soon as they are over.
    pub(super) fn note_pending(
        &self,
        pending: &mut Pending,
        calendar: &Calendar,
        as_of: i64,
        is_bulk: bool,
    ) -> Result {
        let filled: BTreeSet<i64> = self.rows.iter().map(|(_, row)| floor(row.began_at, HOUR_MS)).collect();
        let due_at = |end: i64| if is_bulk { end } else { end.max(as_of) + FOLD_DELAY_MS };
        for Run { time, is_by_minutes } in &self.runs {
            let hours = floor(time.start, HOUR_MS)..time.end;
            if *is_by_minutes {
                filled.range(hours.clone()).for_each(|hour| pending.add_hour(self.fact, *hour, as_of));
            }
            let has_rows = filled.range(hours).next().is_some();
            let mut at = time.start;
            while at < time.end {
                let day = calendar.day_around(at)?;
                // A day that is not over is pending already, if it has ever had rows.
                if has_rows || day.end <= as_of {
                    pending.add_day(self.fact, &day, calendar, due_at)?;
                }
                at = day.end.max(at + MINUTE_MS);
            }
        }
        Ok(())
    }
}

/// The time to recompute: the changed minutes of an hour that is stored by minutes, and all of any other.
async fn runs_of(
    db: &Db,
    domain: &str,
    fact: Fact,
    changed: ChangedMinutes,
    pending: &Pending,
    as_of: i64,
) -> Result<Vec<Run>> {
    let mut runs: Vec<Run> = Vec::new();
    for (hour, minutes) in changed.0 {
        let is_split = pending.is_split(fact, hour);
        let is_by_minutes = is_split
            || as_of < hour + HOUR_MS + FOLD_DELAY_MS
            || minutes != Minutes::ALL && is_busy(db, domain, fact, hour).await?;
        for time in if is_split { minutes } else { Minutes::ALL }.times(hour) {
            match runs.last_mut() {
                Some(last) if last.time.end == time.start && last.is_by_minutes == is_by_minutes => {
                    last.time.end = time.end;
                }
                _ => runs.push(Run { time, is_by_minutes }),
            }
        }
    }
    Ok(runs)
}

async fn is_busy(db: &Db, domain: &str, fact: Fact, hour: i64) -> Result<bool> {
    // A change of agents' time lasts until now, so no later one is likely to be in the same hour.
    if fact == Fact::Presence {
        return Ok(false);
    }
    let (table, time) = (fact.word(), fact.time_column());
    let sql = format!(
        "SELECT {time} FROM {table} WHERE domain = $1 AND {time} >= $2 AND {time} < $3
        ORDER BY {time} LIMIT 1 OFFSET {FACTS_OF_QUIET_HOUR_MAX}"
    );
    db.any(&sql, args![domain, hour, hour + HOUR_MS]).await
}

/// Also returns the number of facts. Only one batch of them is in memory at a time.
async fn add_facts(
    db: &Db,
    domain: &str,
    source: Source,
    run: &Run,
    mut merger: Merger,
) -> Result<(Merger, usize)> {
    let (mut rest, mut facts_read) = (run.time.clone(), 0);
    while !rest.is_empty() {
        let facts = next_facts(db, domain, source, &mut rest).await?;
        facts_read += facts.len();
        if facts.is_empty() {
            continue;
        }
        let run = run.clone();
        merger = throttle::compute(move || {
            let (mut table, mut values) = (Table::new(source.fact), Values::default());
            for fact in facts {
                source.observe(&mut fact.columns.into_iter(), &mut values)?;
                table.add_fact(run.place(fact.at), &fact.keys, &values);
            }
            merger.add_table(&table)?;
            Ok(merger)
        })
        .await?;
    }
    Ok((merger, facts_read))
}

/// The first facts of some time, whose start it moves behind them. Those of one millisecond stay together.
async fn next_facts(db: &Db, domain: &str, source: Source, rest: &mut Range<i64>) -> Result<Vec<FactRow>> {
    let read = |time: &Range<i64>, limit: i64| {
        let mut select = source.select(domain, time);
        select.push(&format!("ORDER BY {} LIMIT ?", source.time()), args![limit]);
        FactRow::read(db, source, select)
    };
    let mut facts = read(rest, FACTS_AT_ONCE as i64).await?;
    match facts.get(FACTS_AT_ONCE - 1).map(|last| last.at) {
        None => rest.start = rest.end,
        Some(last_at) if last_at == facts[0].at => {
            rest.start = last_at + 1;
            facts = read(&(last_at..rest.start), i64::MAX).await?;
        }
        Some(last_at) => {
            rest.start = last_at;
            facts.retain(|fact| fact.at < last_at);
        }
    }
    Ok(facts)
}

/// Also returns the number of status intervals and legs.
async fn add_agent_time(
    db: &Db,
    domain: &str,
    run: &Run,
    as_of: i64,
    mut merger: Merger,
) -> Result<(Merger, usize)> {
    let (time, run) = (run.time.start..run.time.end.min(as_of), run.clone());
    if time.is_empty() {
        return Ok((merger, 0));
    }
    let agents = AgentTime::read(db, domain, time).await?;
    throttle::compute(move || {
        let mut table = Table::new(Fact::Presence);
        let step_ms = if run.is_by_minutes { MINUTE_MS } else { QUARTER_MS };
        agents.observe(step_ms, |at, keys, values| table.add_fact(run.place(at), &keys, values));
        merger.add_table(&table)?;
        Ok((merger, agents.rows()))
    })
    .await
}
