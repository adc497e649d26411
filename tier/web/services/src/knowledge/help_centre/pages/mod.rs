//! The help centre's HTML. It works without scripts, and every text that a person wrote passes [`escape`].

pub(super) mod article;
mod brand;
pub(super) mod failure;
mod layout;
pub(super) mod lists;
pub(super) mod results;

use super::catalogue::Section;
use super::visit::Visit;
use articles::library::PublishedTitle;
use texts::text;

/// Text for an element, or for an attribute in double quotes.
pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

fn link(url: &str, label: &str) -> String {
    format!(r#"<a href="{}">{}</a>"#, escape(url), escape(label))
}

/// The attributes of an element with an article's text, whose language may differ from the page's.
fn written_in(language: &str) -> String {
    format!(r#"lang="{}" dir="auto""#, escape(language))
}

fn list_items(visit: &Visit, titles: &[&PublishedTitle]) -> String {
    let item = |title: &&PublishedTitle| {
        let url = visit.relative.article(title.id, &visit.language, &title.title);
        format!("<li {}>{}</li>", written_in(&title.language), link(&url, &title.title))
    };
    titles.iter().map(item).collect()
}

fn section_url(visit: &Visit, section: &Section) -> String {
    visit.relative.category(section.id, &visit.language, visit.section_name(section))
}

/// The links to the pages above this one.
fn breadcrumbs(visit: &Visit, section: Option<&Section>) -> String {
    let mut links = vec![link(&visit.relative.home(&visit.language), visit.text(text!("help_centre.title")))];
    links.extend(section.map(|section| link(&section_url(visit, section), visit.section_name(section))));
    let links = links.join(r#"<span aria-hidden="true">›</span>"#);
    let label = visit.text(text!("help_centre.breadcrumbs"));
    format!(r#"<nav class="breadcrumbs" aria-label="{label}">{links}</nav>"#)
}
