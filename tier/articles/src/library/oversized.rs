//! Published texts that are too large to show, from before their limit. Readers do not get them, and writers see a list.

use super::counters;
use super::published::PublishedKey;
use messages::{Db, Result, Store, Write};

const LISTED_MAX: i64 = 20;

record! {
    /// Such a text.
    #[derive(ts_rs::TS)]
    pub struct OversizedArticle { pub id: i64, pub language: String, pub title: String }
}

/// Hides these versions from readers, until a new one is published.
pub async fn hide(store: &Store, domain: &str, keys: &[PublishedKey]) -> Result {
    let tx = store.begin().await?;
    counters::lock(&tx, domain).await?;
    for PublishedKey { id, language, version, .. } in keys {
        let key = values![domain, article = id, language];
        Write::update("article_translation", key, values![oversized_version = version]).run(&tx).await?;
    }
    counters::raise_revision(&tx, domain).await?;
    tx.commit().await
}

/// The first few of a domain.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<OversizedArticle>> {
    let sql = "SELECT article, language, title FROM article_translation
        WHERE domain = $1 AND oversized_version = published_version ORDER BY article, language LIMIT $2";
    db.all(sql, args![domain, LISTED_MAX]).await
}
