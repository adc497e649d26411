//! What all languages of an article share.

use knowledge::search::Audience;
use messages::customers::custom_fields::read_date;
use messages::sql::{FromRow, NamedValues, Row};
use messages::{Db, Error, Result};
use serde::{Deserialize, Serialize};

/// The columns of an [`Article`], in the table `a`.
pub(super) const COLUMNS: &str =
    "a.id, a.slug, a.category, a.is_public, a.review_date, a.original_language, a.updated_at";

/// The settings of an article. A change takes effect at once, without publishing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct ArticleSettings {
    /// The id of its category.
    pub category: Option<i64>,
    /// Who may read it once it is published.
    pub audience: Audience,
    /// The date of its next review, such as `2027-03-31`; empty for never.
    pub review_date: String,
}

impl Default for ArticleSettings {
    fn default() -> Self {
        Self { category: None, audience: Audience::Staff, review_date: String::new() }
    }
}

impl ArticleSettings {
    pub(super) async fn checked(self, db: &Db, domain: &str) -> Result<Self> {
        let sql = "SELECT id FROM article_category WHERE domain = $1 AND id = $2";
        if self.category.is_some() && !db.any(sql, args![domain, self.category]).await? {
            return Err(Error::Unknown("category"));
        }
        if self.review_date.trim().is_empty() {
            return Ok(Self { review_date: String::new(), ..self });
        }
        let date = read_date(&self.review_date).ok_or_else(|| {
            Error::invalid(wording!("article_review_date", "write the review date like 2027-03-31"))
        })?;
        Ok(Self { review_date: date.to_string(), ..self })
    }

    pub(super) fn values(&self) -> NamedValues {
        let is_public = self.audience == Audience::Public;
        values![category = self.category, is_public, review_date = self.review_date]
    }
}

/// An article, without its texts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "KnowledgeArticle")]
pub struct Article {
    /// Unique within its domain.
    pub id: i64,
    /// Names it in files and in links between articles. It is unique within the domain, and never changes.
    pub slug: String,
    /// Its category, audience and review date.
    pub settings: ArticleSettings,
    /// The language from which the others are translated.
    pub original_language: String,
    /// When any of its texts last changed.
    pub updated_at: i64,
}

impl FromRow for Article {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok(Self {
            id: FromRow::from_row(row)?,
            slug: FromRow::from_row(row)?,
            settings: ArticleSettings {
                category: FromRow::from_row(row)?,
                audience: read_audience(row)?,
                review_date: FromRow::from_row(row)?,
            },
            original_language: FromRow::from_row(row)?,
            updated_at: FromRow::from_row(row)?,
        })
    }
}

/// Takes the column `is_public`.
pub(super) fn read_audience(row: &mut Row) -> Result<Audience> {
    Ok(if bool::from_row(row)? { Audience::Public } else { Audience::Staff })
}

/// An article, published or not.
pub async fn get(db: &Db, domain: &str, id: i64) -> Result<Article> {
    let sql = format!("SELECT {COLUMNS} FROM article a WHERE a.domain = $1 AND a.id = $2");
    db.one(&sql, args![domain, id]).await?.ok_or(Error::Unknown("article"))
}

/// A page of all articles, in the order of their ids.
pub async fn articles_after(db: &Db, domain: &str, after_id: i64, limit: i64) -> Result<Vec<Article>> {
    let sql =
        format!("SELECT {COLUMNS} FROM article a WHERE a.domain = $1 AND a.id > $2 ORDER BY a.id LIMIT $3");
    db.all(&sql, args![domain, after_id, limit]).await
}

/// The id of the article with a slug, regardless of its state and audience.
pub async fn id_of_slug(db: &Db, domain: &str, slug: &str) -> Result<Option<i64>> {
    db.one("SELECT id FROM article WHERE domain = $1 AND slug = $2", args![domain, slug]).await
}
