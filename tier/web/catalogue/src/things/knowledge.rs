//! The help centre, the model servers, and articles with their categories.

use crate::mentions::Mentions;
use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Effect, Kind, uses};
use ::articles::library::{self, Article};
use std::collections::BTreeMap;
use web_base::Result;

pub(crate) async fn help_centre(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let mut settings =
        ::articles::help_centre::get(workspace.store(), workspace.id()).await?.unwrap_or_default();
    let thing = Thing::named(Kind::HelpCentre, "").with_settings(&settings);
    Ok(vec![thing.using(uses::of_id(Kind::Touchpoint, Effect::Broken, &mut settings.chat))])
}

pub(crate) async fn models(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let settings = ::articles::models::settings(workspace.store(), workspace.id()).await?;
    let mut queues: Vec<String> = settings.uses.values().flat_map(|one| one.off_in_queues.clone()).collect();
    let references = uses::of_ids(Kind::Queue, Effect::Broken, &mut queues);
    Ok(vec![Thing::named(Kind::Models, "").with_settings(&settings).using(references)])
}

/// An article goes by its slug.
pub(crate) async fn articles(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |Article { slug, settings, .. }| {
        let mut category = settings.category.map(|id| id.to_string()).unwrap_or_default();
        Thing::named(Kind::Article, &slug).using(uses::of_id(
            Kind::ArticleCategory,
            Effect::Removed,
            &mut category,
        ))
    };
    let all =
        library::articles_after(workspace.store(), workspace.id(), 0, library::ARTICLES_MAX as i64).await?;
    Ok(all.into_iter().map(thing).collect())
}

/// Pages name an article by its slug, and the REST API by its number. Its texts have versions of their own.
pub(crate) async fn article_settings(workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<Thing>> {
    let (store, domain) = (workspace.store(), workspace.id());
    let all = library::articles_after(store, domain, 0, library::ARTICLES_MAX as i64).await?.into_iter();
    let mentioned =
        all.filter(|article| mentions.has(&article.slug) || mentions.has(&article.id.to_string()));
    let slugs: Vec<String> = mentioned.map(|article| article.slug).collect();
    let thing = |library::list::ListedArticle { article, languages }| {
        let languages: BTreeMap<_, _> = languages.iter().map(|one| (&one.language, one)).collect();
        Thing::named(Kind::Article, &article.slug)
            .with_settings(&article.settings)
            .with_setting("languages", languages)
    };
    Ok(library::list::with_slugs(store, domain, &slugs).await?.into_iter().map(thing).collect())
}

pub(crate) async fn categories(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let all = library::categories::list(workspace.store(), workspace.id()).await?;
    Ok(all
        .iter()
        .map(|one| Thing::new(Kind::ArticleCategory, &one.id.to_string(), &one.name).with_settings(one))
        .collect())
}
