//! What a planned transaction has assumed instead of asking the database. Its batch verifies that before it writes.

use super::Tx;
use crate::Result;
use crate::sql::{Dialect, NamedValues, Value};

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
        let equation = |(number, column)| format!("{column} = {}", value(number));
        let equations: Vec<String> =
            (1..).zip(&self.columns).map(equation).chain(self.conditions.clone()).collect();
        format!("SELECT 1 FROM {} WHERE {}", self.table, equations.join(" AND "))
    }

    /// PostgreSQL's condition that it is wrong. This never waits: a row that is locked counts as changed.
    pub(super) fn is_wrong(&self) -> String {
        let select = self.select(|number| format!("batch.value{number}"));
        match self.kind {
            Kind::ExclusiveLock => {
                "NOT pg_try_advisory_xact_lock(hashtextextended(batch.value1, 0))".to_owned()
            }
            Kind::SharedLock => {
                "NOT pg_try_advisory_xact_lock_shared(hashtextextended(batch.value1, 0))".to_owned()
            }
            Kind::LockedRow => format!("NOT EXISTS ({select} FOR UPDATE SKIP LOCKED)"),
            Kind::Row => format!("NOT EXISTS ({select})"),
            Kind::NoRow => format!("EXISTS ({select})"),
        }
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
