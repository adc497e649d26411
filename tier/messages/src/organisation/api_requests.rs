//! The idempotency keys of requests to the REST API. A row has fingerprints and the id of the result, but no part of
//! the request or of the response, so an erasure has nothing to find here.

use crate::{DAY_MS, Result, Store, Tx, Write};

/// A request that has no result after this time was lost in a crash, and may be run again.
pub const ABANDONED_AFTER_MS: i64 = 150_000;
const KEPT_MS: i64 = DAY_MS;
/// The expired rows that each claim deletes, so that they go faster than they come.
const DELETED_AT_ONCE: usize = 20;

/// A request with an idempotency key.
#[derive(Debug, Clone)]
pub struct Request {
    id: String,
    fingerprint: String,
}

impl Request {
    /// The request of an API key. `content` is all that distinguishes it from another request.
    #[must_use]
    pub fn new(store: &Store, api_key: &str, idempotency_key: &str, content: &str) -> Self {
        let id = store.fingerprint(&format!("api request {api_key} {idempotency_key}"));
        Self { fingerprint: store.fingerprint(&format!("{id} {content}")), id }
    }

    /// An id for the message that it writes, which is the same in each attempt.
    #[must_use]
    pub fn message_id(&self) -> String {
        self.fingerprint.clone()
    }
}

/// The answer to a claim of an idempotency key.
#[derive(Debug, PartialEq, Eq)]
pub enum Claim {
    /// The caller now runs the request, and then calls [`finish`] or [`release`].
    New,
    /// Another attempt is running.
    Running,
    /// The request was performed, and its result has this id.
    Done(String),
    /// The key belongs to a different request.
    Different,
}

/// Claims a request's idempotency key.
pub async fn claim(store: &Store, request: &Request) -> Result<Claim> {
    let Request { id, fingerprint } = request;
    let tx = store.begin().await?;
    let now = tx.now();
    let sql = "DELETE FROM api_request WHERE id = $1
        AND (claimed_at < $2 OR claimed_at < $3 AND result = '' AND fingerprint = $4)";
    tx.run(sql, args![id, now - KEPT_MS, now - ABANDONED_AFTER_MS, fingerprint]).await?;
    let insert = Write::insert("api_request", values![id, fingerprint, result = "", claimed_at = now]);
    if insert.on_conflict_ignore().returning("id").any(&tx).await? {
        delete_expired(&tx).await?;
        tx.commit().await?;
        return Ok(Claim::New);
    }
    let earlier: Option<(String, String)> =
        tx.one("SELECT fingerprint, result FROM api_request WHERE id = $1", args![id]).await?;
    tx.commit().await?;
    Ok(match earlier {
        Some((other, _)) if other != *fingerprint => Claim::Different,
        Some((_, result)) if !result.is_empty() => Claim::Done(result),
        _ => Claim::Running,
    })
}

async fn delete_expired(tx: &Tx) -> Result {
    let sql = format!(
        "DELETE FROM api_request WHERE id IN
        (SELECT id FROM api_request WHERE claimed_at < $1 ORDER BY claimed_at LIMIT {DELETED_AT_ONCE} {})",
        tx.dialect.locking("FOR UPDATE SKIP LOCKED")
    );
    tx.run(&sql, args![tx.now() - KEPT_MS]).await
}

/// Records the id of a request's result.
pub async fn finish(tx: &Tx, request: &Request, result: &str) -> Result {
    tx.run("UPDATE api_request SET result = $2 WHERE id = $1", args![request.id, result]).await
}

/// Frees the key of a request that has failed, unless it has stored a result before that.
pub async fn release(store: &Store, request: &Request) -> Result {
    store.write("DELETE FROM api_request WHERE id = $1 AND result = ''", args![request.id]).await
}
