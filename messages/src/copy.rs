//! A copy of a whole store: a backup, a restore, or the move to another database. It needs no key.

use crate::signals::Signals;
use crate::sql::{Connection, Statement, marks};
use crate::{Error, Location, Result, schema};

const ROWS_PER_STATEMENT: usize = 500;
const FILES_PER_STATEMENT: usize = 4;

/// Copies a store, as of one moment, into an empty one: all or nothing. Returns the number of rows.
pub async fn copy(from: &Location, to: &Location) -> Result<usize> {
    from.must_exist()?;
    let source = from.connect(Signals::default())?;
    let snapshot = source.snapshot().await?;
    let version = schema::version(snapshot.as_ref()).await?;
    let target = to.connect(Signals::default())?;
    schema::migrate(target.as_ref(), version).await?;
    let tx = target.begin().await?;
    if !tx.query("SELECT id FROM key_check", args![]).await?.is_empty() {
        return Err(Error::Conflict(format!(
            "{to} is in use as a store: give a new file or an empty database"
        )));
    }
    let mut rows = 0;
    for (table, key) in schema::tables(version)? {
        rows += copy_table(snapshot.as_ref(), tx.as_ref(), &table, &key).await?;
    }
    tx.commit().await?;
    Ok(rows)
}

async fn copy_table(
    from: &dyn Connection,
    to: &dyn Connection,
    table: &str,
    key: &[String],
) -> Result<usize> {
    let limit = if table == "file" { FILES_PER_STATEMENT } else { ROWS_PER_STATEMENT };
    let (order, mut after, mut copied) = (key.join(", "), Vec::new(), 0);
    loop {
        let mut select = Statement::default();
        select.push(&format!("SELECT {order}, {table}.* FROM {table}"), args![]);
        if !after.is_empty() {
            select.push(&format!("WHERE ({order}) > ({})", marks(key.len())), after);
        }
        let rows =
            from.query(&format!("{} ORDER BY {order} LIMIT {limit}", select.sql), select.parameters).await?;
        let Some(last) = rows.last() else { return Ok(copied) };
        after = last[..key.len()].to_vec();
        copied += rows.len();
        let tuples = vec![format!("({})", marks(last.len() - key.len())); rows.len()].join(", ");
        let values = rows.into_iter().flat_map(|row| row.into_iter().skip(key.len())).collect();
        let mut insert = Statement::default();
        insert.push(&format!("INSERT INTO {table} VALUES {tuples}"), values);
        to.query(&insert.sql, insert.parameters).await?;
    }
}
