//! The URLs of a help centre's pages.

use articles::{help_centre, library};
use web_base::{Result, Tier};

/// Writes the URLs of one help centre.
#[derive(Debug, Clone)]
pub struct Links {
    root: String,
}

/// The absolute URLs of a domain's help centre, unless it is off.
pub async fn links(tier: &Tier, domain: &str) -> Result<Option<Links>> {
    let settings = help_centre::get(&tier.store, domain).await?.filter(|settings| settings.is_on);
    Ok(settings.map(|settings| Links::absolute(tier, &settings.address)))
}

/// The absolute URL of a public article, unless the help centre is off.
pub async fn article_url(
    tier: &Tier,
    domain: &str,
    id: i64,
    language: &str,
    title: &str,
) -> Result<Option<String>> {
    Ok(links(tier, domain).await?.map(|links| links.article(id, language, title)))
}

impl Links {
    pub fn absolute(tier: &Tier, address: &str) -> Self {
        Self { root: format!("{}/help/{address}", tier.customers_url()) }
    }

    pub(super) fn relative(address: &str) -> Self {
        Self { root: format!("/help/{address}") }
    }

    /// Leads to the home page in the visitor's language.
    pub fn start(&self) -> String {
        self.root.clone()
    }

    pub(super) fn home(&self, language: &str) -> String {
        format!("{}/{language}", self.root)
    }

    /// The words come from the published title. An article's own slug would reveal the title of its first draft.
    pub fn article(&self, id: i64, language: &str, title: &str) -> String {
        format!("{}/{language}/articles/{}", self.root, last_step(id, title))
    }

    pub(super) fn category(&self, id: i64, language: &str, name: &str) -> String {
        format!("{}/{language}/categories/{}", self.root, last_step(id, name))
    }

    pub(super) fn picture(&self, article: i64, id: &str) -> String {
        format!("{}/pictures/{article}/{id}", self.root)
    }
}

fn last_step(id: i64, title: &str) -> String {
    let words: String = form_urlencoded::byte_serialize(library::slug_from(title).as_bytes()).collect();
    if words.is_empty() { id.to_string() } else { format!("{id}-{words}") }
}

/// Only the number at the start of a step counts, so links survive a new title.
pub(super) fn id_in(step: &str) -> Result<i64> {
    let digits = step.split(|sign: char| !sign.is_ascii_digit()).next().unwrap_or_default();
    digits.parse().map_err(|_| web_base::http::no_such_endpoint())
}
