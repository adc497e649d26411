//! The pictures in articles. Each is named after its content, as its article's text names it.

use super::super::item::{File, Item, Object, Review, Saving, Stored};
use super::super::names::Names;
use super::articles::Article;
use super::pictures::{BYTES_MAX, as_file, require_name};
use ::articles::library::{self, pictures};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use web_base::{Caller, Problem, Result};
use web_catalogue::Kind;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct ArticlePicture {
    /// Its article's slug.
    article: String,
    name: String,
}

impl ArticlePicture {
    async fn article_id(&self, caller: &Caller) -> Result<i64> {
        let id = library::id_of_slug(caller.store(), &caller.domain.id, &self.article).await?;
        id.ok_or_else(|| Problem::invalid(format!("there is no article '{:.80}'", self.article)))
    }
}

impl Item for ArticlePicture {
    const SECTION: &'static str = "article_pictures";
    const KINDS: &'static [Kind] = &[];
    const KEY_FIELDS: &'static [&'static str] = &["article", "name"];
    /// A picture goes with its article, and earlier versions of that may still show it.
    const IS_SHARED: bool = true;
    const HAS_FILE: bool = true;

    async fn is_large(caller: &Caller) -> Result<bool> {
        let all = pictures::sizes(caller.store(), &caller.domain.id).await?;
        Ok(all.iter().map(|(_, (_, bytes))| bytes).sum::<i64>() > BYTES_MAX)
    }

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let all = pictures::sizes(caller.store(), &caller.domain.id).await?;
        let articles = if all.is_empty() { Vec::new() } else { Article::list(caller).await? };
        let used: BTreeSet<(String, String)> =
            articles.iter().flat_map(|article| article.item.pictures()).collect();
        let stored = |(article, (name, _)): (String, (String, i64))| Stored {
            is_exported: used.contains(&(article.clone(), name.clone())),
            ..Stored::new(name.clone(), Self { article, name })
        };
        Ok(all.into_iter().map(stored).collect())
    }

    async fn file(caller: &Caller, Stored { item, .. }: &Stored<Self>) -> Result<File> {
        let article = item.article_id(caller).await?;
        let picture = pictures::for_writer(caller.store(), &caller.domain.id, article, &item.name).await?;
        Ok(as_file(&format!("{:.40} {:.12}", item.article, item.name), picture))
    }

    async fn checked_file(_: &Caller, given: &Object, content: Vec<u8>) -> Result<Vec<u8>> {
        messages::content::pictures::check_file(&content, pictures::BYTES_MAX)?;
        require_name(given, &pictures::id_of(&content))?;
        Ok(content)
    }

    fn declare(&self, _: &str, names: &mut Names) {
        names.article_pictures.insert((self.article.clone(), self.name.clone()));
    }

    async fn review(&self, former: Option<&Stored<Self>>, caller: &Caller, names: &Names) -> Result<Review> {
        let mut review = Review::default();
        if former.is_none() && !names.articles.contains(&self.article) {
            match self.article_id(caller).await {
                Err(problem) if problem.is_transient() => return Err(problem),
                outcome => review.problems.extend(outcome.err().map(|problem| problem.to_string())),
            }
        }
        Ok(review)
    }

    async fn save(self, Saving { caller, content, .. }: Saving<'_, Self>) -> Result {
        let article = self.article_id(caller).await?;
        let tx = caller.store().begin().await?;
        pictures::add(&tx, &caller.domain.id, article, content.unwrap_or_default()).await?;
        Ok(tx.commit().await?)
    }
}
