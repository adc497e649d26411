//! Reply templates.

use super::super::item::{Item, Saving, Stored};
use messages::sql::Json;
use messages::staff::reply_templates::{self, Template as StoredTemplate, Text};
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::Result;
use web_catalogue::Kind;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Template {
    collection: String,
    name: String,
    texts: Vec<Text>,
}

impl Item for Template {
    const SECTION: &'static str = "templates";
    const KINDS: &'static [Kind] = &[Kind::Template];
    const KEY_FIELDS: &'static [&'static str] = &["collection", "name"];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored = |StoredTemplate { id, collection, name, texts }| {
            Stored::new(id, Self { collection, name, texts: texts.0 })
        };
        Ok(reply_templates::list(caller.store(), &caller.domain.id).await?.into_iter().map(stored).collect())
    }

    fn normalised(self) -> Result<Self> {
        Ok(Self { texts: reply_templates::checked_texts(&self.texts)?, ..self })
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let Self { collection, name, texts } = self;
        let template = StoredTemplate { id: saving.id(), collection, name, texts: Json(texts) };
        let mut tx = saving.caller.store().begin().await?;
        reply_templates::save(&mut tx, &saving.caller.domain.id, &template).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let mut tx = caller.store().begin().await?;
        reply_templates::delete(&mut tx, &caller.domain.id, &id).await?;
        Ok(tx.commit().await?)
    }
}
