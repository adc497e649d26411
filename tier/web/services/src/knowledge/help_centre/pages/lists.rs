//! The home page, and the pages of a category.

use super::layout::{Kind, Page};
use super::{breadcrumbs, escape, link, list_items, section_url};
use crate::knowledge::help_centre::catalogue::Section;
use crate::knowledge::help_centre::visit::{Listing, Visit};
use std::collections::BTreeMap;
use texts::text;
use web_base::Result;

const ARTICLES_PER_CARD: usize = 4;
/// The only category of a help centre has the home page to itself.
const ARTICLES_ON_ONLY_CARD: usize = 12;

pub(crate) fn home(visit: &Visit) -> Page {
    let cards: String = visit.catalogue.sections.iter().map(|section| card(visit, section)).collect();
    let content = if cards.is_empty() {
        format!(r#"<p class="notice calm">{}</p>"#, visit.text(text!("help_centre.empty")))
    } else {
        format!(r#"<div class="categories">{cards}</div>"#)
    };
    Page {
        kind: Kind::Home,
        title: visit.text(text!("help_centre.title")).to_owned(),
        canonical: Some(visit.relative.home(&visit.language)),
        translations: in_all_languages(visit, |language| visit.relative.home(language)),
        content,
        ..Page::default()
    }
}

fn card(visit: &Visit, section: &Section) -> String {
    let url = section_url(visit, section);
    let heading = link(&url, visit.section_name(section));
    let shown_max =
        if visit.catalogue.sections.len() == 1 { ARTICLES_ON_ONLY_CARD } else { ARTICLES_PER_CARD };
    let mut titles = visit.titles(section);
    let mut link_to_all = String::new();
    if titles.len() > shown_max {
        let label = visit.fill(text!("help_centre.all_articles"), &[("count", &titles.len().to_string())]);
        link_to_all = format!(r#"<a class="all" href="{}">{label}</a>"#, escape(&url));
        titles.truncate(shown_max);
    }
    let items = list_items(visit, &titles);
    format!(
        r#"<section class="card"><h2 dir="auto">{heading}</h2><ul class="links">{items}</ul>{link_to_all}</section>"#
    )
}

pub(crate) fn category(visit: &Visit, id: i64) -> Result<Page> {
    let listing = visit.listing(id)?;
    let name = visit.section_name(listing.section);
    let path_in = |language: &str| {
        let name = visit.catalogue.section_name(listing.section, language);
        with_page(visit.relative.category(id, language, name), listing.page)
    };
    let content = format!(
        r#"{}<h1 dir="auto">{}</h1><ul class="links card">{}</ul>{}"#,
        breadcrumbs(visit, None),
        escape(name),
        list_items(visit, &listing.titles),
        page_links(visit, &listing),
    );
    Ok(Page {
        title: name.to_owned(),
        canonical: Some(path_in(&visit.language)),
        translations: in_all_languages(visit, path_in),
        content,
        ..Page::default()
    })
}

fn page_links(visit: &Visit, listing: &Listing<'_>) -> String {
    let Listing { section, page, pages, .. } = *listing;
    if pages == 1 {
        return String::new();
    }
    let link_to = |target: usize, relation: &str, label: &str| {
        if !(1..=pages).contains(&target) {
            return String::new();
        }
        let url = escape(&with_page(section_url(visit, section), target));
        format!(r#"<a class="card" rel="{relation}" href="{url}">{label}</a>"#)
    };
    let previous = link_to(page - 1, "prev", visit.text(text!("help_centre.previous")));
    let next = link_to(page + 1, "next", visit.text(text!("help_centre.next")));
    let position =
        visit.fill(text!("help_centre.page"), &[("page", &page.to_string()), ("pages", &pages.to_string())]);
    format!(r#"<nav class="pages" aria-label="{position}">{previous}<small>{position}</small>{next}</nav>"#)
}

fn with_page(path: String, page: usize) -> String {
    if page == 1 { path } else { format!("{path}?page={page}") }
}

fn in_all_languages(visit: &Visit, path_in: impl Fn(&str) -> String) -> BTreeMap<String, String> {
    visit.catalogue.languages.iter().map(|language| (language.clone(), path_in(language))).collect()
}
