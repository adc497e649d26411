//! Numbered migrations. A released one is never edited.

mod backfill;
pub(crate) mod indexes;

pub use backfill::Backfill;
pub use indexes::Index;

use crate::cache::Cached;
use crate::sql::citus::{self, DistributedTable, Progress};
use crate::sql::{Column, Connection, Database, Dialect, Transaction};
use crate::{Error, Result, Write};
use futures::future::BoxFuture;

/// The tables of a store. They include `key_check`, `mark`, `blob`, `chunk`, `job`, `failed_job`, `lease`,
/// `generation` and `last_commit`, which this crate uses.
pub struct Schema {
    /// The migrations. A store's version is the number that it has had.
    pub migrations: &'static [Migration],
    /// Indexes that no migration builds, because their tables may be large.
    pub indexes: &'static [Index],
    /// All values under a master key.
    pub wrapped: &'static [Wrapped],
    /// Tables whose rows take megabytes.
    pub bulky_tables: &'static [&'static str],
    /// The tables that Citus may spread over its workers. Those of one key stand together.
    pub distributed: &'static [DistributedTable],
    /// What instances keep in memory.
    pub cached: Cached,
    /// Prepares a database that has gone back in time, and stores the given time as its
    /// [mark](crate::sql::RESTORE_MARK).
    pub mark_restored: for<'a> fn(&'a dyn Connection, i64) -> BoxFuture<'a, Result>,
}

/// A change of the tables.
pub struct Migration {
    /// Its scripts. Those of all pending migrations are one transaction.
    pub scripts: &'static [Script],
    /// Its work in Rust, after all scripts and before the store serves.
    pub backfills: &'static [Backfill],
    /// The oldest version whose instances may still start on the store. An instance that would write wrong or incomplete
    /// rows, or miss a table in an erasure, may not.
    pub oldest_reader: usize,
}

/// Statements of a migration.
pub enum Script {
    /// For both databases, in SQLite's types.
    Both(&'static str),
    /// For one database.
    Only(Dialect, &'static str),
}

/// A column whose values are encrypted by a master key.
#[allow(missing_docs)]
pub struct Wrapped {
    pub table: &'static str,
    /// Its primary key, whose value the encrypted value is bound to.
    pub id: &'static str,
    pub column: &'static str,
}

/// A table of a version.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Table {
    pub name: String,
    /// The columns of its primary key.
    pub key: Vec<String>,
    /// Its columns of text or bytes.
    pub text_columns: Vec<String>,
}

/// A migration can deadlock with the instances that still run.
const ATTEMPTS_MAX: u32 = 10;

/// Release 126654f counts the rows of `migration`, so the readers have a table of their own.
const BOOKKEEPING: &str = "CREATE TABLE IF NOT EXISTS migration (number BIGINT NOT NULL PRIMARY KEY);
    CREATE TABLE IF NOT EXISTS migration_reader (number BIGINT NOT NULL PRIMARY KEY, oldest BIGINT NOT NULL)";

impl Script {
    fn sql(&self, dialect: Dialect) -> Option<String> {
        match *self {
            Self::Only(only, sql) => (only == dialect).then(|| sql.to_owned()),
            Self::Both(sql) if dialect == Dialect::Sqlite => Some(sql.to_owned()),
            // Texts sort by their bytes in both, so that ranges and pages agree.
            Self::Both(sql) => Some(
                sql.replace(" TEXT", " TEXT COLLATE \"C\"")
                    .replace(" BLOB", " BYTEA")
                    .replace(" WITHOUT ROWID", ""),
            ),
        }
    }
}

async fn number(connection: &dyn Connection, sql: &str) -> Result<usize> {
    let rows = connection.query(sql, args![]).await?;
    Ok(rows.into_iter().flatten().next().and_then(i64::read).unwrap_or(0) as usize)
}

/// Locks out other instances that migrate or move the store.
pub(crate) async fn lock(tx: &dyn Connection, dialect: Dialect) -> Result {
    if dialect == Dialect::Postgres {
        tx.query("SELECT pg_advisory_xact_lock(hashtext('centralita'))", args![]).await?;
        tx.query("SET LOCAL client_min_messages = warning", args![]).await?;
    }
    Ok(())
}

impl Schema {
    /// The version that this release writes.
    #[must_use]
    pub fn latest(&self) -> usize {
        self.migrations.len()
    }

    /// The version of a database. A newer one is refused: a copy would miss its tables.
    pub async fn version(&self, connection: &dyn Connection) -> Result<usize> {
        let version = number(connection, "SELECT COUNT(*) FROM migration").await?;
        if version > self.latest() {
            return Err(self.too_new(version));
        }
        Ok(version)
    }

    fn too_new(&self, version: usize) -> Error {
        let latest = self.latest();
        Error::Unusable(format!(
            "the message store has schema {version}, and this release knows up to {latest}: run the newer release"
        ))
    }

    /// Brings a database up to a version, in one transaction.
    pub async fn migrate(&self, database: &dyn Database, to: usize) -> Result {
        self.raise(database, to).await?;
        self.version(database).await.map(drop)
    }

    /// Brings a database up to date, and spreads its growing tables over Citus's workers while it is in use.
    pub async fn distribute(&self, database: &dyn Database, report: impl FnMut(Progress)) -> Result {
        if database.dialect() == Dialect::Sqlite {
            return Err(Error::invalid(
                "a SQLite file cannot be distributed: first `centralita store move` it to PostgreSQL with Citus",
            ));
        }
        self.migrate(database, self.latest()).await?;
        citus::distribute(database, self.distributed, report).await
    }

    /// Brings a database up to date. A newer one will do if its migrations allow this release. True if it has
    /// migrated one that was in use.
    pub(crate) async fn migrate_for_serving(&self, database: &dyn Database) -> Result<bool> {
        let version = self.raise(database, self.latest()).await?;
        let sql =
            "SELECT MAX(COALESCE(oldest, number)) FROM migration LEFT JOIN migration_reader USING (number)";
        if number(database, sql).await? > self.latest() {
            return Err(self.too_new(version));
        }
        Ok((1..self.latest()).contains(&version))
    }

    /// Returns the version that it found.
    async fn raise(&self, database: &dyn Database, to: usize) -> Result<usize> {
        let (dialect, mut attempt) = (database.dialect(), 1);
        loop {
            let tx = database.begin().await?;
            lock(tx.as_ref(), dialect).await?;
            tx.script(BOOKKEEPING).await?;
            let found = number(tx.as_ref(), "SELECT COUNT(*) FROM migration").await?;
            if (1..to).contains(&found) {
                tracing::info!(from = found, to, "migrating the message store");
            }
            match self.apply(tx.as_ref(), dialect, found, to).await {
                Ok(()) => return tx.commit().await.map(|()| found),
                Err(error) if dialect == Dialect::Postgres && attempt < ATTEMPTS_MAX => {
                    tracing::warn!(attempt, %error, "the migration was rolled back, and begins again");
                    attempt += 1;
                }
                Err(error) => return Err(error),
            }
        }
    }

    async fn apply(&self, tx: &dyn Transaction, dialect: Dialect, found: usize, to: usize) -> Result {
        for (number, migration) in (1_i64..).zip(self.migrations).take(to).skip(found) {
            for sql in migration.scripts.iter().filter_map(|script| script.sql(dialect)).collect::<Vec<_>>() {
                tx.script(&sql).await?;
            }
            Write::insert("migration", values![number]).run_on(tx).await?;
            let row = values![number, oldest = migration.oldest_reader as i64];
            Write::insert("migration_reader", row).run_on(tx).await?;
        }
        if found < to && to >= self.latest() {
            indexes::build_quick_ones(self.indexes, tx, dialect).await?;
        }
        Ok(())
    }

    pub(crate) fn backfills(&self) -> Vec<&Backfill> {
        self.migrations.iter().flat_map(|migration| migration.backfills).collect()
    }

    /// The tables of a version.
    pub fn tables(&self, version: usize) -> Result<Vec<Table>> {
        let read = || -> rusqlite::Result<_> {
            let model = rusqlite::Connection::open_in_memory()?;
            let scripts = self.migrations[..version].iter().flat_map(|migration| migration.scripts);
            for sql in scripts.filter_map(|script| script.sql(Dialect::Sqlite)) {
                model.execute_batch(&sql)?;
            }
            let mut tables = model.prepare(
                "SELECT t.name, group_concat(c.name, ' ' ORDER BY c.pk),
                    (SELECT group_concat(name, ' ') FROM pragma_table_info(t.name) WHERE type IN ('TEXT', 'BLOB'))
                FROM sqlite_schema t, pragma_table_info(t.name) c
                WHERE t.type = 'table' AND c.pk > 0 GROUP BY t.name",
            )?;
            let table = |row: &rusqlite::Row<'_>| {
                let key = row.get::<_, String>(1)?.split(' ').map(str::to_owned).collect();
                let texts = row.get::<_, Option<String>>(2)?.unwrap_or_default();
                let text_columns = texts.split_whitespace().map(str::to_owned).collect();
                Ok(Table { name: row.get(0)?, key, text_columns })
            };
            tables.query_map([], table)?.collect()
        };
        read().map_err(Error::database)
    }
}
