//! Checks and tidies what writers enter: texts, language codes and slugs.

use knowledge::formats::{self, TABLE_CELLS_MAX};
use messages::base::folding::fold;
use messages::{Db, Error, Result};
use store::validation;

/// The most characters of a body.
pub const BODY_MAX: usize = 100_000;
/// The most languages of an article or a category.
pub(super) const LANGUAGES_MAX: usize = 50;
const LANGUAGE_CODE_MAX: usize = 20;
/// A slug that is made from a title is cut to this many characters.
const SLUG_LENGTH: usize = 80;

/// The text of an article in one language.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct ArticleText {
    /// A code such as `es` or `pt-br`.
    pub language: String,
    /// In plain text.
    pub title: String,
    /// In Markdown.
    pub body: String,
}

impl ArticleText {
    /// The text as it is stored, so that line endings and surrounding blank lines never count as a change.
    pub fn cleaned(self) -> Result<Self> {
        let body = self.body.replace("\r\n", "\n").replace('\r', "\n").replace(['\0', '\u{feff}'], "");
        let body = body.trim_start_matches('\n').trim_end().to_owned();
        check_size(&body)?;
        let title = validation::required("title", &self.title)?;
        Ok(Self { language: language_code(&self.language)?, title, body })
    }
}

/// Refuses a body that is too long, or that would make too large a page.
pub fn check_size(body: &str) -> Result {
    validation::length("article", body, BODY_MAX)?;
    if formats::is_nested_too_deeply(body) {
        return Err(Error::invalid(wording!(
            "article_nesting",
            "the article's lists or quotations are nested too deeply for its length: indent less, or split the article"
        )));
    }
    if !formats::is_too_large(body) {
        return Ok(());
    }
    let max = TABLE_CELLS_MAX;
    Err(Error::invalid(wording!(
        "article_tables",
        "the article's tables have over {max} cells, counting empty ones: use fewer columns, or split the article",
        max
    )))
}

/// A language code as it is stored: `pt_BR` becomes `pt-br`.
pub fn language_code(text: &str) -> Result<String> {
    let code = text.trim().to_ascii_lowercase().replace('_', "-");
    let base = base_language(&code);
    let has_base = (2..=3).contains(&base.len()) && base.bytes().all(|byte| byte.is_ascii_lowercase());
    let is_part = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    if has_base && code.len() <= LANGUAGE_CODE_MAX && code.split('-').all(is_part) {
        return Ok(code);
    }
    Err(Error::invalid(wording!("article_language", "give the language as a code, such as en, es or pt-BR")))
}

/// A language code without its region.
pub(super) fn base_language(code: &str) -> &str {
    code.split('-').next().unwrap_or_default()
}

fn hyphenated(text: &str) -> String {
    let folded = fold(text);
    let words = folded.split(|character: char| !character.is_alphanumeric());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-")
}

/// The first words of a text in lower case, without accents, and joined by hyphens.
#[must_use]
pub fn slug_from(text: &str) -> String {
    let start: String = hyphenated(text).chars().take(SLUG_LENGTH).collect();
    if start.is_empty() { "untitled".to_owned() } else { start.trim_end_matches('-').to_owned() }
}

/// The row that needs a slug.
pub(super) struct NewRow<'a> {
    pub(super) table: &'static str,
    pub(super) domain: &'a str,
    pub(super) id: i64,
    pub(super) name: &'a str,
}

/// Checks that the wanted slug is valid and free. If none is wanted, makes one from the row's name.
pub(super) async fn free_slug(db: &Db, row: NewRow<'_>, wanted: &str) -> Result<String> {
    let sql = format!("SELECT id FROM {} WHERE domain = $1 AND slug = $2", row.table);
    let mut slug = validation::name("key", wanted)?;
    if slug.is_empty() {
        slug = slug_from(row.name);
        while db.any(&sql, args![row.domain, slug]).await? {
            slug = format!("{slug}-{}", row.id);
        }
        return Ok(slug);
    }
    if !slug.chars().all(|character| character.is_alphanumeric() || "-_".contains(character)) {
        return Err(Error::invalid(wording!(
            "article_slug",
            "the key '{slug}' may have only letters, digits, hyphens and underscores",
            slug
        )));
    }
    if db.any(&sql, args![row.domain, slug]).await? {
        let taken = wording!("article_slug_taken", "the key '{slug}' is in use: choose another", slug);
        return Err(Error::conflict(taken));
    }
    Ok(slug)
}
