//! Reads what is published. To a reader who may not see an article, it does not exist.

use super::article::read_audience;
use super::text::{base_language, language_code};
use knowledge::search::{Audience, Document, Reader};
use messages::sql::{FromRow, Row, Statement, Value};
use messages::{Db, Error, Result};
use serde::Serialize;

/// How many keys to give [`published_documents`] at a time.
pub const DOCUMENTS_PER_PAGE: usize = 200;
const KEY_COLUMNS: &str = "a.id, t.language, v.version, a.is_public";
const TITLE_COLUMNS: &str = "a.id, a.slug, a.category, a.is_public, t.language, v.published_at, v.title";

/// Continues a query with the articles `a`, translations `t` and published versions `v` that a reader may see.
/// Further conditions may follow with `AND`.
fn push_source(select: &mut Statement, domain: &str, reader: Reader) {
    let source = "FROM article a
        JOIN article_translation t ON t.domain = a.domain AND t.article = a.id
        JOIN article_version v
            ON v.domain = t.domain AND v.article = t.article AND v.language = t.language AND v.version = t.published_version
        WHERE a.domain = ? AND v.version <> t.oversized_version";
    select.push(source, args![domain]);
    if !reader.may_read(Audience::Staff) {
        select.push("AND a.is_public = 1", args![]);
    }
}

pub(super) fn select_published(columns: &str, domain: &str, reader: Reader) -> Statement {
    let mut select = Statement::new(format!("SELECT {columns}"), args![]);
    push_source(&mut select, domain, reader);
    select
}

/// Orders an article's translations: the wanted language, then the same of any region, and then the original.
fn push_preference(select: &mut Statement, wanted: &str) {
    let wanted = language_code(wanted).unwrap_or_default();
    let order = "ORDER BY t.language = ? DESC, (t.language || '-') LIKE ? DESC,
        t.language = a.original_language DESC, t.language";
    select.push(order, args![wanted, format!("{}-%", base_language(&wanted))]);
}

/// Identifies a published text. The same id, language and version always have the same text.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the migrations describe the columns")]
pub struct PublishedKey {
    pub id: i64,
    pub language: String,
    pub version: i64,
    pub audience: Audience,
}

impl FromRow for PublishedKey {
    fn from_row(row: &mut Row) -> Result<Self> {
        let (id, (language, version)) = FromRow::from_row(row)?;
        Ok(Self { id, language, version, audience: read_audience(row)? })
    }
}

/// Everything that is published for any audience, by id and language.
pub async fn published_keys(db: &Db, domain: &str) -> Result<Vec<PublishedKey>> {
    let mut select = select_published(KEY_COLUMNS, domain, Reader::Staff);
    select.push("ORDER BY a.id, t.language", args![]);
    db.all(&select.sql, select.parameters).await
}

/// The texts for an index, each with its current version and audience. Those withdrawn meanwhile are left out.
pub async fn published_documents(
    db: &Db,
    domain: &str,
    keys: &[PublishedKey],
) -> Result<Vec<(PublishedKey, Document)>> {
    if keys.is_empty() {
        return Ok(Vec::new());
    }
    let ids = Value::array(keys.iter().map(|key| key.id));
    let pairs = Value::array(keys.iter().map(|key| format!("{} {}", key.id, key.language)));
    let is_listed = db.dialect.is_in("?");
    let mut select = select_published(&format!("{KEY_COLUMNS}, v.title, v.body"), domain, Reader::Staff);
    select.push(
        &format!("AND a.id {is_listed} AND (t.article || ' ' || t.language) {is_listed}"),
        vec![ids, pairs],
    );
    select.push("ORDER BY a.id, t.language", args![]);

    let rows: Vec<(PublishedKey, (String, String))> = db.all(&select.sql, select.parameters).await?;
    let documents = rows.into_iter().map(|(key, (title, body))| {
        let document =
            Document { id: key.id, language: key.language.clone(), title, body, audience: key.audience };
        (key, document)
    });
    Ok(documents.collect())
}

/// A published article in one language, without its body.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[allow(missing_docs, reason = "the migrations describe the columns")]
pub struct PublishedTitle {
    pub id: i64,
    pub slug: String,
    pub category: Option<i64>,
    pub audience: Audience,
    pub language: String,
    pub published_at: i64,
    pub title: String,
}

impl FromRow for PublishedTitle {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok(Self {
            id: FromRow::from_row(row)?,
            slug: FromRow::from_row(row)?,
            category: FromRow::from_row(row)?,
            audience: read_audience(row)?,
            language: FromRow::from_row(row)?,
            published_at: FromRow::from_row(row)?,
            title: FromRow::from_row(row)?,
        })
    }
}

/// Which titles to list. The default lists all.
#[derive(Debug, Clone, Default)]
pub struct TitleFilter {
    /// Only this category. Zero stands for the articles without one.
    pub category: Option<i64>,
    /// Only the articles with these ids.
    pub ids: Option<Vec<i64>>,
    /// Only the articles with these slugs.
    pub slugs: Option<Vec<String>>,
    /// Lists each article once, in the language that is nearest to this. Without it, every translation is listed.
    pub language: Option<String>,
    /// How many titles to skip.
    pub offset: i64,
    /// The most titles to list.
    pub limit: Option<i64>,
}

/// Published titles, in alphabetical order.
pub async fn published_titles(
    db: &Db,
    domain: &str,
    reader: Reader,
    filter: &TitleFilter,
) -> Result<Vec<PublishedTitle>> {
    if filter.ids.as_ref().is_some_and(Vec::is_empty) || filter.slugs.as_ref().is_some_and(Vec::is_empty) {
        return Ok(Vec::new());
    }
    let mut select = Statement::new(format!("SELECT * FROM (SELECT {TITLE_COLUMNS},"), args![]);
    select.push("ROW_NUMBER() OVER (PARTITION BY a.id", args![]);
    push_preference(&mut select, filter.language.as_deref().unwrap_or_default());
    select.push(") AS preference", args![]);
    push_source(&mut select, domain, reader);
    if let Some(category) = filter.category {
        select.push("AND COALESCE(a.category, 0) = ?", args![category]);
    }
    if let Some(ids) = &filter.ids {
        select.push(&format!("AND a.id {}", db.dialect.is_in("?")), vec![Value::array(ids)]);
    }
    if let Some(slugs) = &filter.slugs {
        select.push(&format!("AND a.slug {}", db.dialect.is_in("?")), vec![Value::array(slugs)]);
    }
    select.push(") titles", args![]);
    if filter.language.is_some() {
        select.push("WHERE preference = 1", args![]);
    }
    let page = args![filter.limit.unwrap_or(i32::MAX.into()), filter.offset.max(0)];
    select.push("ORDER BY LOWER(title), id, language LIMIT ? OFFSET ?", page);
    db.all(&select.sql, select.parameters).await
}

/// How many articles a reader finds, in all categories or in one.
pub async fn published_count(db: &Db, domain: &str, reader: Reader, category: Option<i64>) -> Result<i64> {
    let mut select = select_published("COUNT(DISTINCT a.id)", domain, reader);
    if let Some(category) = category {
        select.push("AND COALESCE(a.category, 0) = ?", args![category]);
    }
    Ok(db.one(&select.sql, select.parameters).await?.unwrap_or_default())
}

/// A published article in one language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[allow(missing_docs, reason = "the migrations describe the columns")]
pub struct PublishedArticle {
    pub id: i64,
    pub slug: String,
    pub category: Option<i64>,
    pub audience: Audience,
    pub language: String,
    /// All languages in which it is published.
    pub languages: Vec<String>,
    pub version: i64,
    pub published_at: i64,
    pub title: String,
    pub body: String,
}

/// A published article, in the language that is nearest to the wanted one.
pub async fn published_article(
    db: &Db,
    domain: &str,
    reader: Reader,
    id: i64,
    language: &str,
) -> Result<PublishedArticle> {
    let mut select = select_published(&format!("{TITLE_COLUMNS}, v.version, v.body"), domain, reader);
    select.push("AND a.id = ?", args![id]);
    push_preference(&mut select, language);
    select.push("LIMIT 1", args![]);
    let found = db.one(&select.sql, select.parameters).await?;
    let (heading, (version, body)) = found.ok_or(Error::Unknown("article"))?;
    let PublishedTitle { id, slug, category, audience, language, published_at, title } = heading;

    let mut select = select_published("t.language", domain, reader);
    select.push("AND a.id = ? ORDER BY t.language", args![id]);
    let languages = db.all(&select.sql, select.parameters).await?;
    Ok(PublishedArticle {
        id,
        slug,
        category,
        audience,
        language,
        languages,
        version,
        published_at,
        title,
        body,
    })
}
