//! Indexes that are built while the store is in use. A migration would hold up all writers of a large table.

use super::number;
use crate::sql::{Connection, Database, Dialect, Purpose, Transaction};
use crate::{Location, Result};

/// A smaller table gets its indexes with the migration.
const SMALL_TABLE_ROWS: usize = 10_000;

/// An index that makes queries faster. They must give the same results without it.
pub struct Index {
    /// A changed definition needs a new name.
    pub name: &'static str,
    /// Its table.
    pub table: &'static str,
    /// The SQL after the table's name.
    pub definition: &'static str,
}

/// Builds those of small tables. SQLite has one instance and no other way, so it builds all.
pub(super) async fn build_quick_ones(indexes: &[Index], tx: &dyn Transaction, dialect: Dialect) -> Result {
    for Index { name, table, definition } in indexes {
        let count = format!("SELECT COUNT(*) FROM (SELECT 1 FROM {table} LIMIT {SMALL_TABLE_ROWS}) found");
        if dialect == Dialect::Sqlite || number(tx, &count).await? < SMALL_TABLE_ROWS {
            tx.script(&format!("CREATE INDEX IF NOT EXISTS {name} ON {table} {definition}")).await?;
        }
    }
    Ok(())
}

/// False if another instance is building one.
pub(crate) async fn build_missing(
    indexes: &[Index],
    database: &dyn Database,
    location: &Location,
) -> Result<bool> {
    if database.dialect() == Dialect::Sqlite {
        return Ok(true);
    }
    for Index { name, table, definition } in indexes {
        let is_valid = "SELECT 1 FROM pg_index WHERE indexrelid = to_regclass($1) AND indisvalid";
        if has_row(database, is_valid, name).await? {
            continue;
        }
        let is_under_way = "SELECT 1 FROM pg_stat_progress_create_index
            WHERE datname = current_database() AND relid = to_regclass($1)";
        // Its connections have no time limits, and the build must wait for older transactions, such as a backup.
        let maintained = location.connect(Purpose::Maintain).await?;
        if has_row(database, is_under_way, table).await? {
            return Ok(false);
        }
        tracing::info!(index = name, "building an index; some lists are slow until it is done");
        // A build that was interrupted leaves an unusable index.
        maintained.query(&format!("DROP INDEX CONCURRENTLY IF EXISTS {name}"), args![]).await?;
        maintained
            .query(&format!("CREATE INDEX CONCURRENTLY {name} ON {table} {definition}"), args![])
            .await?;
        tracing::info!(index = name, "the index is built");
    }
    Ok(true)
}

async fn has_row(connection: &dyn Connection, sql: &str, name: &str) -> Result<bool> {
    Ok(!connection.query(sql, args![name]).await?.is_empty())
}
