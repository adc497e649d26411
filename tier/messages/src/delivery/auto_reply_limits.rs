//! The counts of automatic replies by address. Another program may answer each of ours with a new message, so they are
//! counted over all conversations.

use crate::customers::opt_outs;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Result, Tx, Write, new_id};

/// The replies of one kind that an address may get.
pub(crate) struct Limit {
    /// The prefix of the keys of this kind.
    pub(crate) of: &'static str,
    pub(crate) hour_max: i64,
    pub(crate) day_max: i64,
}

/// Counts a reply, unless its recipient has reached the limit.
pub(crate) async fn admit(tx: &Tx, config: &TouchpointConfig, address: &str, limit: &Limit) -> Result<bool> {
    let key = opt_outs::key(tx, config, &format!("{}{}", limit.of, address.to_lowercase()));
    tx.lock_by_commit(&key).await?;
    // A planned transaction assumes that the address has had no reply.
    if !tx.is_absent("auto_reply", values![address = key]).await? {
        let sql = "SELECT COUNT(*) FILTER (WHERE sent_at > $2), COUNT(*) FROM auto_reply WHERE address = $1 AND sent_at > $3";
        let counts = tx.one::<(i64, i64)>(sql, args![key, tx.now() - DAY_MS / 24, tx.now() - DAY_MS]).await?;
        if counts.is_some_and(|(in_hour, in_day)| in_hour >= limit.hour_max || in_day >= limit.day_max) {
            return Ok(false);
        }
    }
    let row = values![address = key, sent_at = tx.now(), id = new_id()];
    Write::insert("auto_reply", row).run(tx).await.map(|()| true)
}
