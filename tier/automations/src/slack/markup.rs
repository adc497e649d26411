//! Builds the text of a Slack post. The author's markup is kept, and the values of variables are escaped.

use crate::text::{self, ELLIPSIS};
use flows::rule::Context;

/// The length that Slack recommends. It truncates at 40,000.
const TEXT_MAX: usize = 4_000;
/// Marks the start of a value, so that a `<` just before it can be escaped. Values never contain control characters.
const GUARD: char = '\u{1}';

pub(super) fn filled(template: &str, context: &Context) -> String {
    let guarded = context.escaped(template, escape);
    // Otherwise the value `!channel` in `<{form.email}>` would mention the whole channel.
    let whole = text::printable(&guarded.replace(&format!("<{GUARD}"), "&lt;"));
    cut(whole.trim())
}

fn escape(value: &str) -> String {
    let escaped = text::printable(value).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let is_link = (value.starts_with("https://") || value.starts_with("http://")) && !value.contains('|');
    if is_link { escaped } else { format!("{GUARD}{escaped}") }
}

/// Truncates the text without splitting an entity.
fn cut(whole: &str) -> String {
    let cut = text::cut(whole, TEXT_MAX);
    let kept = cut.strip_suffix(ELLIPSIS).filter(|_| cut != whole);
    let is_open = |rest: &str| ["amp", "lt", "gt"].iter().any(|name| name.starts_with(rest));
    match kept.and_then(|kept| kept.rsplit_once('&')) {
        Some((before, rest)) if is_open(rest) => format!("{before}{ELLIPSIS}"),
        _ => cut,
    }
}
