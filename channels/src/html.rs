//! The cleaning of a customer's HTML. Its route's sandbox is the second guard.

use ammonia::{Builder, UrlRelative};
use std::sync::LazyLock;

/// Bytes of a message's HTML.
pub const BYTES_MAX: usize = 2 << 20;
/// The parser's time grows with the square of the nesting.
const TAGS_MAX: usize = 10_000;

static CLEANER: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut cleaner = Builder::default();
    cleaner
        .add_tags(["font", "tfoot"])
        .add_clean_content_tags(["title"])
        .add_generic_attributes(["style", "dir", "align", "valign", "bgcolor", "color", "width", "height"])
        .add_tag_attributes("table", ["border", "cellpadding", "cellspacing"])
        .url_schemes(["https", "http", "mailto", "tel", "data"].into())
        .url_relative(UrlRelative::Deny)
        .link_rel(None)
        .set_tag_attribute_value("a", "target", "_blank")
        .attribute_filter(|_, attribute, value| {
            let is_embedded = value.trim_start().to_ascii_lowercase().starts_with("data:");
            (attribute != "href" || !is_embedded).then_some(value.into())
        });
    cleaner
});

/// Whether a document is within the limits for [`clean`].
#[must_use]
pub fn fits(html: &str) -> bool {
    html.len() <= BYTES_MAX && html.matches('<').count() - html.matches("</").count() <= TAGS_MAX
}

/// The same without scripts, forms, frames and addresses of our own origin. Links open in a new window.
#[must_use]
pub fn clean(html: &str) -> String {
    CLEANER.clean(html).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formatting_stays_and_all_that_acts_goes() {
        let link = |href: &str| format!(r#"<a{href} target="_blank">a</a>"#);
        for (html, expected) in [
            (r#"<p style="color:red" onclick="f()">a</p>"#, r#"<p style="color:red">a</p>"#),
            ("<title>t</title><script>f()</script><b>a", "<b>a</b>"),
            (r#"<meta http-equiv="refresh" content="0"><link rel="preconnect" href="https://a.test">"#, ""),
            (r#"<form action="https://a.test"><input>a</form><iframe src="/desk"></iframe>"#, "a"),
            (r#"<img src="/api/download/history">"#, "<img>"),
            (r#"<a href="https://a.test/">a</a>"#, &link(r#" href="https://a.test/""#)),
            (r#"<a href="javascript:f()">a</a>"#, &link("")),
            (r#"<a href=" DATA:text/html,a">a</a>"#, &link("")),
        ] {
            assert_eq!(clean(html), expected);
        }
    }

    #[test]
    fn deep_nesting_does_not_fit() {
        assert!(fits(&"<p>a</p>".repeat(TAGS_MAX)));
        assert!(!fits(&"<div>".repeat(TAGS_MAX + 1)));
    }
}
