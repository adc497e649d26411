//! Reviews and publishes one language of an article. The edit number ties a decision to the text that was read.

use super::writing::OneTranslation;
use super::{id_of, writer};
use crate::done;
use ::knowledge::search::Audience;
use articles::library::{self, ArticleSettings};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, requests};

requests! {
    pub(crate) struct SubmitArticle {
        slug: String,
        language: String,
        edit_number: i64,
    }

    pub(crate) struct RequestArticleChanges {
        slug: String,
        language: String,
        edit_number: i64,
        comment: String,
    }

    pub(crate) struct PublishArticle {
        slug: String,
        language: String,
        edit_number: i64,
        /// A new audience for all languages, which takes effect together with the text.
        audience: Option<Audience>,
    }
}

pub(super) async fn submit(caller: &Caller, request: SubmitArticle) -> Result<Nothing> {
    let id = id_of(caller, &request.slug).await?;
    let tx = caller.store().begin().await?;
    writer(&tx, caller).await?.submit(id, &request.language, request.edit_number).await?;
    done(tx).await
}

pub(super) async fn request_changes(caller: &Caller, request: RequestArticleChanges) -> Result<Nothing> {
    let RequestArticleChanges { slug, language, edit_number, comment } = request;
    let id = id_of(caller, &slug).await?;
    let tx = caller.store().begin().await?;
    writer(&tx, caller).await?.request_changes(id, &language, edit_number, &comment).await?;
    done(tx).await
}

pub(super) async fn publish(caller: &Caller, request: PublishArticle) -> Result<Nothing> {
    let id = id_of(caller, &request.slug).await?;
    let tx = caller.store().begin().await?;
    let mut writer = writer(&tx, caller).await?;
    if let Some(audience) = request.audience {
        let settings = library::get(&tx, &caller.domain.id, id).await?.settings;
        writer.change_settings(id, ArticleSettings { audience, ..settings }).await?;
    }
    writer.publish(id, &request.language, Some(request.edit_number)).await?;
    done(tx).await
}

pub(super) async fn unpublish(caller: &Caller, request: OneTranslation) -> Result<Nothing> {
    let id = id_of(caller, &request.slug).await?;
    let tx = caller.store().begin().await?;
    writer(&tx, caller).await?.unpublish(id, &request.language).await?;
    done(tx).await
}

pub(super) async fn mark_up_to_date(caller: &Caller, request: OneTranslation) -> Result<Nothing> {
    let id = id_of(caller, &request.slug).await?;
    let tx = caller.store().begin().await?;
    writer(&tx, caller).await?.mark_up_to_date(id, &request.language).await?;
    done(tx).await
}
