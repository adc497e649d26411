//! Sanitises the HTML of messages, or converts it to text. The pages show it in a sandboxed frame as a second defence.

mod formats;
mod inline_style;
mod limits;
mod parse_cost;
mod quotes;
mod rich_text;
mod sanitise;
mod style_sheet;
mod table;
mod text;
pub(crate) mod tokens;

pub use limits::{BYTES_MAX, fits};
pub use quotes::clean_folded;
pub use rich_text::rich_text;
pub use sanitise::{clean, clean_quote, clean_reply};
pub use text::to_text;

pub(crate) use sanitise::QUOTE_STYLE;
