//! Sanitises HTML, with one allow-list for customers, and stricter ones for agents and for quoted e-mails.

use super::{inline_style, style_sheet};
use ammonia::{Builder, UrlRelative};
use std::borrow::Cow;
use std::sync::LazyLock;

/// The only style that an agent's HTML may bring. The editor writes it for each level of indentation.
pub(super) const INDENT_STYLE: &str = "margin-left:40px";
/// Mail programs ignore style sheets, so each element of a reply gets its style from here.
pub(super) const TABLE_STYLE: &str = "border-collapse:collapse;margin:8px 0";
const CELL_STYLE: &str = "border:1px solid #bbb;padding:4px 8px";
const HEADER_CELL_STYLE: &str = "border:1px solid #bbb;padding:4px 8px;background:rgba(128,128,128,.12)";
pub(crate) const QUOTE_STYLE: &str = "margin:0 0 0 .8ex;border-left:1px solid #ccc;padding-left:1ex";
const SPAN_MAX: u16 = 1000;
const IMAGE_WIDTH_MAX: u16 = 4000;

static CUSTOMERS: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut cleaner = Builder::default();
    cleaner
        .add_tags(["font", "tfoot", "big", "section", "main", "address"])
        .add_clean_content_tags(["title"])
        .add_generic_attributes(["style", "class", "id", "dir"])
        .add_generic_attributes(["align", "valign", "bgcolor", "color", "width", "height"])
        .add_tag_attributes("table", ["border", "cellpadding", "cellspacing"])
        .add_tag_attributes("font", ["face", "size"])
        .add_tag_attributes("ol", ["type"])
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
        .add_tags(["s", "strike", "del", "sup", "sub", "blockquote"])
        .add_tags(["table", "caption", "thead", "tbody", "tfoot", "tr", "th", "td"])
        .add_clean_content_tags(["title"])
        .generic_attributes([].into())
        .tag_attributes([("a", ["href"].into()), ("img", ["src", "alt", "width"].into())].into())
        .add_tag_attributes("div", ["style"])
        .add_tag_attributes("ol", ["start", "type"])
        .add_tag_attributes("td", ["colspan", "rowspan", "align"])
        .add_tag_attributes("th", ["colspan", "rowspan", "align"])
        .set_tag_attribute_value("table", "style", TABLE_STYLE)
        .set_tag_attribute_value("td", "style", CELL_STYLE)
        .set_tag_attribute_value("th", "style", HEADER_CELL_STYLE)
        .set_tag_attribute_value("blockquote", "style", QUOTE_STYLE)
        .set_tag_attribute_value("img", "style", "max-width:100%")
        .url_schemes(["https", "http", "mailto", "tel", "cid"].into())
        .url_relative(UrlRelative::Deny)
        .link_rel(None)
        .attribute_filter(|element, attribute, value| {
            let stays = match attribute {
                "href" => is_link(value),
                "src" => is_inline_image(value),
                "style" if element == "div" => value == INDENT_STYLE,
                "colspan" | "rowspan" => is_number(value, SPAN_MAX),
                "width" => is_number(value, IMAGE_WIDTH_MAX),
                "start" => is_number(value, u16::MAX),
                "type" => matches!(value, "a" | "A" | "i" | "I"),
                "align" => matches!(value, "left" | "center" | "right"),
                _ => true,
            };
            stays.then_some(Cow::Borrowed(value))
        });
    cleaner
});

static QUOTES: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut cleaner = Builder::default();
    cleaner
        .add_tags(["font", "tfoot", "section", "main", "address"])
        .rm_tags(["img", "map", "area"])
        .add_clean_content_tags(["title"])
        .generic_attributes(["style", "dir", "align", "valign", "bgcolor", "color"].into())
        .add_tag_attributes("table", ["border", "cellpadding", "cellspacing", "role"])
        .add_tag_attributes("ol", ["type"])
        .url_schemes(["https", "http", "mailto", "tel"].into())
        .url_relative(UrlRelative::Deny)
        .link_rel(None)
        .attribute_filter(|_, attribute, value| match attribute {
            "style" => Some(inline_style::for_quote(value)).filter(|kept| !kept.is_empty()).map(Cow::Owned),
            _ => Some(Cow::Borrowed(value)),
        });
    cleaner
});

/// Removes scripts, forms, frames and relative URLs from a customer's HTML. Links open in a new window.
#[must_use]
pub fn clean(html: &str) -> String {
    style_sheet::of(html) + &clean_body(html)
}

/// Sanitises an agent's HTML, keeping only emphasis, links, lists, paragraphs, quotes, indents, tables and the message's
/// own images.
#[must_use]
pub fn clean_reply(html: &str) -> String {
    AGENTS.clean(html).to_string()
}

/// Sanitises an e-mail for quoting under a reply. It loses its images, and every style that could affect the reply.
#[must_use]
pub fn clean_quote(html: &str) -> String {
    QUOTES.clean(html).to_string()
}

pub(super) fn clean_body(html: &str) -> String {
    CUSTOMERS.clean(html).to_string()
}

pub(super) fn is_link(address: &str) -> bool {
    has_scheme(address, &["https:", "http:", "mailto:", "tel:"])
}

fn is_number(value: &str, max: u16) -> bool {
    value.parse().is_ok_and(|number: u16| (1..=max).contains(&number))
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
