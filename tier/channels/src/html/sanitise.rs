//! Sanitises HTML, with one allow-list for customers and a stricter one for agents.

use super::style_sheet;
use ammonia::{Builder, UrlRelative};
use std::borrow::Cow;
use std::sync::LazyLock;

static CUSTOMERS: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut cleaner = Builder::default();
    cleaner
        .add_tags(["font", "tfoot", "big", "section", "main", "address"])
        .add_clean_content_tags(["title"])
        .add_generic_attributes(["style", "class", "id", "dir"])
        .add_generic_attributes(["align", "valign", "bgcolor", "color", "width", "height"])
        .add_tag_attributes("table", ["border", "cellpadding", "cellspacing"])
        .add_tag_attributes("font", ["face", "size"])
        .add_tag_attributes("hr", ["data-marker"])
        .url_schemes(["https", "http", "mailto", "tel", "data", "cid"].into())
        .url_relative(UrlRelative::Deny)
        .link_rel(None)
        .set_tag_attribute_value("a", "target", "_blank")
        .attribute_filter(|_, attribute, value| {
            let stays = match attribute {
                "href" => is_link(value),
                "src" => is_inline_image(value) || has_scheme(value, &["https:", "http:", "data:"]),
                _ => true,
            };
            stays.then_some(Cow::Borrowed(value))
        });
    cleaner
});

static AGENTS: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut cleaner = Builder::default();
    cleaner
        .tags(["b", "strong", "i", "em", "u", "a", "ul", "ol", "li", "p", "div", "br", "img"].into())
        .add_clean_content_tags(["title"])
        .generic_attributes([].into())
        .tag_attributes([("a", ["href"].into()), ("img", ["src", "alt"].into())].into())
        .url_schemes(["https", "http", "mailto", "tel", "cid"].into())
        .url_relative(UrlRelative::Deny)
        .link_rel(None)
        .attribute_filter(|_, attribute, value| {
            let stays = match attribute {
                "href" => is_link(value),
                "src" => is_inline_image(value),
                _ => true,
            };
            stays.then_some(Cow::Borrowed(value))
        });
    cleaner
});

/// Removes scripts, forms, frames and relative URLs from a customer's HTML. Links open in a new window.
#[must_use]
pub fn clean(html: &str) -> String {
    style_sheet::of(html) + &clean_body(html)
}

/// Sanitises an agent's HTML, keeping only emphasis, links, lists, paragraphs and the message's own images.
#[must_use]
pub fn clean_reply(html: &str) -> String {
    AGENTS.clean(html).to_string()
}

pub(super) fn clean_body(html: &str) -> String {
    CUSTOMERS.clean(html).to_string()
}

pub(super) fn is_link(address: &str) -> bool {
    has_scheme(address, &["https:", "http:", "mailto:", "tel:"])
}

fn is_inline_image(address: &str) -> bool {
    let number = address.strip_prefix("cid:").unwrap_or_default();
    !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())
}

fn has_scheme(address: &str, schemes: &[&str]) -> bool {
    let address = address.trim_start();
    schemes
        .iter()
        .any(|scheme| address.get(..scheme.len()).is_some_and(|start| start.eq_ignore_ascii_case(scheme)))
}
