//! The providers' rate limits. Those of a touchpoint or connection are copied from its settings to the job queue's
//! [throttle]. The limit for one customer is kept here.

use crate::base::jobs::Lane;
use crate::base::jobs::throttle::{self, Rate};
use crate::conversations::threads::Thread;
use crate::sql::Json;
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{Result, Store, Tx, Write};
use automations::Service;
use outside::form::Values;
use store::schema::Backfill;

/// The most rows of one transaction of a backfill.
const BATCH: usize = 200;

/// A release that changes a default limit must run these again, under new names.
pub(crate) const BACKFILLS: &[Backfill] = &[
    Backfill { name: "limit touchpoints", batch: |tx, after| Box::pin(limit_stored_touchpoints(tx, after)) },
    Backfill { name: "limit connections", batch: |tx, after| Box::pin(limit_stored_connections(tx, after)) },
];

/// Applies the limits in a connection's settings.
pub(crate) async fn limit_connection(tx: &Tx, id: &str, service: Service, settings: &Values) -> Result {
    throttle::set(tx, Lane::Automation.word(), id, service.throttle(settings)).await
}

async fn limit_stored_touchpoints(tx: &Tx, after: String) -> Result<Option<String>> {
    let columns = TouchpointConfig::columns("e");
    let sql =
        format!("SELECT {columns} FROM entrance e WHERE touchpoint > $1 ORDER BY touchpoint LIMIT {BATCH}");
    let mut touchpoint_configs: Vec<TouchpointConfig> = tx.all(&sql, args![after]).await?;
    for config in &touchpoint_configs {
        touchpoint_configs::apply_rate_limits(tx, config).await?;
    }
    Ok(touchpoint_configs.pop().map(|last| last.touchpoint))
}

record! {
    pub struct StoredConnection { id: String, service: Service, settings: Json<Values> }
}

async fn limit_stored_connections(tx: &Tx, after: String) -> Result<Option<String>> {
    let sql = format!("SELECT id, service, settings FROM connection WHERE id > $1 ORDER BY id LIMIT {BATCH}");
    let mut connections: Vec<StoredConnection> = tx.all(&sql, args![after]).await?;
    for StoredConnection { id, service, settings } in &connections {
        limit_connection(tx, id, *service, settings).await?;
    }
    Ok(connections.pop().map(|last| last.id))
}

/// Counts a message against its customer's rate. If that is used up, it returns the time until the next turn instead.
pub async fn customer_wait_ms(store: &Store, rate: Rate, thread: &Thread) -> Result<Option<i64>> {
    let now_us = store.now() * 1_000;
    let has_turn = book_turn(now_us, &thread.id, rate)
        .only_if("pace.used_until_us <= $latest_us")
        .bind(values![latest_us = now_us + (rate.burst - 1) * rate.every_us]);
    if store.apply_if(has_turn).await? {
        return Ok(None);
    }
    let tx = store.begin().await?;
    match take_turn(&tx, &thread.id, rate).await? {
        0 => tx.commit().await.map(|()| None),
        wait_ms => Ok(Some(wait_ms)),
    }
}

/// Takes the next turn of a thread or bot, and returns the milliseconds until it. A rollback gives it back.
pub(crate) async fn take_turn(tx: &Tx, id: &str, rate: Rate) -> Result<i64> {
    let now_us = tx.now() * 1_000;
    let used_until_us: i64 = book_turn(now_us, id, rate).one(tx).await?.unwrap_or(now_us);
    let wait_us = used_until_us - rate.burst * rate.every_us - now_us;
    Ok(if wait_us > 0 { wait_us / 1_000 + 1 } else { 0 })
}

/// The statement that books the next turn, and returns the time until which the rate is then used.
fn book_turn(now_us: i64, id: &str, Rate { every_us, .. }: Rate) -> Write {
    Write::insert("pace", values![id, used_until_us = now_us + every_us])
        .on_conflict_update("id", &[])
        .set(
            "used_until_us = CASE WHEN pace.used_until_us + $every_us > $used_until_us
            THEN pace.used_until_us + $every_us ELSE $used_until_us END",
        )
        .bind(values![every_us])
        .returning("used_until_us")
}

/// Deletes the customers' rows that hold nothing up any more.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM pace WHERE used_until_us < $1", args![store.now() * 1_000]).await
}
