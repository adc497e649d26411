//! An account's choice to search in messages. A change reaches its older conversations page by page.

use crate::accounts::domains;
use crate::base::signals::Topic;
use crate::{ConversationId, Db, Error, Result, Store, Tx};

/// Sorts after every id.
const ABOVE_ALL: &str = "z";
const CONVERSATIONS_PER_STEP: usize = 500;

record! {
    /// The state of an account's search in messages.
    #[derive(ts_rs::TS)]
    #[ts(rename = "SearchSetting")]
    pub struct Setting {
        pub is_enabled: bool,
        /// Whether older messages are still being indexed, or removed from the index.
        pub pending: bool,
    }
}

/// An account's setting.
pub async fn setting(db: &Db, account: &str) -> Result<Setting> {
    let sql = "SELECT searches_messages, CAST(CASE WHEN reindex_below = '' THEN 0 ELSE 1 END AS BIGINT)
        FROM account WHERE id = $1";
    db.one(sql, args![account]).await?.ok_or(Error::Unknown("account"))
}

/// Enables or disables the search in an account's messages.
pub async fn enable(tx: &mut Tx, account: &str, is_enabled: bool) -> Result {
    for domain in domains::list(tx, account).await? {
        tx.wake(Topic::Directory(&domain.id));
    }
    let sql = "UPDATE account SET searches_messages = $2, reindex_below = $3 WHERE id = $1 AND searches_messages <> $2";
    tx.run(sql, args![account, is_enabled, ABOVE_ALL]).await
}

/// Lets the next conversations of an account with a changed setting be indexed again. True if there was such an
/// account.
pub async fn carry_out_change(store: &Store) -> Result<bool> {
    let sql =
        "SELECT id, reindex_below FROM account WHERE reindex_below <> '' ORDER BY reindex_below DESC LIMIT 1";
    let Some((account, below)) = store.one::<(String, String)>(sql, args![]).await? else { return Ok(false) };
    let sql =
        format!("SELECT id FROM conversation WHERE id < $1 ORDER BY id DESC LIMIT {CONVERSATIONS_PER_STEP}");
    let lowest = store.all::<ConversationId>(&sql, args![below]).await?.pop().unwrap_or_default();
    let tx = store.begin().await?;
    let sql = "UPDATE account SET reindex_below = $3 WHERE id = $1 AND reindex_below = $2 RETURNING id";
    if !tx.all_uncached::<String>(sql, args![account, below, lowest]).await?.is_empty() {
        let sql = "UPDATE conversation SET is_indexed = 0, indexed_number = 0
            WHERE id >= $2 AND id < $3 AND domain IN (SELECT id FROM domain WHERE account = $1)";
        tx.run_uncached(sql, args![account, lowest, below]).await?;
    }
    tx.commit().await.map(|()| true)
}
