//! Reads a feed: first every record that exists, and then the changes since that began.

use super::listing::{self, Kind};
use crate::accounts::domains::Domain;
use crate::sql::Dialect;
use crate::{DAY_MS, Error, Result, Store, Write, new_id};
use serde::{Deserialize, Serialize};

/// A reader's place in a feed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Cursor {
    feed: String,
    /// The last change that the reader has, or does not need.
    position: i64,
    stage: Stage,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
enum Stage {
    /// Transactions with a lower id than this may have changed records before the feed began, and must end first.
    Waiting(i64),
    /// The reader has the records up to this one.
    Existing(Kind, String),
    Following,
}

/// Some records that have changed, or were deleted.
#[derive(Debug)]
#[allow(missing_docs)]
pub struct Page {
    pub records: Vec<(Kind, String)>,
    pub next: Cursor,
    /// Whether the reader should ask again at once.
    pub has_more: bool,
}

record! {
    pub struct Feed { id: String, read_at: i64, last_position: i64, expired_position: i64 }
}

/// The records after a cursor. Without one, the domain's feed begins unless it runs.
pub async fn read(store: &Store, domain: &Domain, cursor: Option<Cursor>, limit: usize) -> Result<Page> {
    let cursor = match cursor {
        Some(cursor) => cursor,
        None => begin(store, domain).await?,
    };
    let page = match cursor.stage.clone() {
        Stage::Waiting(writer) if has_earlier_writers(store, writer).await? => {
            Page { records: Vec::new(), next: cursor.clone(), has_more: true }
        }
        Stage::Waiting(_) => existing(store, domain, cursor.clone(), (Kind::Company, ""), limit).await?,
        Stage::Existing(kind, id) => existing(store, domain, cursor.clone(), (kind, &id), limit).await?,
        Stage::Following => changes(store, &domain.id, cursor.clone(), limit).await?,
    };
    // This comes last, because changes may expire while they are read.
    let feed = find(store, &domain.id).await?;
    let is_valid = |feed: &Feed| feed.id == cursor.feed && feed.expired_position <= cursor.position;
    let feed = feed.filter(is_valid).ok_or_else(expired)?;
    if feed.read_at < store.now() - DAY_MS {
        mark_read(store, domain).await?;
    }
    Ok(page)
}

fn expired() -> Error {
    Error::Refused {
        reason: "CURSOR_EXPIRED",
        about: String::new(),
        message: "changes after this cursor are no longer known: start again without a cursor, and with an empty copy",
    }
}

async fn find(store: &Store, domain: &str) -> Result<Option<Feed>> {
    let sql = "SELECT id, read_at, last_position, expired_position FROM change_feed WHERE domain = $1";
    store.one(sql, args![domain]).await
}

async fn mark_read(store: &Store, domain: &Domain) -> Result {
    let now = store.now();
    let row = values![
        domain = domain.id,
        account = domain.account,
        id = new_id(),
        read_at = now,
        closed_until = now
    ];
    store.apply(Write::insert("change_feed", row).on_conflict_update("domain", &["read_at"])).await
}

async fn begin(store: &Store, domain: &Domain) -> Result<Cursor> {
    mark_read(store, domain).await?;
    let feed = find(store, &domain.id).await?.ok_or_else(expired)?;
    let writer = match store.dialect {
        Dialect::Postgres => store.one("SELECT txid_current()", args![]).await?.unwrap_or_default(),
        Dialect::Sqlite => 0,
    };
    Ok(Cursor { feed: feed.id, position: feed.last_position, stage: Stage::Waiting(writer) })
}

/// It waits for them a moment, so that a reader who asks again at once does little harm.
async fn has_earlier_writers(store: &Store, writer: i64) -> Result<bool> {
    const LOOKS_MAX: usize = 20;
    let sql = "SELECT 1 WHERE txid_snapshot_xmin(txid_current_snapshot()) < $1";
    for _ in 0..LOOKS_MAX {
        if store.dialect == Dialect::Sqlite || !store.any(sql, args![writer]).await? {
            return Ok(false);
        }
        tokio::time::sleep(std::time::Duration::from_millis(50)).await;
    }
    Ok(true)
}

async fn existing(
    store: &Store,
    domain: &Domain,
    cursor: Cursor,
    (kind, after): (Kind, &str),
    limit: usize,
) -> Result<Page> {
    let (table, column, scope, next_kind) = match kind {
        Kind::Company => ("company", "account", &domain.account, Some(Kind::Contact)),
        Kind::Contact => ("contact", "account", &domain.account, Some(Kind::Case)),
        Kind::Case => ("support_case", "domain", &domain.id, Some(Kind::Conversation)),
        Kind::Conversation => ("conversation", "domain", &domain.id, None),
    };
    // The expression keeps other indexes out of the plan: with one of them, each page would sort all of the rows.
    let sql =
        format!("SELECT id FROM {table} WHERE {column} || '' = $1 AND id > $2 ORDER BY id LIMIT {limit}");
    let ids: Vec<String> = store.all(&sql, args![scope, after]).await?;
    let stage = match ids.last().filter(|_| ids.len() == limit) {
        Some(last) => Stage::Existing(kind, last.clone()),
        None => next_kind.map_or(Stage::Following, |next| Stage::Existing(next, String::new())),
    };
    let records = ids.into_iter().map(|id| (kind, id)).collect();
    Ok(Page { records, next: Cursor { stage, ..cursor }, has_more: true })
}

async fn changes(store: &Store, domain: &str, cursor: Cursor, limit: usize) -> Result<Page> {
    let sql = format!(
        "SELECT position, kind, id FROM listed_change WHERE domain = $1 AND position > $2 ORDER BY position LIMIT {limit}"
    );
    let read = || store.all::<(i64, (Kind, String))>(&sql, args![domain, cursor.position]);
    let mut changes = read().await?;
    let mut has_pending = false;
    if changes.len() < limit {
        has_pending = listing::list_pending(store, domain).await?;
        changes = read().await?;
    }
    let has_more = has_pending || changes.len() == limit;
    let position = changes.last().map_or(cursor.position, |(position, _)| *position);
    let records = changes.into_iter().map(|(_, record)| record).collect();
    Ok(Page { records, next: Cursor { position, ..cursor }, has_more })
}
