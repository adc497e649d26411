//! What a planned transaction has assumed instead of asking the database. Its batch verifies that before it writes.

use super::Tx;
use crate::Result;
use crate::sql::{Dialect, NamedValues, Value, unnest};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    ExclusiveLock,
    SharedLock,
    LockedRow,
    Row,
    NoRow,
}

pub(super) struct Assumption {
    pub(super) kind: Kind,
    /// Empty for an advisory lock.
    pub(super) table: &'static str,
    pub(super) columns: Vec<&'static str>,
    pub(super) values: Vec<Value>,
    /// Further conditions of its row, which may select a partial index.
    pub(super) conditions: Vec<String>,
}

impl Assumption {
    fn new(kind: Kind, table: &'static str, row: NamedValues) -> Self {
        let conditions =
            row.computed.iter().map(|(column, comparison)| format!("{column} {comparison}")).collect();
        let (columns, values) = row.bound.into_iter().unzip();
        Self { kind, table, columns, values, conditions }
    }

    /// The query for its row. `value` gives the SQL of each value, by its position from 1.
    pub(super) fn select(&self, value: impl Fn(usize) -> String) -> String {
        format!("SELECT 1 FROM {} WHERE {}", self.table, self.condition(value))
    }

    fn condition(&self, value: impl Fn(usize) -> String) -> String {
        let equation = |(number, column)| format!("{column} = {}", value(number));
        let equations: Vec<String> =
            (1..).zip(&self.columns).map(equation).chain(self.conditions.clone()).collect();
        equations.join(" AND ")
    }

    /// PostgreSQL's query for the last column of those `rows` whose assumption is wrong. Its other columns have the
    /// values, from the parameter `first` on. This never waits: a row that is locked counts as changed.
    pub(super) fn select_wrong(&self, first: usize) -> String {
        let count = self.values.len() + 1;
        let rows = format!("SELECT batch.value{count} FROM {}", unnest(first, count));
        let value = |number| format!("batch.value{number}");
        let try_lock = |function| format!("{rows} WHERE NOT {function}(hashtextextended(batch.value1, 0))");
        match self.kind {
            Kind::ExclusiveLock => try_lock("pg_try_advisory_xact_lock"),
            Kind::SharedLock => try_lock("pg_try_advisory_xact_lock_shared"),
            Kind::LockedRow => {
                format!("{rows} WHERE NOT EXISTS ({} FOR UPDATE SKIP LOCKED)", self.select(value))
            }
            Kind::Row => format!("{rows} WHERE NOT EXISTS ({})", self.select(value)),
            Kind::NoRow => format!("{rows} WHERE EXISTS ({})", self.select(value)),
        }
    }

    /// As [`Self::select_wrong`], for the absence of rows of a distributed table. Citus runs no subquery for each value,
    /// and asks only those workers that the list of keys leads to.
    pub(super) fn select_wrong_on_workers(&self, first: usize) -> String {
        debug_assert_eq!(self.kind, Kind::NoRow, "no other assumption about {} can be verified", self.table);
        let (count, table, key) = (self.values.len() + 1, self.table, self.columns[0]);
        format!(
            "SELECT batch.value{count} FROM {} JOIN {table} ON {} WHERE {key} = ANY(${first})",
            unnest(first, count),
            self.condition(|number| format!("batch.value{number}"))
        )
    }
}

impl Tx {
    /// Records an assumption of a planned transaction. One that holds locks gets it back, to verify it at once.
    fn assume(&self, kind: Kind, table: &'static str, row: NamedValues) -> Option<Assumption> {
        let assumption = Assumption::new(kind, table, row);
        if !self.is_planned() {
            return Some(assumption);
        }
        self.collected().assumptions.push(assumption);
        None
    }

    async fn has_row(&self, assumption: Assumption, locking: &'static str) -> Result<bool> {
        let select = assumption.select(|number| format!("${number}"));
        self.any(&format!("{select} {}", self.dialect.locking(locking)), assumption.values).await
    }

    /// Locks the row with these values, and says whether there is one. A planned transaction assumes so.
    pub async fn lock_row(&self, table: &'static str, row: NamedValues) -> Result<bool> {
        match self.assume(Kind::LockedRow, table, row) {
            Some(assumption) => self.has_row(assumption, "FOR UPDATE").await,
            None => Ok(true),
        }
    }

    /// Whether a row has these values. A planned transaction assumes so.
    pub async fn is_present(&self, table: &'static str, row: NamedValues) -> Result<bool> {
        match self.assume(Kind::Row, table, row) {
            Some(assumption) => self.has_row(assumption, "").await,
            None => Ok(true),
        }
    }

    /// Whether no row has these values. A planned transaction assumes so, so use it where a row is the exception.
    /// A [computed](NamedValues::computed) column gives a comparison instead, such as `<> ''`.
    pub async fn is_absent(&self, table: &'static str, row: NamedValues) -> Result<bool> {
        match self.assume(Kind::NoRow, table, row) {
            Some(assumption) => Ok(!self.has_row(assumption, "").await?),
            None => Ok(true),
        }
    }

    /// As [`Self::exclusively`], but a planned transaction gets the lock only at its commit. So it must state by
    /// [`Self::is_absent`] and the like what the lock protects.
    pub async fn lock_by_commit(&self, name: &str) -> Result {
        match self.assume(Kind::ExclusiveLock, "", values![name]) {
            Some(_) => self.exclusively(name).await,
            None => Ok(()),
        }
    }

    /// As [`Self::lock_by_commit`], but it keeps out only those who lock the name exclusively.
    pub async fn share_lock_by_commit(&self, name: &str) -> Result {
        if self.assume(Kind::SharedLock, "", values![name]).is_some() && self.dialect == Dialect::Postgres {
            self.any("SELECT pg_advisory_xact_lock_shared(hashtextextended($1, 0))", args![name]).await?;
        }
        Ok(())
    }
}
