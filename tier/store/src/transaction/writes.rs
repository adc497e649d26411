//! Runs a [`Write`] in a transaction.

use super::Tx;
use crate::sql::{FromRow, Statement, Value};
use crate::{Result, Write};

impl Write {
    /// Runs the statement. It may leave with a later one or with the commit, which then returns its failure.
    pub async fn run(self, tx: &Tx) -> Result {
        tx.apply(self).await
    }

    /// Runs a statement that has [`Self::returning`], and says whether it wrote a row.
    pub async fn any(self, tx: &Tx) -> Result<bool> {
        Ok(!self.rows(tx).await?.is_empty())
    }

    /// Runs a statement that has [`Self::returning`] and writes at most one row.
    pub async fn one<T: FromRow>(self, tx: &Tx) -> Result<Option<T>> {
        let row = self.rows(tx).await?.pop();
        row.map(|row| T::from_row(&mut row.into_iter())).transpose()
    }

    /// Runs a statement that has [`Self::returning`], and reads all of its rows.
    pub async fn all<T: FromRow>(self, tx: &Tx) -> Result<Vec<T>> {
        let rows = self.rows(tx).await?;
        rows.into_iter().map(|row| T::from_row(&mut row.into_iter())).collect()
    }

    async fn rows(self, tx: &Tx) -> Result<Vec<Vec<Value>>> {
        debug_assert!(self.returns_rows(), "call `returning` first: {}", self.table());
        let affects_cache = self.affects_cache;
        let Statement { sql, parameters } = self.into_statement()?;
        tx.prepare_for(&sql, affects_cache).await?;
        tx.query_directly(&sql, parameters).await
    }
}
