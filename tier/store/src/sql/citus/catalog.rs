//! What Citus knows of a store's tables, and how they come to be distributed.

use super::DistributedTable;
use crate::sql::{Column, Connection, Database};
use crate::{Error, Result};

/// A step of [`distribute`], with the table's name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// An earlier run has distributed the table.
    Skipped(&'static str),
    /// Its rows are being copied.
    Started(&'static str),
    /// It is distributed.
    Finished(&'static str),
}

/// Conditions in SQL, each with the remedy if it does not hold.
const REQUIREMENTS: [(&str, &str); 5] = [
    (
        "EXISTS (SELECT 1 FROM pg_extension WHERE extname = 'citus')",
        "the database has no Citus: install it on the coordinator and on each worker, add it to \
        shared_preload_libraries, and run CREATE EXTENSION citus in this database on each of them",
    ),
    (
        "EXISTS (SELECT 1 FROM pg_dist_node WHERE groupid = 0)",
        "the workers cannot reach the coordinator: run citus_set_coordinator_host with its address",
    ),
    (
        "EXISTS (SELECT 1 FROM pg_dist_node WHERE groupid <> 0 AND isactive AND shouldhaveshards)",
        "Citus has no worker: add some with citus_add_node",
    ),
    (
        "current_setting('wal_level') = 'logical'",
        "rows are copied by logical replication: set wal_level = logical on the coordinator and the workers",
    ),
    (
        "has_function_privilege('recover_prepared_transactions()', 'EXECUTE')",
        "instances must finish commits after a worker's restart: \
        run GRANT EXECUTE ON FUNCTION recover_prepared_transactions() TO the store's role",
    ),
];

async fn holds(connection: &dyn Connection, condition: &str) -> Result<bool> {
    Ok(!connection.query(&format!("SELECT 1 WHERE {condition}"), args![]).await?.is_empty())
}

async fn first_column<T: Column>(connection: &dyn Connection, sql: &str) -> Result<Vec<T>> {
    Ok(connection.query(sql, args![]).await?.into_iter().flatten().filter_map(T::read).collect())
}

/// The first column of a query of Citus's catalog. Nothing if the database has no such catalog.
async fn from_catalog<T: Column>(database: &dyn Database, sql: &str) -> Result<Vec<T>> {
    let (is_installed, _) = REQUIREMENTS[0];
    if database.has_citus() && holds(database, is_installed).await? {
        return first_column(database, sql).await;
    }
    Ok(Vec::new())
}

/// Those of some tables that are distributed by now.
pub(super) async fn distributed_among(
    database: &dyn Database,
    tables: &[DistributedTable],
) -> Result<Vec<DistributedTable>> {
    let sql = "SELECT logicalrelid::text FROM pg_dist_partition WHERE partmethod = 'h'";
    let names: Vec<String> = from_catalog(database, sql).await?;
    Ok(tables.iter().filter(|table| names.iter().any(|name| name == table.name)).copied().collect())
}

/// The ids of the shards' places. They change whenever a shard moves.
pub(crate) async fn placements(database: &dyn Database) -> Result<Vec<i64>> {
    from_catalog(database, "SELECT placementid FROM pg_dist_placement ORDER BY placementid").await
}

/// The bytes of all distributed tables, with their indexes.
pub(crate) async fn size_on_workers(database: &dyn Database) -> Result<i64> {
    let sql = "SELECT citus_total_relation_size(logicalrelid) FROM pg_dist_partition WHERE partmethod = 'h'";
    Ok(from_catalog::<i64>(database, sql).await?.into_iter().sum())
}

/// Fails if a worker that has shards refuses a connection, and waits while one hangs.
pub(crate) async fn check_workers(database: &dyn Database) -> Result {
    let sql = "SELECT nodename || ':' || nodeport FROM pg_dist_node
        WHERE CASE WHEN noderole = 'primary' AND groupid <> 0 AND groupid IN (SELECT groupid FROM pg_dist_placement)
        THEN NOT citus_check_connection_to_node(nodename, nodeport) END";
    match from_catalog::<String>(database, sql).await?.first() {
        Some(worker) => Err(Error::Database(format!("the Citus worker {worker} does not answer: check it"))),
        None => Ok(()),
    }
}

/// Spreads tables over the workers while they are in use. After a failure, another run goes on with the same table.
pub(crate) async fn distribute(
    database: &dyn Database,
    tables: &[DistributedTable],
    mut report: impl FnMut(Progress),
) -> Result {
    for (condition, remedy) in REQUIREMENTS {
        if !holds(database, condition).await? {
            return Err(Error::invalid(remedy));
        }
    }
    let mut finished = distributed_among(database, tables).await?;
    for table @ &DistributedTable { name, key } in tables {
        if finished.contains(table) {
            report(Progress::Skipped(name));
            continue;
        }
        report(Progress::Started(name));
        let companion = finished.iter().find(|other| other.key == key).map_or("none", |other| other.name);
        if holds(database, &format!("EXISTS (SELECT 1 FROM {name})")).await? {
            let sql =
                "SELECT 1 FROM create_distributed_table_concurrently($1::regclass, $2, colocate_with => $3)";
            database.query(sql, args![name, key, companion]).await?;
        } else {
            distribute_at_once(database, table, companion).await?;
        }
        finished.push(*table);
        report(Progress::Finished(name));
    }
    Ok(())
}

/// For an empty table this is quick, and needs no replication. Its writers wait meanwhile.
async fn distribute_at_once(database: &dyn Database, table: &DistributedTable, companion: &str) -> Result {
    let tx = database.begin().await?;
    let sql = "SELECT 1 FROM create_distributed_table($1::regclass, $2, colocate_with => $3)";
    tx.query(sql, args![table.name, table.key, companion]).await?;
    // A row that has come in meanwhile must not stay on the coordinator, where no erasure would find it.
    tx.query("SELECT 1 FROM truncate_local_data_after_distributing_table($1::regclass)", args![table.name])
        .await?;
    tx.commit().await
}
