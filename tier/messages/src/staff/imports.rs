//! The trace of an import in the store: one entry of the audit log, however many parts its file has.

use crate::accounts::audit::Actor;
use crate::{DAY_MS, Db, Result};

/// An entry covers the parts of this time.
const COVERED_MS: i64 = DAY_MS / 24;

/// Whether `entry` is a recent audit entry of the same import.
pub async fn is_under_way(db: &Db, actor: &Actor, action: &str, subject: &str, entry: &str) -> Result<bool> {
    let sql = "SELECT id FROM audit
        WHERE id = $1 AND account = $2 AND actor = $3 AND action = $4 AND subject = $5 AND made_at > $6";
    db.any(sql, args![entry, actor.account, actor.email, action, subject, db.now() - COVERED_MS]).await
}
