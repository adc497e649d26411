//! Reads and writes the rows of `fact_sum`.

use super::encoding::{Aggregate, FORMAT};
use super::grouping_set::{GroupingSet, Level};
use super::merger::Rows;
use crate::period::{HOUR_MS, MINUTE_MS, floor};
use messages::reporting::facts::Fact;
use messages::sql::{Statement, Value};
use messages::{Db, Result, Tx};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::Range;

/// The target size of a batch of aggregates.
const BATCH_BYTES: usize = 1 << 20;
const BATCH_ROWS_MIN: usize = 64;
const BATCH_ROWS_MAX: usize = 2_048;
const INSERTED_AT_ONCE: usize = 24;

const _: () = assert!(BATCH_ROWS_MIN > (HOUR_MS / MINUTE_MS) as usize, "a batch must hold a whole hour");

/// Reads the rows of a set that overlap some time, in batches.
///
/// An hour has either one row or rows of minutes, and may change from one form to the other at any moment. So each hour
/// is taken from a single statement.
pub(crate) struct RowReader {
    set: GroupingSet,
    time: Range<i64>,
    with_spreads: bool,
    limit: usize,
}

impl RowReader {
    pub(crate) fn new(set: GroupingSet, time: &Range<i64>, with_spreads: bool) -> Self {
        let start = if set.level == Level::Hour { floor(time.start, HOUR_MS) } else { time.start };
        Self { set, time: start..time.end, with_spreads, limit: BATCH_ROWS_MIN }
    }

    pub(crate) fn has_more(&self) -> bool {
        !self.time.is_empty()
    }

    pub(crate) async fn next(&mut self, db: &Db, domain: &str) -> Result<Vec<Aggregate>> {
        let spreads = if self.with_spreads { "spreads" } else { "NULL" };
        let sql = format!(
            "SELECT began_at, cells, {spreads} FROM fact_sum
            WHERE domain = $1 AND fact = $2 AND cut = $3 AND began_at >= $4 AND began_at < $5 AND format = {FORMAT}
            ORDER BY began_at LIMIT $6"
        );
        let Self { set, ref time, limit, .. } = *self;
        let row = args![domain, set.fact, set.number, time.start, time.end, limit as i64];
        let mut batch: Vec<Aggregate> = db.all(&sql, row).await?;
        let bytes: usize = batch.iter().map(Aggregate::bytes).sum();
        self.limit =
            (BATCH_BYTES * batch.len() / bytes.max(1)).clamp(BATCH_ROWS_MIN, BATCH_ROWS_MAX).min(limit * 4);
        self.time.start = match batch.last().filter(|_| batch.len() == limit) {
            None => self.time.end,
            Some(last) if set.level == Level::Hour => floor(last.began_at, HOUR_MS),
            Some(last) => last.began_at + 1,
        };
        batch.retain(|row| row.began_at < self.time.start);
        Ok(batch)
    }
}

/// Tells the cells of a row from those of any other row of its set. It is only compared with other stored values, so
/// builds need not agree on it.
pub(crate) type Checksum = i64;

fn checksum_of(row: &Aggregate) -> Checksum {
    let mut hasher = DefaultHasher::new();
    (row.began_at, &row.cells).hash(&mut hasher);
    hasher.finish().cast_signed()
}

/// The rows of a set of hours that overlap some time, at one moment and without their spreads. The known ones come
/// without their cells too.
pub(crate) async fn read_unless_known(
    db: &Db,
    domain: &str,
    set: GroupingSet,
    time: &Range<i64>,
    known: Vec<Checksum>,
) -> Result<Vec<(Checksum, Aggregate)>> {
    let is_known = db.dialect.is_in("$6");
    let sql = format!(
        "SELECT checksum, began_at, CASE WHEN checksum {is_known} THEN NULL ELSE cells END, NULL FROM fact_sum
        WHERE domain = $1 AND fact = $2 AND cut = $3 AND began_at >= $4 AND began_at < $5 AND format = {FORMAT}"
    );
    let start = floor(time.start, HOUR_MS);
    // An empty array would be bound as one of texts.
    let known = Value::Array(known.into_iter().map(Value::Int).chain([Value::Null]).collect());
    db.all(&sql, args![domain, set.fact, set.number, start, time.end, known]).await
}

/// Deletes the rows of a level that start within some time.
pub(super) async fn delete(tx: &Tx, domain: &str, fact: Fact, level: Level, time: &Range<i64>) -> Result {
    let sets: Vec<String> = GroupingSet::all(fact, level).iter().map(|set| set.number.to_string()).collect();
    let sql = format!(
        "DELETE FROM fact_sum WHERE domain = $1 AND fact = $2 AND cut IN ({}) AND began_at >= $3 AND began_at < $4",
        sets.join(", ")
    );
    tx.run(&sql, args![domain, fact, time.start, time.end]).await
}

pub(super) async fn insert(tx: &Tx, domain: &str, rows: Rows) -> Result {
    let mut rows = rows.into_iter().peekable();
    while rows.peek().is_some() {
        let batch = rows.by_ref().take(INSERTED_AT_ONCE).map(|(set, row)| {
            values![fact = set.fact, cut = set.number, began_at = row.began_at, checksum = checksum_of(&row)]
                .with_blob("cells", row.cells)
                .with_blob("spreads", row.spreads)
        });
        let insert = Statement::insert_rows("fact_sum", values![domain, format = FORMAT], batch.collect());
        tx.run(&insert.sql, insert.parameters).await?;
    }
    Ok(())
}
