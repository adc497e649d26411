//! Tracks how current a domain's aggregates are, and detects concurrent writers.

use super::encoding::FORMAT;
use messages::reporting::facts::changes::{self, ONWARDS};
use messages::{Db, Result, Store, Tx, Write};
use std::ops::Range;

record! {
    /// A row of `sum_state`.
    pub struct State { format: i64, pub(super) as_of: i64, turn: i64 }
}

impl State {
    async fn read(db: &Db, domain: &str) -> Result<Option<Self>> {
        db.one("SELECT format, as_of, turn FROM sum_state WHERE domain = $1", args![domain]).await
    }

    /// Schedules a full rebuild if no aggregates of this format exist. Returns `None` if a newer release maintains them.
    pub(super) async fn read_or_create(store: &Store, domain: &str) -> Result<Option<Self>> {
        if let Some(state) = Self::read(store, domain).await?.filter(|state| state.format >= FORMAT) {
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
        Ok(Self::read(store, domain).await?.filter(|state| state.format == FORMAT))
    }

    /// An optimistic lock. Returns false if another writer has committed since this state was read.
    pub(super) async fn claim_write(&mut self, tx: &Tx, domain: &str) -> Result<bool> {
        let sql =
            "UPDATE sum_state SET turn = turn + 1, as_of = $3 WHERE domain = $1 AND turn = $2 RETURNING turn";
        let is_taken = tx.any(sql, args![domain, self.turn, self.as_of]).await?;
        self.turn += 1;
        Ok(is_taken)
    }
}

/// The time up to which all changes are in the aggregates; `None` before there are any.
pub async fn as_of(db: &Db, domain: &str) -> Result<Option<i64>> {
    Ok(State::read(db, domain).await?.filter(|state| state.format == FORMAT).map(|state| state.as_of))
}

/// Whether aggregates within `time` are still waiting for a rebuild.
pub(crate) async fn is_building(db: &Db, domain: &str, time: &Range<i64>) -> Result<bool> {
    let sql = "SELECT id FROM fact_change WHERE domain = $1 AND is_bulk = 1 AND last_at >= $2 AND first_at < $3 LIMIT 1";
    db.any(sql, args![domain, time.start, time.end]).await
}

/// The age of the oldest aggregates of any domain, in milliseconds.
pub async fn age_ms(db: &Db) -> Result<i64> {
    let oldest: Option<Option<i64>> = db.one("SELECT MIN(as_of) FROM sum_state", args![]).await?;
    Ok(oldest.flatten().map_or(0, |as_of| (db.now() - as_of).max(0)))
}
