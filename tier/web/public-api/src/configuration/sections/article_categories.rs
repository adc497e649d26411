//! The categories of articles.

use super::super::item::{Item, Saving, Stored};
use super::super::names::Names;
use ::articles::library::{Category, categories};
use messages::sql::Json;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::{Problem, Result};
use web_catalogue::Kind;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct ArticleCategory {
    name: String,
    position: i64,
    translations: BTreeMap<String, String>,
}

impl Item for ArticleCategory {
    const SECTION: &'static str = "article_categories";
    const KINDS: &'static [Kind] = &[Kind::ArticleCategory];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored = |Category { id, name, position, translations, .. }| {
            Stored::new(id.to_string(), Self { name, position, translations: translations.0 })
        };
        Ok(categories::list(caller.store(), &caller.domain.id).await?.into_iter().map(stored).collect())
    }

    fn normalised(self) -> Result<Self> {
        self.translations.keys().try_for_each(|language| super::articles::check_language(language))?;
        Ok(Self { name: messages::base::limits::required("name", &self.name)?, ..self })
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.index.add(Kind::ArticleCategory, id, &self.name);
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let Self { name, position, translations } = self;
        let id = saving.id().parse().unwrap_or_default();
        let category =
            Category { id, name, position, translations: Json(translations), ..Category::default() };
        let tx = saving.caller.store().begin().await?;
        categories::save(&tx, &saving.caller.domain.id, category).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let id = id.parse().map_err(Problem::invalid)?;
        let tx = caller.store().begin().await?;
        categories::delete(&tx, &caller.domain.id, id).await?;
        Ok(tx.commit().await?)
    }
}
