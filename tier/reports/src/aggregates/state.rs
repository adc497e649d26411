//! Tracks how current a domain's aggregates are, and detects concurrent writers.

use super::encoding::FORMAT;
use super::grouping_set::Level;
use super::pending::{Pending, Span};
use messages::reporting::facts::Fact;
use messages::reporting::facts::changes::{self, ONWARDS};
use messages::{DAY_MS, Db, Result, Store, Tx, Write};
use std::ops::Range;

const ALL_TIME: Range<i64> = -ONWARDS..i64::MAX;

record! {
    /// A row of `sum_state`, joined with one of `sum_pending`.
    pub struct Line {
        format: i64,
        as_of: i64,
        turn: i64,
        zone: String,
        is_building: bool,
        level: Level,
        fact: Fact,
        began_at: i64,
        due_at: Option<i64>,
    }
}

/// The state of a domain's aggregates at one moment.
#[derive(Debug, Default)]
pub(crate) struct State {
    format: i64,
    /// The time up to which all changes are in the aggregates.
    pub(crate) as_of: i64,
    turn: i64,
    /// The zone of the days and months. It is empty before there are any.
    pub(crate) zone: String,
    /// Whether aggregates of the time that it was read for are still waiting for a rebuild.
    pub(crate) is_building: bool,
    pub(crate) pending: Pending,
}

impl State {
    async fn read_any_format(db: &Db, domain: &str, time: &Range<i64>) -> Result<Option<Self>> {
        let sql = "SELECT s.format, s.as_of, s.turn, s.zone,
                (SELECT 1 FROM fact_change WHERE domain = $1 AND is_bulk = 1 AND last_at >= $2 AND first_at < $3 LIMIT 1),
                p.level, p.fact, p.began_at, p.due_at
            FROM sum_state s LEFT JOIN sum_pending p ON p.domain = s.domain AND p.began_at >= $4 AND p.began_at < $3
            WHERE s.domain = $1";
        let earliest_month_at = time.start - 32 * DAY_MS;
        let mut lines: Vec<Line> =
            db.all(sql, args![domain, time.start, time.end, earliest_month_at]).await?;
        let span = |line: &Line| Span { level: line.level, fact: line.fact, began_at: line.began_at };
        let pending = lines.iter().filter_map(|line| Some((span(line), line.due_at?))).collect();
        Ok(lines.pop().map(|Line { format, as_of, turn, zone, is_building, .. }| Self {
            format,
            as_of,
            turn,
            zone,
            is_building,
            pending,
        }))
    }

    /// The state with the pending spans that overlap some time; `None` before there are aggregates.
    pub(crate) async fn read(db: &Db, domain: &str, time: &Range<i64>) -> Result<Option<Self>> {
        Ok(Self::read_any_format(db, domain, time).await?.filter(|state| state.format == FORMAT))
    }

    /// Schedules a full rebuild if no aggregates of this format exist. Returns `None` if a newer release maintains them.
    pub(super) async fn read_or_create(store: &Store, domain: &str) -> Result<Option<Self>> {
        let stored = Self::read_any_format(store, domain, &ALL_TIME).await?;
        if let Some(state) = stored.filter(|state| state.format >= FORMAT) {
            return Ok((state.format == FORMAT).then_some(state));
        }
        let tx = store.begin().await?;
        let row = values![domain, format = FORMAT, as_of = tx.now(), turn = 0];
        let upsert = Write::insert("sum_state", row)
            .on_conflict_update("domain", &["format", "as_of"])
            .set("turn = sum_state.turn + 1")
            .only_if("sum_state.format < $format")
            .returning("turn");
        if upsert.any(&tx).await? {
            changes::note_bulk(&tx, domain, 0..=ONWARDS).await?;
        }
        tx.commit().await?;
        Self::read(store, domain, &ALL_TIME).await
    }

    /// Starts a transaction that stores this state. Returns `None` if another writer has committed since it was read.
    pub(super) async fn begin_write(&mut self, store: &Store, domain: &str) -> Result<Option<Tx>> {
        let sql =
            "UPDATE sum_state SET turn = turn + 1, as_of = $3, zone = $4 WHERE domain = $1 AND turn = $2
            RETURNING turn";
        let tx = store.begin().await?;
        let is_taken = tx.any(sql, args![domain, self.turn, self.as_of, self.zone]).await?;
        self.turn += 1;
        Ok(is_taken.then_some(tx))
    }

    /// Whether the stored days and months are still those of this state's zone.
    pub(crate) async fn has_kept_its_zone(&self, db: &Db, domain: &str) -> Result<bool> {
        db.any("SELECT 1 FROM sum_state WHERE domain = $1 AND zone = $2", args![domain, self.zone]).await
    }
}
