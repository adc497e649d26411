//! Numbered migrations. A released one is never edited.

use crate::sql::{Column, Connection, Database, Dialect};
use crate::{Error, Result};

const MIGRATIONS: &[&str] = &[
    include_str!("../migrations/0001-first.sql"),
    include_str!("../migrations/0002-addresses-and-marks.sql"),
];

/// The version that this release writes.
pub(crate) const LATEST: usize = MIGRATIONS.len();

/// The number of migrations that a database has had.
pub(crate) async fn version(connection: &dyn Connection) -> Result<usize> {
    let rows = connection.query("SELECT COUNT(*) FROM migration", args![]).await?;
    let version = rows.into_iter().flatten().next().and_then(i64::read).unwrap_or(0) as usize;
    if version > LATEST {
        return Err(Error::Unusable(format!(
            "the message store has schema {version}, and this release knows up to {LATEST}: run the newer release"
        )));
    }
    Ok(version)
}

/// Brings a database up to a version, in one transaction.
pub(crate) async fn migrate(database: &dyn Database, to: usize) -> Result {
    let (tx, dialect) = (database.begin().await?, database.dialect());
    if dialect == Dialect::Postgres {
        // Instances may start together.
        tx.query("SELECT pg_advisory_xact_lock(hashtext('centralita'))", args![]).await?;
        tx.query("SET LOCAL client_min_messages = warning", args![]).await?;
    }
    tx.query("CREATE TABLE IF NOT EXISTS migration (number BIGINT NOT NULL PRIMARY KEY)", args![]).await?;
    for (index, script) in MIGRATIONS.iter().enumerate().take(to).skip(version(tx.as_ref()).await?) {
        for statement in statements(script, dialect) {
            tx.query(&statement, args![]).await?;
        }
        tx.query("INSERT INTO migration VALUES ($1)", args![index as i64 + 1]).await?;
    }
    tx.commit().await
}

fn statements(script: &str, dialect: Dialect) -> Vec<String> {
    let mut sql = script.lines().filter_map(|line| line.split("--").next()).collect::<Vec<_>>().join("\n");
    if dialect == Dialect::Postgres {
        // Texts sort by their bytes in both, so that ranges and pages agree.
        sql = sql
            .replace(" TEXT", " TEXT COLLATE \"C\"")
            .replace(" BLOB", " BYTEA")
            .replace(" WITHOUT ROWID", "");
    }
    sql.split(';')
        .map(|statement| statement.trim().to_owned())
        .filter(|statement| !statement.is_empty())
        .collect()
}

/// The tables of a version, each with the columns of its primary key.
pub(crate) fn tables(version: usize) -> Result<Vec<(String, Vec<String>)>> {
    let read = || -> rusqlite::Result<_> {
        let model = rusqlite::Connection::open_in_memory()?;
        MIGRATIONS[..version].iter().try_for_each(|script| model.execute_batch(script))?;
        let mut tables = model.prepare(
            "SELECT t.name, group_concat(c.name, ' ' ORDER BY c.pk)
                FROM sqlite_schema t, pragma_table_info(t.name) c
             WHERE t.type = 'table' AND c.pk > 0 GROUP BY t.name",
        )?;
        tables
            .query_map([], |row| {
                Ok((row.get(0)?, row.get::<_, String>(1)?.split(' ').map(str::to_owned).collect()))
            })?
            .collect()
    };
    read().map_err(Error::database)
}
