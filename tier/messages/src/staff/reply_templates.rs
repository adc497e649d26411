//! Reply templates. The desk fills in their placeholders.

use crate::base::limits::{self, FIELDS_MAX, TEXT_MAX};
use crate::base::signals::Topic;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, new_id};
use serde::{Deserialize, Serialize};

/// The most templates of a domain.
pub const TEMPLATES_MAX: usize = 1_000;

record! {
    /// A template. A new one has no id.
    #[derive(Deserialize, ts_rs::TS)]
    #[serde(default)]
    pub struct Template { pub id: String, pub collection: String, pub name: String, pub texts: Json<Vec<Text>> }
}

/// A template's text for a channel and a language.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "TemplateText")]
#[allow(missing_docs)]
pub struct Text {
    /// The channel's short name; empty for all.
    pub channel: String,
    /// An optional language.
    pub language: String,
    pub text: String,
    /// The formatted text, for e-mails; optional.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub html: String,
}

/// A domain's templates, by collection and name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Template>> {
    db.all(
        "SELECT id, collection, name, texts FROM template WHERE domain = $1 ORDER BY collection, name",
        args![domain],
    )
    .await
}

/// Validates a template's texts, and gives them the form in which they are stored.
pub fn checked_texts(texts: &[Text]) -> Result<Vec<Text>> {
    if texts.is_empty() || texts.iter().any(|text| text.text.trim().is_empty()) {
        return Err(Error::invalid(wording!("template_empty", "the template's text is missing")));
    }
    limits::count("texts", texts.len(), FIELDS_MAX)?;
    texts.iter().try_for_each(|text| limits::length("template", &text.text, TEXT_MAX))?;
    let mut texts = texts.to_vec();
    for text in &mut texts {
        text.html = channels::html::rich_text("template", &text.html)?;
    }
    Ok(texts)
}

/// Creates or replaces a template.
pub async fn save(tx: &mut Tx, domain: &str, template: &Template) -> Result {
    let (collection, name) =
        (limits::name("collection", &template.collection)?, limits::required("name", &template.name)?);
    let texts = Json(checked_texts(&template.texts)?);
    let is_stored =
        tx.any("SELECT id FROM template WHERE domain = $1 AND id = $2", args![domain, template.id]).await?;
    let id = if is_stored { template.id.clone() } else { new_id() };
    delete(tx, domain, &id).await?;
    let others: i64 =
        tx.one("SELECT COUNT(*) FROM template WHERE domain = $1", args![domain]).await?.unwrap_or(0);
    limits::count("templates", others as usize + 1, TEMPLATES_MAX)?;
    let row = values![id, domain, collection, name, texts];
    let insert = Write::insert("template", row).on_conflict_ignore().returning("id");
    let stored = insert.any(tx).await?;
    stored.then_some(()).ok_or_else(|| {
        Error::conflict(wording!(
            "template_taken",
            "this collection has a template of this name: choose another"
        ))
    })
}

/// Adds or replaces the text for one channel and language. The template is made if it is new.
pub async fn save_text(tx: &mut Tx, domain: &str, collection: &str, name: &str, text: &Text) -> Result {
    let sql = format!(
        "SELECT id, collection, name, texts FROM template WHERE domain = $1 AND collection = $2 AND name = $3 {}",
        tx.dialect.locking("FOR UPDATE")
    );
    let new = Template { collection: collection.to_owned(), name: name.to_owned(), ..Template::default() };
    let mut template = tx.one(&sql, args![domain, collection, name]).await?.unwrap_or(new);
    let texts = &mut template.texts.0;
    match texts.iter_mut().find(|own| own.channel == text.channel && own.language == text.language) {
        Some(own) => own.clone_from(text),
        None => texts.push(text.clone()),
    }
    save(tx, domain, &template).await
}

/// Deletes a template.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    tx.wake(Topic::Directory(domain));
    tx.run("DELETE FROM template WHERE domain = $1 AND id = $2", args![domain, id]).await
}
