//! The sitemaps for search engines. Each language has its own, because one file may list only 50,000 pages.

use super::article::published_on;
use super::pages::escape;
use super::visit::Visit;
use axum::response::Response;
use web_base::Result;
use web_base::http::{Rate, no_such_endpoint};

const SITEMAPS_PER_CLIENT: Rate = Rate(60, "sitemaps for this address");
const PAGES_MAX: usize = 50_000;

/// Lists the sitemaps of all languages.
pub(super) async fn index(visit: &Visit) -> Result<Response> {
    admit(visit)?;
    let entry = |language: &String| {
        format!("<sitemap><loc>{}/sitemap.xml</loc></sitemap>", escape(&visit.absolute.home(language)))
    };
    let entries = visit.catalogue.languages.iter().map(entry).collect();
    respond(visit, "sitemapindex", entries).await
}

pub(super) async fn of_language(visit: &Visit) -> Result<Response> {
    admit(visit)?;
    let Visit { absolute, language, .. } = visit;
    let entry = |url: String, more: &str| format!("<url><loc>{}</loc>{more}</url>", escape(&url));
    let mut entries = vec![entry(absolute.home(language), "")];
    for section in &visit.catalogue.sections {
        entries.push(entry(absolute.category(section.id, language, visit.section_name(section)), ""));
        for title in visit.titles(section).into_iter().filter(|title| title.language == *language) {
            let changed = format!("<lastmod>{}</lastmod>", published_on(title));
            entries.push(entry(absolute.article(title.id, language, &title.title), &changed));
        }
    }
    entries.truncate(PAGES_MAX);
    respond(visit, "urlset", entries).await
}

fn admit(visit: &Visit) -> Result {
    if !visit.settings.is_indexed {
        return Err(no_such_endpoint());
    }
    visit.request.tier.limiter.take(SITEMAPS_PER_CLIENT, &visit.request.client())
}

async fn respond(visit: &Visit, root: &str, entries: Vec<String>) -> Result<Response> {
    let entries = entries.join("\n");
    let xml = format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<{root} xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
{entries}
</{root}>"#
    );
    visit.respond("application/xml; charset=utf-8", xml).await
}
