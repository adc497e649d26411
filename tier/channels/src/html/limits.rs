//! Rejects HTML that would take the sanitiser too much time or memory.

use super::parse_cost;
use super::tokens::{ATTRIBUTES_MAX, measure_tag};

/// The size limit of a message's HTML.
pub const BYTES_MAX: usize = 2 << 20;
/// Opening tags, and as many closing ones. For each, the parser may search all open elements.
const TAGS_MAX: usize = 10_000;
/// Bytes of all tags. One that seems to start within another counts too.
const TAG_BYTES_MAX: usize = 2 * BYTES_MAX;

/// Whether a document is within the limits for [`clean`](super::clean).
#[must_use]
pub fn fits(html: &str) -> bool {
    html.len() <= BYTES_MAX
        && has_few_tags(html)
        && has_few_attributes(html)
        && parse_cost::is_within_limits(html)
}

fn has_few_tags(html: &str) -> bool {
    let closing = html.matches("</").count();
    closing <= TAGS_MAX && html.matches('<').count() - closing <= TAGS_MAX
}

/// It also looks into comments, sheets and values, since the parser may see them end earlier than we do.
fn has_few_attributes(html: &str) -> bool {
    let mut tag_bytes = 0;
    html.match_indices('<').filter_map(|(at, _)| measure_tag(&html[at..])).all(|tag| {
        tag_bytes += tag.bytes;
        tag_bytes <= TAG_BYTES_MAX && tag.attributes <= ATTRIBUTES_MAX
    })
}
