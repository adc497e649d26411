//! Validates the rich text that staff enter in settings, such as a signature.

use super::{clean_reply, to_text};
use crate::TEXT_MAX;
use store::{Result, validation as limits};

/// Checks the length of a rich text and sanitises it. It has no files, so it loses its images. Markup without any visible
/// text becomes an empty string.
pub fn rich_text(what: &str, html: &str) -> Result<String> {
    limits::length(what, html, TEXT_MAX)?;
    let cleaned = without_images(&clean_reply(html));
    Ok(if to_text(&cleaned).trim().is_empty() { String::new() } else { cleaned })
}

/// In sanitised HTML, a `<` always starts a tag, and a `>` within an attribute is escaped.
fn without_images(html: &str) -> String {
    let mut parts = html.split("<img");
    let start = parts.next();
    start.into_iter().chain(parts.filter_map(|part| Some(part.split_once('>')?.1))).collect()
}

#[cfg(test)]
mod tests {
    use super::rich_text;

    #[test]
    fn a_picture_leaves_nothing_behind() {
        let html = r#"<p>Ana <img src="https://shop.test/logo.png" alt="a > b <img c"> &lt;img&gt;</p>"#;
        assert_eq!(rich_text("signature", html).unwrap(), "<p>Ana  &lt;img&gt;</p>");
    }
}
