//! An article's page, with "Was this article helpful?" and related articles.

use super::layout::{Kind, Page};
use super::{breadcrumbs, escape, list_items, written_in};
use crate::knowledge::help_centre::article::{self, Article};
use crate::knowledge::help_centre::visit::Visit;
use crate::knowledge::help_centre::{languages, search};
use articles::library::PublishedTitle;
use axum::response::{IntoResponse, Redirect, Response};
use texts::text;
use web_base::{Problem, Result};

const FORM_BYTES_MAX: usize = 100;

pub(crate) async fn show(visit: &Visit, id: i64) -> Result<Page> {
    let Article { title, html, description } = article::read(visit, id, &visit.relative).await?;
    let related = search::related(visit, title).await?;
    let has_rated = !visit.request.query("rated").is_empty();
    if !has_rated {
        article::count_view(visit, id);
    }
    let content = format!(
        r#"{breadcrumbs}<div class="columns"><article class="stack">{notice}<h1 {language}>{heading}</h1>
        <small>{updated} <time>{day}</time></small>
        <div class="text" {language}>{html}</div>{feedback}</article>{related}</div>"#,
        breadcrumbs = breadcrumbs(visit, visit.catalogue.section_of(title)),
        notice = language_notice(visit, title),
        language = written_in(&title.language),
        heading = escape(&title.title),
        updated = visit.text(text!("help_centre.updated")),
        day = article::published_on(title),
        feedback = if has_rated { thanks(visit) } else { rating_form(visit) },
        related = related_links(visit, &related),
    );
    let path = |title: &PublishedTitle| visit.relative.article(id, &title.language, &title.title);
    let translations = visit.catalogue.translations(id).iter();
    Ok(Page {
        kind: Kind::Article,
        title: title.title.clone(),
        description,
        canonical: Some(path(title)),
        translations: translations.map(|title| (title.language.clone(), path(title))).collect(),
        content,
        ..Page::default()
    })
}

/// Takes the form, and leads back to the article so that a reload does not send it again.
pub(crate) async fn rate(visit: &mut Visit, id: i64) -> Result<Response> {
    let is_helpful = match visit.request.bytes(FORM_BYTES_MAX).await?.as_slice() {
        b"helpful=yes" => true,
        b"helpful=no" => false,
        _ => return Err(Problem::invalid("send helpful=yes or helpful=no")),
    };
    let title = article::rate(visit, id, is_helpful)?;
    let path = visit.relative.article(id, &visit.language, &title.title);
    Ok(Redirect::to(&format!("{path}?rated=1#feedback")).into_response())
}

fn language_notice(visit: &Visit, title: &PublishedTitle) -> String {
    if languages::primary(&title.language) == languages::primary(&visit.language) {
        return String::new();
    }
    format!(r#"<p class="notice">{}</p>"#, visit.text(text!("help_centre.not_translated")))
}

fn rating_form(visit: &Visit) -> String {
    format!(
        r#"<form class="feedback" method="post" aria-label="{question}"><strong>{question}</strong><div class="bar">
        <button name="helpful" value="yes">{yes}</button><button name="helpful" value="no">{no}</button>
        </div></form>"#,
        question = visit.text(text!("help_centre.helpful")),
        yes = visit.text(text!("bot.yes")),
        no = visit.text(text!("bot.no")),
    )
}

fn thanks(visit: &Visit) -> String {
    format!(
        r#"<p class="feedback" id="feedback" tabindex="-1">{}</p>"#,
        visit.text(text!("help_centre.thanks"))
    )
}

fn related_links(visit: &Visit, related: &[&PublishedTitle]) -> String {
    if related.is_empty() {
        return String::new();
    }
    let heading = visit.text(text!("help_centre.related"));
    let items = list_items(visit, related);
    format!(
        r#"<nav class="related" aria-label="{heading}"><h2>{heading}</h2><ul class="links">{items}</ul></nav>"#
    )
}
