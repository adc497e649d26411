//! Validates the rich text that staff enter in settings, such as a signature.

use super::{clean_reply, to_text};
use crate::TEXT_MAX;
use store::{Result, validation as limits};

/// Checks the length of a rich text and sanitises it. Markup without any visible text becomes an empty string.
pub fn rich_text(what: &str, html: &str) -> Result<String> {
    limits::length(what, html, TEXT_MAX)?;
    let cleaned = clean_reply(html);
    Ok(if to_text(&cleaned).trim().is_empty() { String::new() } else { cleaned })
}
