//! Reads tables of settings through the cache.

use super::Db;
use crate::Result;
use crate::cache::settings::{Entry, Query};
use crate::sql::history::{HISTORY, History};
use crate::sql::{Dialect, FromRow, Row, Tables, Value};
use std::any::{Any, TypeId};
use std::collections::BTreeMap;
use std::sync::Arc;
use tokio::time::Instant;

/// A row whose columns do not matter.
pub(crate) struct AnyRow;

impl FromRow for AnyRow {
    fn from_row(_: &mut Row) -> Result<Self> {
        Ok(Self)
    }
}

/// Reads tables of settings through the cache. A locking transaction reads the database, as its locks require.
#[derive(Clone, Copy)]
#[must_use]
pub struct CachedReads<'a> {
    db: &'a Db,
    keeps_empty_results: bool,
    further_generation: Option<&'static str>,
}

impl Db {
    /// Reads tables of settings through the cache.
    pub fn cached(&self) -> CachedReads<'_> {
        CachedReads { db: self, keeps_empty_results: false, further_generation: None }
    }

    /// Also compares the [`Clock`](crate::Clock) with PostgreSQL's, and reads the history in the same statement.
    pub(crate) async fn read_generations(&self) -> Result<History> {
        let began = Instant::now();
        let clock = match self.dialect {
            Dialect::Sqlite => "",
            Dialect::Postgres => {
                "UNION ALL SELECT 'clock', '', (EXTRACT(EPOCH FROM clock_timestamp()) * 1000)::bigint"
            }
        };
        let sql = format!("SELECT 'generation', name, number FROM generation UNION ALL {HISTORY} {clock}");
        let rows: Vec<(String, (String, i64))> = self.committed().all(&sql, args![]).await?;
        let (mut generations, mut history) = (BTreeMap::new(), History::default());
        for (source, (name, number)) in rows {
            match source.as_str() {
                "generation" => drop(generations.insert(name, number)),
                "clock" => self.clock.compare(number),
                _ => history.add(&source, name, number),
            }
        }
        self.cache.note_generations(generations, began);
        Ok(history)
    }
}

impl CachedReads<'_> {
    /// Also caches that there is no row. Not for keys that a client chooses: it could fill the cache, and it expects a
    /// new key to work at once at every instance.
    pub fn even_if_empty(self) -> Self {
        Self { keeps_empty_results: true, ..self }
    }

    /// Makes the result depend on a name that `Tx::invalidate` is given, besides its tables.
    pub fn depending_on(self, name: &'static str) -> Self {
        Self { further_generation: Some(name), ..self }
    }

    /// As [`Db::all`], but the rows are shared.
    pub async fn all<T: FromRow + Any + Send + Sync>(
        self,
        sql: &str,
        parameters: Vec<Value>,
    ) -> Result<Arc<Vec<T>>> {
        let Self { db, keeps_empty_results, further_generation } = self;
        if db.holds_locks() {
            return db.all(sql, parameters).await.map(Arc::new);
        }
        // Each caller reads for itself. Taking turns would make it wait for all failures before its own.
        if !db.cache.is_trusted() {
            db.read_generations().await?;
        }
        let entries = &db.cache.settings;
        let query = Query { row_type: TypeId::of::<T>(), sql: sql.to_owned(), parameters };
        if let Some(rows) = entries.get(&query).and_then(|rows| rows.downcast().ok()) {
            return Ok(rows);
        }
        let (changes, read_at) = (entries.changes(), Instant::now());
        let rows = Arc::new(db.committed().all::<T>(sql, query.parameters.clone()).await?);
        if keeps_empty_results || !rows.is_empty() {
            let table =
                |name| db.cache.settings_table(name).expect("cached queries read only tables of settings");
            let generations = Tables::of(sql).all.into_iter().map(table).chain(further_generation).collect();
            entries.insert(query, Entry { rows: rows.clone(), generations, changes, read_at });
        }
        Ok(rows)
    }

    /// As [`Db::any`].
    pub async fn any(self, sql: &str, parameters: Vec<Value>) -> Result<bool> {
        Ok(!self.all::<AnyRow>(sql, parameters).await?.is_empty())
    }

    /// As [`Db::one`].
    pub async fn one<T: FromRow + Any + Clone + Send + Sync>(
        self,
        sql: &str,
        parameters: Vec<Value>,
    ) -> Result<Option<T>> {
        Ok(self.all::<T>(sql, parameters).await?.last().cloned())
    }
}
