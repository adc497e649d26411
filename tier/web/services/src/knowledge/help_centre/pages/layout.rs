//! What all pages share: the head, the header with its search, and the way to the chat.

use super::brand::Brand;
use super::{escape, link};
use crate::knowledge::help_centre::languages;
use crate::knowledge::help_centre::search::QUESTION_MAX;
use crate::knowledge::help_centre::visit::Visit;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use std::collections::BTreeMap;
use texts::text;
use web_base::Result;
use web_base::http::assets;

pub(super) const HTML: &str = "text/html; charset=utf-8";
const SEARCH_ICON: &str = r#"<svg viewBox="0 0 24 24" aria-hidden="true"><circle cx="11" cy="11" r="7"/><path d="m16 16 5 5"/></svg>"#;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Kind {
    Home,
    #[default]
    List,
    Article,
}

#[derive(Default)]
pub(crate) struct Page {
    pub(super) kind: Kind,
    pub(super) title: String,
    pub(super) description: String,
    /// The path under which search engines list it. Without one, they do not.
    pub(super) canonical: Option<String>,
    /// Its path in each language that it has.
    pub(super) translations: BTreeMap<String, String>,
    /// The text in the search field.
    pub(super) question: String,
    /// The HTML within `<main>`.
    pub(super) content: String,
}

impl Page {
    pub(crate) async fn respond(self, visit: &Visit) -> Result<Response> {
        let brand = Brand::of(visit).await?;
        let response = visit.respond(HTML, self.html(visit, &brand)).await?;
        // A 304 needs the policy too, or the default one would replace it in the browser's cache.
        Ok(([(header::CONTENT_SECURITY_POLICY, brand.policy())], response).into_response())
    }

    pub(super) fn html(&self, visit: &Visit, brand: &Brand) -> String {
        let title = if brand.name.is_empty() {
            self.title.clone()
        } else {
            format!("{} · {}", self.title, brand.name)
        };
        let class = match self.kind {
            Kind::Home => "home",
            Kind::List => "list",
            Kind::Article => "reading",
        };
        format!(
            r#"{}{}<body class="{class}">{}<main>{}</main>{}"#,
            head(languages::of_texts(&visit.language).code(), &title, brand),
            self.tags_for_search_engines(visit),
            self.header(visit, brand),
            self.content,
            brand.chat_key.as_ref().map(|key| chat(visit, key)).unwrap_or_default(),
        )
    }

    fn tags_for_search_engines(&self, visit: &Visit) -> String {
        let Some(canonical) = self.canonical.as_ref().filter(|_| visit.settings.is_indexed) else {
            return r#"<meta name="robots" content="noindex">"#.to_owned();
        };
        let url = |path: &str| escape(&format!("{}{path}", visit.request.tier.customers_url()));
        let mut tags = vec![
            format!(r#"<link rel="canonical" href="{}">"#, url(canonical)),
            format!(r#"<meta property="og:title" content="{}">"#, escape(&self.title)),
        ];
        if !self.description.is_empty() {
            tags.push(format!(r#"<meta name="description" content="{}">"#, escape(&self.description)));
        }
        for (language, path) in &self.translations {
            tags.push(format!(
                r#"<link rel="alternate" hreflang="{}" href="{}">"#,
                escape(language),
                url(path)
            ));
        }
        tags.concat()
    }

    fn header(&self, visit: &Visit, brand: &Brand) -> String {
        let mut top = company(visit, brand);
        if !visit.settings.website.is_empty() {
            top += &link(&visit.settings.website, visit.text(text!("help_centre.website")));
        }
        if visit.catalogue.languages.len() > 1 {
            top += &self.language_menu(visit);
        }
        let welcome = match self.kind {
            Kind::Home => format!("<h1>{}</h1>", visit.text(text!("help_centre.welcome"))),
            Kind::List | Kind::Article => String::new(),
        };
        format!(r#"<header><div class="top">{top}</div>{welcome}{}</header>"#, self.search_form(visit))
    }

    fn search_form(&self, visit: &Visit) -> String {
        format!(
            r#"<form class="search" role="search" action="{home}/search">
            <input type="search" name="q" value="{question}" aria-label="{label}" placeholder="{label}"
                maxlength="{QUESTION_MAX}" dir="auto" required>
            <button aria-label="{verb}">{SEARCH_ICON}</button></form>"#,
            home = escape(&visit.relative.home(&visit.language)),
            question = escape(&self.question),
            label = visit.text(text!("help_centre.search_label")),
            verb = visit.text(text!("help_centre.search")),
        )
    }

    /// A language that this page lacks leads to its home page.
    fn language_menu(&self, visit: &Visit) -> String {
        let choice = |language: &String| {
            let path =
                self.translations.get(language).cloned().unwrap_or_else(|| visit.relative.home(language));
            let current = if *language == visit.language { r#" aria-current="true""# } else { "" };
            let name = escape(&languages::name(language));
            format!(r#"<a href="{}" lang="{}"{current}>{name}</a>"#, escape(&path), escape(language))
        };
        format!(
            r#"<details class="languages"><summary>{}</summary><nav aria-label="{}">{}</nav></details>"#,
            escape(&languages::name(&visit.language)),
            visit.text(text!("help_centre.languages")),
            visit.catalogue.languages.iter().map(choice).collect::<String>(),
        )
    }
}

pub(super) fn head(language: &str, title: &str, brand: &Brand) -> String {
    format!(
        r#"<!doctype html><html lang="{language}"><meta charset="utf-8"><title>{title}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1"><link rel="icon" href="{icon}">
        <link rel="stylesheet" href="{base}"><link rel="stylesheet" href="{site}"><style>{style}</style>"#,
        title = escape(title),
        icon = brand.logo_url.as_deref().map_or_else(|| assets::url("styles/icon.svg"), escape),
        base = assets::url("styles/base.css"),
        site = assets::url("styles/knowledge/public-site.css"),
        style = brand.style(),
    )
}

fn company(visit: &Visit, brand: &Brand) -> String {
    let logo = brand.logo_url.as_ref().map(|url| format!(r#"<img src="{}" alt="">"#, escape(url)));
    let site = visit.text(text!("help_centre.title"));
    let names = match brand.name.as_str() {
        "" => format!("<strong>{site}</strong>"),
        name => format!("<strong>{}</strong> <span>{site}</span>", escape(name)),
    };
    let home = escape(&visit.relative.home(&visit.language));
    format!(r#"<a class="company" href="{home}">{}{names}</a>"#, logo.unwrap_or_default())
}

fn chat(visit: &Visit, key: &str) -> String {
    format!(
        r#"<footer><h2>{heading}</h2><a href="/chat/{key}?language={language}" data-opens-chat="{key}">{verb}</a></footer>
        <script src="/widget.js" data-chat="{key}" data-theme="light" async></script>
        <script type="module" src="{script}"></script>"#,
        heading = visit.text(text!("help_centre.more_help")),
        key = escape(key),
        language = escape(&visit.language),
        verb = visit.text(text!("help_centre.chat")),
        script = assets::url("widget/help-centre.js"),
    )
}
