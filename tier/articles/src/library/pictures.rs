//! The pictures of articles. A body shows one with `![description](picture:ID)`.
//!
//! A picture belongs to one article, so copying its id into a public article reveals nothing.

use super::published::select_published;
use super::{article, counters};
use knowledge::formats::{Reference, references};
use knowledge::search::Reader;
use messages::content::pictures::check_file;
use messages::{DAY_MS, Db, Error, Result, Tx, Write, encryption};
use store::validation;

pub use messages::content::pictures::Picture;

/// The size limit of a picture.
pub const BYTES_MAX: usize = 2 << 20;
const PER_ARTICLE_MAX: usize = 200;
const ACCOUNT_MIB_MAX: i64 = 2_048;
const ID_LENGTH: usize = 20;
/// For this long after its upload, a picture may be in a text that is not saved yet.
const UNSAVED_MS_MAX: i64 = 7 * DAY_MS;
const BY_ID: &str = "FROM article_picture WHERE domain = $1 AND article = $2 AND id = $3";

/// The id of a file. It depends only on the content, so importing an article again gives the same body.
#[must_use]
pub fn id_of(content: &[u8]) -> String {
    encryption::hash(content).chars().filter(char::is_ascii_alphanumeric).take(ID_LENGTH).collect()
}

/// The ids of an article's pictures.
pub async fn ids(db: &Db, domain: &str, article: i64) -> Result<Vec<String>> {
    let sql = "SELECT id FROM article_picture WHERE domain = $1 AND article = $2 ORDER BY id";
    db.all(sql, args![domain, article]).await
}

/// Stores a picture for an article, and returns its id. It also deletes the article's old, unused pictures.
pub async fn add(tx: &Tx, domain: &str, article: i64, content: &[u8]) -> Result<String> {
    let media_type = check_file(content, BYTES_MAX)?;
    let id = id_of(content);
    let size_bytes = content.len() as i64;

    counters::lock(tx, domain).await?;
    article::get(tx, domain, article).await?;
    delete_unused(tx, domain, article).await?;
    let existing = ids(tx, domain, article).await?;
    if !existing.contains(&id) {
        validation::count("pictures", existing.len() + 1, PER_ARTICLE_MAX)?;
        check_room(tx, domain, size_bytes).await?;
    }
    let row = values![domain, article, id, media_type, size_bytes, uploaded_at = tx.now()];
    Write::insert("article_picture", row.with_blob("content", content.to_vec()))
        .on_conflict_update("domain, article, id", &["uploaded_at"])
        .run(tx)
        .await?;
    Ok(id)
}

/// The size in bytes of a picture that the reader may see.
pub async fn size(db: &Db, domain: &str, reader: Reader, article: i64, id: &str) -> Result<i64> {
    check_is_shown(db, domain, reader, article, id).await?;
    size_for_writer(db, domain, article, id).await
}

/// A picture, if a published text of its article shows it to the reader.
pub async fn published(db: &Db, domain: &str, reader: Reader, article: i64, id: &str) -> Result<Picture> {
    check_is_shown(db, domain, reader, article, id).await?;
    for_writer(db, domain, article, id).await
}

/// The size in bytes of any picture.
pub async fn size_for_writer(db: &Db, domain: &str, article: i64, id: &str) -> Result<i64> {
    db.one(&format!("SELECT size_bytes {BY_ID}"), args![domain, article, id])
        .await?
        .ok_or(Error::Unknown("file"))
}

/// Any picture, also that of a draft.
pub async fn for_writer(db: &Db, domain: &str, article: i64, id: &str) -> Result<Picture> {
    let sql = format!("SELECT media_type, content {BY_ID}");
    db.one(&sql, args![domain, article, id]).await?.ok_or(Error::Unknown("file"))
}

/// The bodies are parsed, because an id within a comment or a piece of code shows no picture.
async fn check_is_shown(db: &Db, domain: &str, reader: Reader, article: i64, id: &str) -> Result {
    if id.len() != ID_LENGTH || !id.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(Error::Unknown("file"));
    }
    let mut select = select_published("v.body", domain, reader);
    select.push("AND a.id = ? AND v.body LIKE ?", args![article, format!("%{id}%")]);
    let bodies: Vec<String> = db.all(&select.sql, select.parameters).await?;
    let picture = Reference::Picture(id.to_owned());
    let is_shown = bodies.iter().any(|body| references(body).contains(&picture));
    if is_shown { Ok(()) } else { Err(Error::Unknown("file")) }
}

async fn delete_unused(tx: &Tx, domain: &str, article: i64) -> Result {
    let uses_it = "domain = $1 AND article = $2 AND body LIKE '%' || article_picture.id || '%'";
    let sql = format!(
        "DELETE FROM article_picture WHERE domain = $1 AND article = $2 AND uploaded_at < $3
        AND NOT EXISTS (SELECT 1 FROM article_translation WHERE {uses_it})
        AND NOT EXISTS (SELECT 1 FROM article_version WHERE {uses_it})"
    );
    tx.run(&sql, args![domain, article, tx.now() - UNSAVED_MS_MAX]).await
}

async fn check_room(db: &Db, domain: &str, more_bytes: i64) -> Result {
    let sql =
        "SELECT CAST(SUM(p.size_bytes) AS BIGINT) FROM article_picture p JOIN domain d ON d.id = p.domain
        WHERE d.account = (SELECT account FROM domain WHERE id = $1)";
    let used_bytes: i64 = db.one(sql, args![domain]).await?.unwrap_or_default();
    let max = ACCOUNT_MIB_MAX;
    if used_bytes + more_bytes > max << 20 {
        return Err(Error::invalid(wording!(
            "article_pictures_full",
            "the articles of an account can have {max} MiB of pictures: delete articles that you no longer need",
            max
        )));
    }
    Ok(())
}

/// All pictures of a workspace's articles: the article's slug, the picture's id, and its size in bytes.
pub async fn sizes(db: &Db, domain: &str) -> Result<Vec<(String, (String, i64))>> {
    let sql = "SELECT a.slug, p.id, p.size_bytes FROM article_picture p
        JOIN article a ON a.domain = p.domain AND a.id = p.article WHERE p.domain = $1";
    db.all(sql, args![domain]).await
}
