//! The limits within which the cleaner is quick.

use super::tokens::{Tag, Token, tokens};

/// Bytes of a message's HTML.
pub const BYTES_MAX: usize = 2 << 20;
/// The parser's time grows with the square of the nesting.
const TAGS_MAX: usize = 10_000;
/// It also grows with the square of a tag's attributes.
const ATTRIBUTES_MAX: usize = 200;
/// The parser may copy every formatting element that was left open into each later element.
const COPIED_BYTES_MAX: usize = 64 << 20;
const ELEMENT_BYTES: usize = 200;
const FORMATTING: [&str; 14] =
    ["a", "b", "big", "code", "em", "font", "i", "nobr", "s", "small", "strike", "strong", "tt", "u"];

/// Whether a document is within the limits for [`clean`](super::clean).
#[must_use]
pub fn fits(html: &str) -> bool {
    html.len() <= BYTES_MAX
        && html.matches('<').count() - html.matches("</").count() <= TAGS_MAX
        && has_modest_tags(html)
}

fn has_modest_tags(html: &str) -> bool {
    let mut open: [Vec<usize>; FORMATTING.len()] = Default::default();
    let mut open_bytes = 0;
    let mut copied_bytes = 0;
    let formatting = |tag: Tag| FORMATTING.iter().position(|name| tag.is(name));
    for placed in tokens(html) {
        match placed.token {
            Token::Open(tag) | Token::Close(tag) if tag.attributes().count() > ATTRIBUTES_MAX => {
                return false;
            }
            Token::Open(tag) => {
                copied_bytes += open_bytes;
                if let Some(kind) = formatting(tag) {
                    let bytes = ELEMENT_BYTES + tag.source.len();
                    open[kind].push(bytes);
                    open_bytes += bytes;
                }
            }
            Token::Close(tag) => open_bytes -= formatting(tag).and_then(|kind| open[kind].pop()).unwrap_or(0),
            _ => {}
        }
    }
    copied_bytes <= COPIED_BYTES_MAX
}
