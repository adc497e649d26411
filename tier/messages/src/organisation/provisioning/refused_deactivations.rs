//! The requests to deactivate a user that were refused in whole or in part, until each is put right.

use crate::base::limits::PAGE;
use crate::staff::users::User;
use crate::{DAY_MS, Db, Result, Tx, Write};

/// A provider may repeat a request without end, so a user's refusal is recorded once in this time.
const RECORDED_EVERY_MS: i64 = DAY_MS / 24;

/// A refusal is out of date once the user has been disabled or enabled.
const OPEN: &str = "refused_deactivation r JOIN staff u ON u.id = r.staff
    WHERE r.is_shut_out = u.disabled AND r.refused_at >= u.disabled_at AND u.is_deleted = 0";

record! {
    /// A user's last refusal.
    #[derive(ts_rs::TS)]
    pub struct RefusedDeactivation {
        /// The user's.
        pub id: String,
        pub name: String,
        pub email: String,
        /// Whether the user is disabled all the same, and only another part of the request was refused.
        pub is_shut_out: bool,
        /// As in the audit log.
        pub reason: String,
        /// What was wrong, in the words of SCIM's error.
        pub detail: String,
        pub refused_at: i64,
    }
}

/// Records a refusal for a locked user. Returns false, and stores nothing, if the user has a recent one that is open.
pub async fn record(tx: &Tx, user: &User, reason: &str, detail: &str) -> Result<bool> {
    let sql = format!("SELECT r.staff FROM {OPEN} AND r.staff = $1 AND r.refused_at > $2");
    if tx.any(&sql, args![user.id, tx.now() - RECORDED_EVERY_MS]).await? {
        return Ok(false);
    }
    let row = values![
        staff = user.id,
        account = user.account,
        is_shut_out = user.disabled,
        reason,
        detail,
        refused_at = tx.now()
    ];
    let changed = ["is_shut_out", "reason", "detail", "refused_at"];
    Write::insert("refused_deactivation", row).on_conflict_update("staff", &changed).run(tx).await?;
    Ok(true)
}

/// Removes a user's refusal.
pub async fn clear(tx: &Tx, account: &str, user: &str) -> Result {
    Write::delete("refused_deactivation", values![staff = user, account]).run(tx).await
}

/// The first page of an account's open refusals. Those of users who still have access come first.
pub async fn list(db: &Db, account: &str) -> Result<Vec<RefusedDeactivation>> {
    let sql = format!(
        "SELECT u.id, u.name, u.email, r.is_shut_out, r.reason, r.detail, r.refused_at FROM {OPEN}
        AND r.account = $1 ORDER BY r.is_shut_out, r.refused_at DESC, u.id LIMIT {PAGE}"
    );
    db.all(&sql, args![account]).await
}

/// The ids of the accounts that have an open refusal.
pub async fn accounts(db: &Db) -> Result<Vec<String>> {
    db.all(&format!("SELECT DISTINCT r.account FROM {OPEN}"), args![]).await
}
