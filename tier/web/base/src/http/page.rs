//! The HTML of every page: its stylesheet, its first bundle and its first data.

use super::Request;
use super::assets::Site;
use axum::http::header;
use axum::response::{Html, IntoResponse, Response};
use serde_json::Value;
use texts::Language;

pub use super::assets::Entry;

const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:; connect-src 'self'; \
    media-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'self'";

pub struct Page<'a> {
    pub entry: Entry,
    pub data: Value,
    /// Other sites that may frame it, as sources of a Content-Security-Policy.
    pub ancestors: &'a str,
}

impl Page<'_> {
    pub fn render(&self, request: &Request) -> Response {
        let language = first_of(self.entry.languages(), request);
        let attribute = if self.entry.is_widget() {
            "data-texts=\"widget-\"".to_owned()
        } else {
            let (staff, widget) = (Language::STAFF_CODES.join(" "), Language::WIDGET_CODES.join(" "));
            format!("data-languages=\"{staff}\" data-widget-languages=\"{widget}\"")
        };
        let site = Site::latest();
        let icon = site.url("styles/icon.svg");
        let stylesheet = site.url(&self.entry.stylesheet_name());
        let script = site.url(&self.entry.bundle_name(language, self.entry.module()));
        // No text in the data can end its element.
        let data = self.data.to_string().replace('<', "\\u003c");
        let html = format!(
            "<!doctype html><html lang=\"{language}\" {attribute}><meta charset=\"utf-8\">\
             <title>Centralita</title><meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\
             <link rel=\"icon\" href=\"{icon}\"><link rel=\"stylesheet\" href=\"{stylesheet}\">\
             <script type=\"application/json\" id=\"data\">{data}</script><script type=\"module\" src=\"{script}\"></script>"
        );
        ([(header::CONTENT_SECURITY_POLICY, format!("{POLICY} {}", self.ancestors))], Html(html))
            .into_response()
    }
}

/// The language of a page for staff.
pub fn language(request: &Request) -> &'static str {
    first_of(Language::STAFF_CODES, request)
}

fn first_of(languages: &[&'static str], request: &Request) -> &'static str {
    let wishes = format!(
        "{},{},{}",
        request.query("language"),
        request.cookie("centralita_language"),
        request.header("accept-language")
    );
    let known = |wish: &str| {
        languages.iter().copied().find(|language| wish.trim().to_ascii_lowercase().starts_with(language))
    };
    wishes.split(',').find_map(known).unwrap_or(languages[0])
}
