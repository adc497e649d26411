//! One request to a help centre that is switched on.

use super::catalogue::{Catalogue, Section};
use super::{Links, catalogue, languages};
use articles::help_centre::{self, Settings};
use articles::library::PublishedTitle;
use axum::http::{Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use messages::accounts::domains;
use messages::encryption;
use std::sync::Arc;
use texts::{Language, Text};
use web_base::Result;
use web_base::http::{self, Rate, Request, no_such_endpoint};

/// Many visitors may share an address.
const REQUESTS_PER_CLIENT: Rate = Rate(1_200, "help centre requests from this address");
const REQUESTS_PER_ACCOUNT: Rate = Rate(30_000, "requests to this help centre");
const ARTICLES_PER_PAGE: usize = 30;
const CRAWLER_MARKS: [&str; 5] = ["bot/", "bot-", "crawler", "spider", "+http"];

pub(super) struct Visit {
    pub(super) request: Request,
    pub(super) domain: String,
    pub(super) settings: Settings,
    pub(super) catalogue: Arc<Catalogue>,
    /// The catalogue's language that suits the visitor best.
    pub(super) language: String,
    main_language: String,
    pub(super) relative: Links,
    pub(super) absolute: Links,
}

/// One page of a section's articles.
pub(super) struct Listing<'a> {
    pub(super) section: &'a Section,
    pub(super) titles: Vec<&'a PublishedTitle>,
    /// From 1.
    pub(super) page: usize,
    pub(super) pages: usize,
}

impl Visit {
    /// A help centre that is off looks like one that does not exist.
    pub(super) async fn admit(mut request: Request, address: &str, wanted_language: &str) -> Result<Self> {
        let tier = Arc::clone(&request.tier);
        tier.limiter.take(REQUESTS_PER_CLIENT, &request.client())?;
        let (domain, settings) =
            help_centre::at_address(&tier.store, address).await?.ok_or_else(no_such_endpoint)?;
        request.sender.account = domains::get(&tier.store, &domain).await?.account;
        tier.limiter.take(REQUESTS_PER_ACCOUNT, &request.sender.account)?;

        let catalogue = catalogue(&tier, &domain).await?;
        let available = &catalogue.languages;
        let commonest = available.first().map_or(Language::ENGLISH.code(), String::as_str);
        let main_language = languages::first_available(available, &settings.language).unwrap_or(commonest);
        let language = languages::first_available(available, wanted_language).unwrap_or(main_language);
        Ok(Self {
            language: language.to_owned(),
            main_language: main_language.to_owned(),
            relative: Links::relative(&settings.address),
            absolute: Links::absolute(&tier, &settings.address),
            request,
            domain,
            settings,
            catalogue,
        })
    }

    pub(super) fn text(&self, text: Text) -> &'static str {
        text.in_language(languages::of_texts(&self.language))
    }

    pub(super) fn fill(&self, text: Text, values: &[(&str, &str)]) -> String {
        text.fill(languages::of_texts(&self.language), values)
    }

    /// The translation of a public article that suits the visitor best.
    pub(super) fn title(&self, article: i64) -> Option<&PublishedTitle> {
        self.catalogue.title(article, &[&self.language, &self.main_language])
    }

    pub(super) fn titles(&self, section: &Section) -> Vec<&PublishedTitle> {
        self.catalogue.titles(section, &[&self.language, &self.main_language])
    }

    pub(super) fn section_name<'a>(&self, section: &'a Section) -> &'a str {
        self.catalogue.section_name(section, &self.language)
    }

    /// The page of a section that the request's `page` names.
    pub(super) fn listing(&self, section: i64) -> Result<Listing<'_>> {
        let section = self.catalogue.section(section).ok_or_else(no_such_endpoint)?;
        let page: usize = self.request.query("page").parse().unwrap_or(1).max(1);
        let all = self.titles(section);
        let titles = all.chunks(ARTICLES_PER_PAGE).nth(page - 1).ok_or_else(no_such_endpoint)?.to_vec();
        Ok(Listing { section, titles, page, pages: all.len().div_ceil(ARTICLES_PER_PAGE) })
    }

    /// Whether the request counts in the measures. Those of search engines do not.
    pub(super) fn is_counted(&self) -> bool {
        let browser = self.request.header("user-agent").to_ascii_lowercase();
        self.request.head.method != Method::HEAD && !CRAWLER_MARKS.iter().any(|mark| browser.contains(mark))
    }

    /// A response that caches may keep but must validate before each use, so that a withdrawn article goes at once.
    pub(super) async fn respond(&self, media_type: &'static str, content: String) -> Result<Response> {
        let Request { tier, sender, .. } = &self.request;
        let tag = format!("\"{}\"", encryption::hash(&content));
        let caching = [(header::CACHE_CONTROL, "no-cache"), (header::ETAG, tag.as_str())];
        // A proxy that compresses the response marks the tag as weak.
        if self.request.header("if-none-match").contains(&tag) {
            return Ok((StatusCode::NOT_MODIFIED, caching).into_response());
        }
        let response = (caching, [(header::CONTENT_TYPE, media_type)], content).into_response();
        http::stream_within_budget(response, &tier.bodies, sender, None).await
    }
}
