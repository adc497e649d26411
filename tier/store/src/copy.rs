//! A copy of a whole store: a backup, a restore, or the move to another database. It needs no key.

use crate::schema::{self, Schema, Table};
use crate::sql::{
    Column, Connection, Database, Dialect, FromRow, Purpose, Statement, Transaction, citus, marks, postgres,
    sqlite,
};
use crate::{Bucket, Clock, Error, Location, Result, Write};
use std::sync::Arc;
use std::time::Duration;

const ROWS_PER_STATEMENT: usize = 500;
const BULKY_ROWS_PER_STATEMENT: usize = 4;
/// The mark of a store that was left behind. Its detail names the new one.
const MOVED: &str = "moved";
/// The first schema with the table `mark`.
const MARKS_SINCE: usize = 2;
/// The connections of an instance that has just stopped take a moment to end.
const LOOKS_FOR_INSTANCES: u32 = 10;
const LOOK_PAUSE: Duration = Duration::from_millis(100);

/// Copies a store, as of one moment, into an empty one: all or nothing. Files in the bucket become rows of the copy.
/// Returns the number of rows.
pub async fn copy(schema: &Schema, from: &Location, bucket: Option<&Bucket>, to: &Location) -> Result<usize> {
    from.must_exist()?;
    let source = citus::in_commit_order(from.connect(Purpose::Read).await?, schema.distributed);
    // Only a connection tells whether the server has Citus.
    schema.version(source.as_ref()).await?;
    let placements = citus::placements(source.as_ref()).await?;
    let snapshot = source.snapshot().await?;
    let version = schema.version(snapshot.as_ref()).await?;
    let target = to.connect(Purpose::Maintain).await?;
    let tx = begin_empty(schema, target.as_ref(), to, version).await?;
    let rows = copy_tables(schema, snapshot.as_ref(), (tx.as_ref(), target.dialect()), version).await?;
    drop(snapshot);
    if citus::placements(source.as_ref()).await? != placements {
        return Err(Error::conflict(
            "Citus has moved rows between its workers meanwhile: repeat this once it has finished",
        ));
    }
    if schema.tables(version)?.iter().any(|table| table.name == "blob") {
        fetch_objects(source.as_ref(), bucket, tx.as_ref()).await?;
    }
    tx.commit().await?;
    Ok(rows)
}

/// Gives a copy the chunks of its kept blobs that it lacks.
async fn fetch_objects(source: &dyn Connection, bucket: Option<&Bucket>, copy: &dyn Connection) -> Result {
    let sql = "SELECT id, chunks FROM blob WHERE id > $1 AND has_objects = 1 AND expires_at IS NULL
        ORDER BY id LIMIT 1";
    let mut after = String::new();
    while let Some(row) = copy.query(sql, args![after]).await?.pop() {
        let (id, chunks): (String, i64) = FromRow::from_row(&mut row.into_iter())?;
        after.clone_from(&id);
        if copy.query("SELECT number FROM chunk WHERE blob = $1", args![id]).await?.len() as i64 >= chunks {
            continue;
        }
        let bucket =
            bucket.ok_or_else(|| Error::invalid("this store has files in a bucket: give --store-files"))?;
        copy.query("UPDATE blob SET has_rows = 1 WHERE id = $1", args![id]).await?;
        copy.query("DELETE FROM chunk WHERE blob = $1", args![id]).await?;
        for number in 0..chunks {
            let Some(encrypted) = bucket.get(&id, number).await? else {
                let is_kept = "SELECT id FROM blob WHERE id = $1 AND expires_at IS NULL";
                if !source.query(is_kept, args![id]).await?.is_empty() {
                    return Err(Error::Unusable(format!(
                        "the bucket lacks the object {id}/{number}: check --store-files, or restore the object"
                    )));
                }
                // It was erased since the copy started.
                copy.query("DELETE FROM chunk WHERE blob = $1", args![id]).await?;
                copy.query("DELETE FROM blob WHERE id = $1", args![id]).await?;
                break;
            };
            let chunk = values![blob = id, number].with_blob("bytes", encrypted);
            Write::insert("chunk", chunk).run_on(copy).await?;
        }
    }
    Ok(())
}

/// Copies a store that no instance uses, and marks it so that none opens it again. Returns the number of rows.
pub async fn relocate(schema: &Schema, from: &Location, to: &Location) -> Result<usize> {
    from.must_exist()?;
    refuse_if_in_use(from).await?;
    let source = citus::in_commit_order(from.connect(Purpose::Maintain).await?, schema.distributed);
    let version = schema.version(source.as_ref()).await?;
    if version >= MARKS_SINCE {
        refuse_if_moved(source.as_ref(), from).await?;
    }
    let target = to.connect(Purpose::Maintain).await?;
    // The source is migrated only for a target that can take it.
    drop(begin_empty(schema, target.as_ref(), to, schema.latest()).await?);
    schema.migrate(source.as_ref(), schema.latest()).await?;

    // An instance that starts meanwhile needs the same lock for its migration, and then finds the mark.
    let leaving = source.begin().await?;
    schema::lock(leaving.as_ref(), source.dialect()).await?;
    let tx = begin_empty(schema, target.as_ref(), to, schema.latest()).await?;
    let rows =
        copy_tables(schema, leaving.as_ref(), (tx.as_ref(), target.dialect()), schema.latest()).await?;
    let row = values![name = MOVED, made_at = Clock::system().now(), detail = to.to_string()];
    Write::insert("mark", row).run_on(leaving.as_ref()).await?;
    tx.commit().await?;
    leaving.commit().await?;
    Ok(rows)
}

async fn refuse_if_in_use(store: &Location) -> Result {
    for _ in 0..LOOKS_FOR_INSTANCES {
        let is_in_use = match store {
            Location::File(path) => sqlite::is_in_use(path)?,
            Location::Postgres(_) => {
                let database = store.connect(Purpose::Maintain).await?;
                postgres::is_in_use(database.as_ref()).await?
            }
        };
        if !is_in_use {
            return Ok(());
        }
        tokio::time::sleep(LOOK_PAUSE).await;
    }
    Err(Error::conflict(format!(
        "{store} is in use, and a move would lose later messages: stop every instance of the web tier first"
    )))
}

pub(crate) async fn refuse_if_moved(connection: &dyn Connection, store: &Location) -> Result {
    let marks = connection.query("SELECT detail FROM mark WHERE name = $1", args![MOVED]).await?;
    let Some(successor) = marks.into_iter().flatten().next().and_then(String::read) else { return Ok(()) };
    Err(Error::Unusable(format!(
        "{store} was moved to {successor}: give that with --store. To go back to the state before the move, \
         make a backup of this store and restore it"
    )))
}

async fn begin_empty(
    schema: &Schema,
    target: &dyn Database,
    name: &Location,
    version: usize,
) -> Result<Arc<dyn Transaction>> {
    schema.migrate(target, version).await?;
    let tx = target.begin().await?;
    if !tx.query("SELECT id FROM key_check", args![]).await?.is_empty() {
        return Err(Error::conflict(format!(
            "{name} is in use as a store: give a new file or an empty database"
        )));
    }
    if schema.version(tx.as_ref()).await? != version {
        return Err(Error::conflict(format!(
            "{name} has the tables of a later release than the copy: give a new file or an empty database"
        )));
    }
    Ok(tx)
}

async fn copy_tables(
    schema: &Schema,
    from: &dyn Connection,
    (to, dialect): (&dyn Transaction, Dialect),
    version: usize,
) -> Result<usize> {
    let triggers = remove_triggers(to, dialect).await?;
    let mut rows = 0;
    for table in schema.tables(version)? {
        let is_bulky = schema.bulky_tables.contains(&table.name.as_str());
        let limit = if is_bulky { BULKY_ROWS_PER_STATEMENT } else { ROWS_PER_STATEMENT };
        rows += copy_table(from, to, &table, limit).await?;
    }
    for definition in triggers {
        to.script(&definition).await?;
    }
    if version >= MARKS_SINCE {
        to.query("DELETE FROM mark WHERE name = $1", args![MOVED]).await?;
    }
    Ok(rows)
}

/// A copied row is no change, so no trigger may act on it. Returns the statements that bring the triggers back.
async fn remove_triggers(to: &dyn Transaction, dialect: Dialect) -> Result<Vec<String>> {
    let sql = match dialect {
        Dialect::Sqlite => "SELECT name, sql FROM sqlite_schema WHERE type = 'trigger'",
        Dialect::Postgres => {
            "SELECT tgname || ' ON ' || relname, pg_get_triggerdef(t.oid) FROM pg_trigger t JOIN pg_class c ON c.oid = tgrelid
            WHERE NOT tgisinternal AND relnamespace = to_regnamespace(quote_ident(current_schema()))"
        }
    };
    let mut definitions = Vec::new();
    for row in to.query(sql, args![]).await? {
        let (name, definition): (String, String) = FromRow::from_row(&mut row.into_iter())?;
        to.script(&format!("DROP TRIGGER {name}")).await?;
        definitions.push(definition);
    }
    Ok(definitions)
}

async fn copy_table(
    from: &dyn Connection,
    to: &dyn Connection,
    Table { name: table, key, .. }: &Table,
    limit: usize,
) -> Result<usize> {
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
