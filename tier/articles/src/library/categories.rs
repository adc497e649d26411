//! The categories that articles are sorted into.

use super::counters;
use super::published::select_published;
use super::text::{LANGUAGES_MAX, NewRow, base_language, free_slug, language_code};
use knowledge::search::Reader;
use messages::base::folding::fold;
use messages::sql::Json;
use messages::{Db, Error, Result, Tx, Write};
use std::collections::BTreeMap;
use store::validation;

const CATEGORIES_MAX: usize = 500;

record! {
    /// A category. A new one has the id 0.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    #[ts(rename = "ArticleCategory")]
    pub struct Category {
        pub id: i64,
        /// Names it in files. It never changes.
        pub slug: String,
        /// Categories are listed by this number, and then by name. Zero stands for none, and comes last.
        pub position: i64,
        /// Its name in any language that has no translation.
        pub name: String,
        pub translations: Json<BTreeMap<String, String>>,
    }
}

impl Category {
    /// Its name for the readers of a language.
    #[must_use]
    pub fn name_in(&self, language: &str) -> &str {
        let exact = self.translations.get(language);
        exact.or_else(|| self.translations.get(base_language(language))).unwrap_or(&self.name)
    }
}

/// All categories, in their order.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Category>> {
    let columns = Category::columns("c");
    let sql = format!(
        "SELECT {columns} FROM article_category c WHERE domain = $1
        ORDER BY c.position = 0, c.position, LOWER(name), id"
    );
    db.all(&sql, args![domain]).await
}

/// The categories in which a reader finds articles, each with the number of those.
pub async fn published(db: &Db, domain: &str, reader: Reader) -> Result<Vec<(Category, i64)>> {
    let mut select = select_published("a.category, COUNT(DISTINCT a.id)", domain, reader);
    select.push("GROUP BY a.category", args![]);
    let counts = BTreeMap::from_iter(db.all::<(i64, i64)>(&select.sql, select.parameters).await?);
    let with_count = |category: Category| counts.get(&category.id).map(|count| (category, *count));
    Ok(list(db, domain).await?.into_iter().filter_map(with_count).collect())
}

/// Adds or changes a category, and returns its id.
pub async fn save(tx: &Tx, domain: &str, category: Category) -> Result<i64> {
    let name = validation::required("name", &category.name)?;
    let translations = Json(cleaned_translations(&category.translations)?);
    let content = values![name, translations, position = category.position];

    counters::lock(tx, domain).await?;
    let existing = list(tx, domain).await?;
    if with_name(&existing, &name).is_some_and(|id| id != category.id) {
        return Err(Error::conflict(wording!(
            "category_name_taken",
            "another category has this name: choose a different one"
        )));
    }
    if category.id == 0 {
        validation::count("categories", existing.len() + 1, CATEGORIES_MAX)?;
        let id = counters::next_id(tx, domain).await?;
        let row = NewRow { table: "article_category", domain, id, name: &name };
        let slug = free_slug(tx, row, &category.slug).await?;
        Write::insert("article_category", values![domain, id, slug].and(content)).run(tx).await?;
        return Ok(id);
    }
    if !existing.iter().any(|other| other.id == category.id) {
        return Err(Error::Unknown("category"));
    }
    Write::update("article_category", values![domain, id = category.id], content).run(tx).await?;
    show_change_to_readers(tx, domain).await?;
    Ok(category.id)
}

/// The id of the category with a name, regardless of its case and accents. A missing one is created.
pub async fn find_or_create(tx: &Tx, domain: &str, name: &str) -> Result<i64> {
    let name = validation::required("name", name)?;
    counters::lock(tx, domain).await?;
    match with_name(&list(tx, domain).await?, &name) {
        Some(id) => Ok(id),
        None => save(tx, domain, Category { name, ..Category::default() }).await,
    }
}

/// Deletes a category. Its articles stay, without a category.
pub async fn delete(tx: &Tx, domain: &str, id: i64) -> Result {
    counters::lock(tx, domain).await?;
    tx.run("UPDATE article SET category = NULL WHERE domain = $1 AND category = $2", args![domain, id])
        .await?;
    Write::delete("article_category", values![domain, id]).run(tx).await?;
    show_change_to_readers(tx, domain).await
}

/// The revision stays zero until something is published.
async fn show_change_to_readers(tx: &Tx, domain: &str) -> Result {
    if counters::has_published(tx, domain).await? {
        counters::raise_revision(tx, domain).await?;
    }
    Ok(())
}

fn with_name(categories: &[Category], name: &str) -> Option<i64> {
    let name = fold(name);
    categories.iter().find(|category| fold(&category.name) == name).map(|category| category.id)
}

fn cleaned_translations(names: &BTreeMap<String, String>) -> Result<BTreeMap<String, String>> {
    validation::count("languages", names.len(), LANGUAGES_MAX)?;
    let mut cleaned = BTreeMap::new();
    for (language, name) in names {
        let name = validation::name("name", name)?;
        if !name.is_empty() {
            cleaned.insert(language_code(language)?, name);
        }
    }
    Ok(cleaned)
}
