//! Creates articles, and saves their drafts.

use super::{id_of, writer};
use crate::done;
use ::knowledge::search::Audience;
use articles::library::{self, ArticleSettings, ArticleText, NewArticle, Translation};
use messages::Tx;
use messages::organisation::rights::Right::PublishArticles;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};

requests! {
    pub(crate) struct CreateArticle {
        settings: ArticleSettings,
        text: ArticleText,
    }

    pub(crate) struct SaveArticleText {
        slug: String,
        text: ArticleText,
        /// That of the text which the user has edited; zero for a new language.
        edit_number: i64,
    }

    pub(crate) struct OneTranslation {
        pub(super) slug: String,
        pub(super) language: String,
    }
}

answers! {
    pub(crate) struct SavedArticleText {
        id: i64,
        slug: String,
        language: String,
        edit_number: i64,
    }
}

pub(super) async fn create(
    caller: &Caller,
    CreateArticle { settings, text }: CreateArticle,
) -> Result<SavedArticleText> {
    if settings.audience == Audience::Public {
        caller.require(PublishArticles)?;
    }
    let language = text.language.clone();
    let tx = caller.store().begin().await?;
    let id = writer(&tx, caller).await?.create(NewArticle { slug: String::new(), settings, text }).await?;
    commit(tx, caller, id, &language).await
}

pub(super) async fn save(caller: &Caller, request: SaveArticleText) -> Result<SavedArticleText> {
    let id = id_of(caller, &request.slug).await?;
    let language = request.text.language.clone();
    let tx = caller.store().begin().await?;
    writer(&tx, caller).await?.save_text(id, request.text, Some(request.edit_number)).await?;
    commit(tx, caller, id, &language).await
}

/// The edit number is read before the commit, so that it cannot be that of a colleague's next edit.
async fn commit(tx: Tx, caller: &Caller, id: i64, language: &str) -> Result<SavedArticleText> {
    let slug = library::get(&tx, &caller.domain.id, id).await?.slug;
    let Translation { language, edit_number, .. } =
        library::translation(&tx, &caller.domain.id, id, language).await?;
    tx.commit().await?;
    Ok(SavedArticleText { id, slug, language, edit_number })
}

pub(super) async fn remove_language(caller: &Caller, request: OneTranslation) -> Result<Nothing> {
    let id = id_of(caller, &request.slug).await?;
    let tx = caller.store().begin().await?;
    let mut writer = writer(&tx, caller).await?;
    let translation = library::translation(&tx, &caller.domain.id, id, &request.language).await?;
    if translation.published_version.is_some() {
        caller.require(PublishArticles)?;
    }
    writer.delete_translation(id, &request.language).await?;
    done(tx).await
}
