//! The hours, days and months whose rows are still to be folded from their parts: the table `sum_pending`.
//!
//! A pending hour is stored by minutes. The rows of a pending day or month are missing or out of date, and are not read.

use super::grouping_set::Level;
use crate::calendar::Calendar;
use crate::period::{HOUR_MS, MINUTE_MS, floor};
use messages::reporting::facts::Fact;
use messages::sql::Statement;
use messages::{DAY_MS, Result, Tx};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// An hour is folded when it has not changed for this long. A day or month is folded at most once in this time.
pub(super) const FOLD_DELAY_MS: i64 = 10 * MINUTE_MS;
const WRITTEN_AT_ONCE: usize = 100;

/// An hour, day or month of one kind of fact. Parts sort before the spans that are made of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Span {
    pub(super) level: Level,
    pub(super) fact: Fact,
    pub(super) began_at: i64,
}

impl Span {
    pub(super) fn time(self, calendar: &Calendar) -> Result<Range<i64>> {
        self.level.span_around(self.began_at, calendar)
    }
}

/// When days and months are folded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Folding {
    WhenDue,
    WhenOver,
}

/// A domain's pending spans.
#[derive(Debug, Clone, Default)]
pub(crate) struct Pending {
    due_at: BTreeMap<Span, i64>,
    unsaved: BTreeSet<Span>,
}

impl FromIterator<(Span, i64)> for Pending {
    fn from_iter<Spans: IntoIterator<Item = (Span, i64)>>(spans: Spans) -> Self {
        Self { due_at: spans.into_iter().collect(), unsaved: BTreeSet::new() }
    }
}

impl Pending {
    pub(super) fn is_split(&self, fact: Fact, hour: i64) -> bool {
        self.due_at.contains_key(&Span { level: Level::Hour, fact, began_at: hour })
    }

    /// Whether the rows of a day or month can be read.
    pub(crate) fn is_folded(&self, level: Level, fact: Fact, began_at: i64) -> bool {
        // The writer may have other rules of summer time, by which the span starts an hour earlier or later.
        let near = |offset_ms| Span { level, fact, began_at: began_at + offset_ms };
        self.due_at.range(near(-DAY_MS / 2)..near(DAY_MS / 2)).next().is_none()
    }

    fn set(&mut self, span: Span, due_at: i64) {
        if self.due_at.insert(span, due_at) != Some(due_at) {
            self.unsaved.insert(span);
        }
    }

    /// Notes that an hour is stored by minutes, and has just changed.
    pub(super) fn add_hour(&mut self, fact: Fact, hour: i64, now: i64) {
        let changed_at = floor(now, MINUTE_MS).max(hour + HOUR_MS);
        self.set(Span { level: Level::Hour, fact, began_at: hour }, changed_at + FOLD_DELAY_MS);
    }

    /// Notes that a day and its month have changed. `due_at` gets the end of each. An earlier due time stays.
    pub(super) fn add_day(
        &mut self,
        fact: Fact,
        day: &Range<i64>,
        calendar: &Calendar,
        due_at: impl Fn(i64) -> i64,
    ) -> Result {
        for (level, time) in [(Level::Day, day.clone()), (Level::Month, calendar.month_around(day.start)?)] {
            let span = Span { level, fact, began_at: time.start };
            self.set(span, due_at(time.end).min(self.due_at.get(&span).copied().unwrap_or(i64::MAX)));
        }
        Ok(())
    }

    /// The spans to fold now, in their order. A month brings its pending days with it.
    pub(super) fn due(
        &self,
        calendar: &Calendar,
        now: i64,
        folding: Folding,
        is_being_rebuilt: impl Fn(Fact, &Range<i64>) -> bool,
    ) -> Result<BTreeSet<Span>> {
        let mut due = BTreeSet::new();
        for (span, due_at) in &self.due_at {
            let may_wait = span.level == Level::Hour || folding == Folding::WhenDue;
            if may_wait && *due_at > now {
                continue;
            }
            let time = span.time(calendar)?;
            if time.end > now || is_being_rebuilt(span.fact, &time) {
                continue;
            }
            due.insert(*span);
            if span.level == Level::Month {
                let day = |began_at| Span { level: Level::Day, fact: span.fact, began_at };
                due.extend(self.due_at.range(day(time.start)..day(time.end)).map(|(day, _)| *day));
            }
        }
        Ok(due)
    }

    /// Forgets all days and months.
    pub(super) fn keep_only_hours(&mut self) {
        self.due_at.retain(|span, _| span.level == Level::Hour);
    }

    pub(super) async fn remove(&mut self, tx: &Tx, domain: &str, span: Span) -> Result {
        self.due_at.remove(&span);
        let sql = "DELETE FROM sum_pending WHERE domain = $1 AND level = $2 AND fact = $3 AND began_at = $4";
        tx.run(sql, args![domain, span.level, span.fact, span.began_at]).await
    }

    /// Writes the spans that are new, or have a new due time.
    pub(super) async fn save(&mut self, tx: &Tx, domain: &str) -> Result {
        let unsaved = Vec::from_iter(std::mem::take(&mut self.unsaved));
        for spans in unsaved.chunks(WRITTEN_AT_ONCE) {
            let row = |span: &Span| {
                values![
                    level = span.level,
                    fact = span.fact,
                    began_at = span.began_at,
                    due_at = self.due_at[span]
                ]
            };
            let mut upsert =
                Statement::insert_rows("sum_pending", values![domain], spans.iter().map(row).collect());
            upsert.push(
                "ON CONFLICT (domain, level, fact, began_at) DO UPDATE SET due_at = excluded.due_at",
                args![],
            );
            tx.run(&upsert.sql, upsert.parameters).await?;
        }
        Ok(())
    }
}
