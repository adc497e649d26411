//! Who created each API key and reporting key. A key outlives its creator, who has seen its secret.

use crate::{Db, Result};
use std::sync::Arc;

words! {
    /// The list that a key is in.
    #[derive(ts_rs::TS)]
    pub enum KeyKind {
        Api = "api",
        Reporting = "reporting",
    }
}

record! {
    /// The user who created a key.
    #[derive(ts_rs::TS)]
    pub struct KeyCreator {
        pub id: String,
        pub name: String,
        /// Whether the user is disabled or deleted.
        pub has_left: bool,
    }
}

record! {
    /// A key that is not revoked.
    #[derive(ts_rs::TS)]
    pub struct CreatedKey {
        pub kind: KeyKind,
        pub id: String,
        pub domain: String,
        #[serde(skip)]
        pub expires_at: Option<i64>,
    }
}

/// An account's keys whose creator is recorded, from the cache.
pub async fn of_account(db: &Db, account: &str) -> Result<Arc<Vec<(CreatedKey, KeyCreator)>>> {
    let sql = "SELECT 'api', k.id, k.domain, k.expires_at, u.id, u.name, u.disabled
            FROM api_key k JOIN staff u ON u.id = k.creator WHERE u.account = $1 AND k.revoked_at IS NULL
        UNION ALL SELECT 'reporting', k.id, k.domain, NULL, u.id, u.name, u.disabled
            FROM report_key k JOIN staff u ON u.id = k.creator WHERE u.account = $1 AND k.revoked_at IS NULL
        ORDER BY 2";
    db.cached().even_if_empty().all(sql, args![account]).await
}

/// An account's keys that still work although their creator has left, oldest first.
pub async fn left_behind(db: &Db, account: &str) -> Result<Vec<CreatedKey>> {
    let all = of_account(db, account).await?;
    let works = |key: &CreatedKey| key.expires_at.is_none_or(|at| at > db.now());
    Ok(all
        .iter()
        .filter(|(key, creator)| creator.has_left && works(key))
        .map(|(key, _)| key.clone())
        .collect())
}
