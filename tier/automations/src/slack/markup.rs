//! A post's text: the author's markup works, and a value is only read.

use crate::text::{self, ELLIPSIS};
use flows::rule::Context;

/// Slack's advice. It cuts at 40,000.
const TEXT_MAX: usize = 4_000;
/// Stands before a value that an author's `<` must not open. No value keeps a control character.
const GUARD: char = '\u{1}';

pub(super) fn filled(template: &str, context: &Context) -> String {
    let guarded = context.escaped(template, escape);
    // In `<{form.email}>`, the value `!channel` would call everybody.
    let whole = text::printable(&guarded.replace(&format!("<{GUARD}"), "&lt;"));
    cut(whole.trim())
}

fn escape(value: &str) -> String {
    let escaped = text::printable(value).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let is_link = (value.starts_with("https://") || value.starts_with("http://")) && !value.contains('|');
    if is_link { escaped } else { format!("{GUARD}{escaped}") }
}

/// Never within an entity.
fn cut(whole: &str) -> String {
    let cut = text::cut(whole, TEXT_MAX);
    let kept = cut.strip_suffix(ELLIPSIS).filter(|_| cut != whole);
    let is_open = |rest: &str| ["amp", "lt", "gt"].iter().any(|name| name.starts_with(rest));
    match kept.and_then(|kept| kept.rsplit_once('&')) {
        Some((before, rest)) if is_open(rest) => format!("{before}{ELLIPSIS}"),
        _ => cut,
    }
}
