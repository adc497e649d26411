//! What becomes of reviews when their conversations are erased, and when the reports' data expires.

use crate::sql::Value;
use crate::{ConversationId, Result, Store, Tx};

/// The most rows that one transaction deletes from a table.
const EXPIRED_MAX: usize = 1_000;

/// For conversations that are being erased. Their submitted reviews keep their answers and scores. The others cannot be
/// finished, so they go, and calibrations close. All texts go with the conversation's other rows.
pub(crate) async fn release(tx: &Tx, conversations: &[ConversationId]) -> Result {
    if conversations.is_empty() {
        return Ok(());
    }
    let (ids, is_listed) = (Value::array(conversations), tx.dialect.is_in("$1"));
    let sql = format!("DELETE FROM review WHERE conversation {is_listed} AND state = 'to_do'");
    tx.run_uncached(&sql, args![ids]).await?;
    let sql =
        format!("UPDATE calibration SET closed_at = $2 WHERE conversation {is_listed} AND closed_at IS NULL");
    tx.run_uncached(&sql, args![ids, tx.now()]).await
}

/// Deletes some of a domain's reviews and calibrations from before a time, unless their conversations are still stored.
/// True if there may be more.
pub async fn expire(store: &Store, domain: &str, before: i64) -> Result<bool> {
    let mut has_more = false;
    for (table, time) in [("review", "ended_at"), ("calibration", "created_at")] {
        let sql = format!(
            "DELETE FROM {table} WHERE id IN (SELECT id FROM {table} expired WHERE domain = $1 AND {time} < $2
                AND NOT EXISTS (SELECT 1 FROM conversation c WHERE c.id = expired.conversation) LIMIT {EXPIRED_MAX})
            RETURNING id"
        );
        let tx = store.begin().await?;
        let deleted: Vec<String> = tx.all_uncached(&sql, args![domain, before]).await?;
        tx.commit().await?;
        has_more |= deleted.len() == EXPIRED_MAX;
    }
    Ok(has_more)
}
