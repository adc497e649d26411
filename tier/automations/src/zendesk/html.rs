//! A comment as HTML. Zendesk reads a plain `body` as Markdown, in which a customer could hide links and images.

use crate::text::ELLIPSIS;
use unicode_segmentation::UnicodeSegmentation;

/// Zendesk takes 64 KiB, which leaves room for the paragraph and the link.
pub(super) const COMMENT_BYTES_MAX: usize = 60_000;

/// Shows a text exactly as it is. Only `own_link`, the conversation's page, becomes a link.
pub(super) fn comment(text: &str, own_link: &str) -> String {
    let mut html = escape(text);
    if own_link.starts_with("http") {
        let link = escape(own_link);
        html = html.replacen(&link, &format!("<a href=\"{link}\">{link}</a>"), 1);
    }
    format!("<p>{html}</p>")
}

/// A text that grows too long is cut between two characters.
fn escape(text: &str) -> String {
    let mut html = String::new();
    for grapheme in text.graphemes(true) {
        let length_before = html.len();
        grapheme.chars().for_each(|character| push_escaped(&mut html, character));
        if html.len() > COMMENT_BYTES_MAX {
            html.truncate(length_before);
            return html + ELLIPSIS;
        }
    }
    html
}

fn push_escaped(html: &mut String, character: char) {
    match character {
        '&' => html.push_str("&amp;"),
        '<' => html.push_str("&lt;"),
        '>' => html.push_str("&gt;"),
        '"' => html.push_str("&quot;"),
        '\n' => html.push_str("<br>"),
        // HTML would drop this space.
        ' ' if html.ends_with(' ') || html.ends_with("<br>") => html.push_str("&nbsp;"),
        other => html.push(other),
    }
}
