//! The categories of articles.

use super::stored_id;
use crate::call::Call;
use crate::operation::{Identified, NoContent};
use crate::paging::{Page, Paging, Unfiltered};
use crate::values::{NoInput, Optional, inputs, outputs};
use ::articles::library::{Category, Writer, categories};
use messages::sql::Json;
use messages::{Db, Tx};
use std::collections::BTreeMap;
use web_base::{Problem, Result};

outputs! {
    pub(crate) struct ArticleCategory {
        id: String,
        name: String,
        /// Its name in other languages, by their codes.
        translations: BTreeMap<String, String>,
        /// Readers see categories in the order of this number, and then by name.
        position: i64,
    }
}

inputs! {
    pub(crate) struct NewArticleCategory {
        /// No other category may have it.
        name: String,
        #[serde(default)]
        translations: Optional<BTreeMap<String, String>>,
        #[serde(default)]
        position: Optional<u16>,
    }

    /// The fields that are left out stay as they are.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct ArticleCategoryChanges {
        name: Optional<String>,
        /// Replaces the translations.
        translations: Optional<BTreeMap<String, String>>,
        position: Optional<u16>,
    }
}

impl From<Category> for ArticleCategory {
    fn from(Category { id, name, translations, position, .. }: Category) -> Self {
        Self { id: id.to_string(), name, translations: translations.0, position }
    }
}

impl Identified for ArticleCategory {
    fn id(&self) -> String {
        self.id.clone()
    }
}

async fn find(db: &Db, call: &Call, id: &str) -> Result<Category> {
    let id = stored_id("category", id)?;
    let all = categories::list(db, &call.caller.domain.id).await?;
    all.into_iter().find(|category| category.id == id).ok_or_else(|| Problem::unknown("category"))
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<Page<ArticleCategory>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let all = categories::list(call.store(), &call.caller.domain.id).await?;
    Ok(paging.page_of_all(all.into_iter().map(ArticleCategory::from), ArticleCategory::id))
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<ArticleCategory> {
    Ok(find(call.store(), call, id).await?.into())
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<ArticleCategory> {
    read(call, call.id()).await
}

async fn save(call: &Call, tx: Tx, category: Category) -> Result<ArticleCategory> {
    let id = categories::save(&tx, &call.caller.domain.id, category).await?.to_string();
    call.commit(tx, &id).await?;
    read(call, &id).await
}

pub(crate) async fn create(call: &Call, new: NewArticleCategory) -> Result<ArticleCategory> {
    let category = Category {
        name: new.name,
        translations: Json(new.translations.or_default()),
        position: new.position.or_default().into(),
        ..Category::default()
    };
    let tx = call.store().begin().await?;
    save(call, tx, category).await
}

pub(crate) async fn update(call: &Call, changes: ArticleCategoryChanges) -> Result<ArticleCategory> {
    let tx = call.store().begin().await?;
    // The writer's lock keeps two changes from undoing each other.
    Writer::new(&tx, &call.caller.domain.id, &call.caller.user.id).await?;
    let present = find(&tx, call, call.id()).await?;
    let category = Category {
        name: changes.name.or(present.name),
        translations: changes.translations.0.map_or(present.translations, Json),
        position: changes.position.0.map_or(present.position, i64::from),
        ..present
    };
    save(call, tx, category).await
}

pub(crate) async fn delete(call: &Call, _: NoInput) -> Result<NoContent> {
    let id = find(call.store(), call, call.id()).await?.id;
    let tx = call.store().begin().await?;
    categories::delete(&tx, &call.caller.domain.id, id).await?;
    tx.commit().await?;
    Ok(NoContent)
}
