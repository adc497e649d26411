//! An article in one language, as writers see it.

use super::language_code;
use messages::{Db, Error, Result};

words! {
    /// How far the latest text has come. An earlier version may be published in any state.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ArticleState")]
    pub enum ReviewState {
        Draft = "draft",
        InReview = "in_review",
        ChangesRequested = "changes_requested",
        /// The latest text is the published one.
        Published = "published",
    }
}

record! {
    /// An article in one language, with its latest text. The original language has one too.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ArticleTranslation")]
    pub struct Translation {
        pub language: String,
        pub state: ReviewState,
        pub edit_number: i64,
        pub published_version: Option<i64>,
        pub original_version: i64,
        pub edited_by: String,
        pub edited_at: i64,
        pub reviewed_by: String,
        pub review_comment: String,
        pub title: String,
        pub body: String,
    }
}

/// Refuses to act on another text than the one that the user has seen.
pub(super) fn check_edit_number(current: i64, expected: Option<i64>) -> Result {
    if expected.is_none_or(|expected| expected == current) {
        return Ok(());
    }
    Err(Error::conflict(wording!(
        "article_changed",
        "a colleague has changed this article since you opened it: reload it, and read their changes"
    )))
}

fn select() -> String {
    format!(
        "SELECT {} FROM article_translation t WHERE domain = $1 AND article = $2",
        Translation::columns("t")
    )
}

pub(super) async fn find(db: &Db, domain: &str, id: i64, language: &str) -> Result<Option<Translation>> {
    db.one(&format!("{} AND language = $3", select()), args![domain, id, language_code(language)?]).await
}

/// An article in one language.
pub async fn translation(db: &Db, domain: &str, id: i64, language: &str) -> Result<Translation> {
    find(db, domain, id, language).await?.ok_or(Error::Unknown("article"))
}

/// An article in all its languages, in the order of their codes.
pub async fn translations(db: &Db, domain: &str, id: i64) -> Result<Vec<Translation>> {
    db.all(&format!("{} ORDER BY language", select()), args![domain, id]).await
}
