//! The formats of articles. A body is Markdown, which [`to_html`] and [`to_plain_text`] show, and
//! [`files`] reads the files that people import.

pub mod files;
mod html;
mod links;
mod plain_text;
mod render;
mod size;
#[cfg(test)]
mod tests;

pub use links::{Reference, references};
pub use plain_text::to_plain_text;
pub use render::{heading_anchor, to_html, without_hidden_text};
pub use size::{TABLE_CELLS_MAX, is_nested_too_deeply, is_too_large};

use pulldown_cmark::{Options, Parser};

/// Parses the Markdown of articles: CommonMark with tables and strikethrough. Tables with too many cells stay text,
/// and a text that is nested too deeply gives no events. See [`is_too_large`].
pub fn parse(markdown: &str) -> Parser<'_> {
    let mut options = Options::ENABLE_STRIKETHROUGH;
    options.set(Options::ENABLE_TABLES, !size::has_too_many_cells(markdown));
    Parser::new_ext(if is_nested_too_deeply(markdown) { "" } else { markdown }, options)
}
