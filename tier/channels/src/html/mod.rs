//! The HTML of messages: cleaned for a frame, whose sandbox is the second guard, or turned into text.

mod limits;
mod parse_cost;
mod quotes;
mod rich_text;
mod sanitise;
mod style_sheet;
mod text;
pub(crate) mod tokens;

pub use limits::{BYTES_MAX, fits};
pub use quotes::clean_folded;
pub use rich_text::rich_text;
pub use sanitise::{clean, clean_answer};
pub use text::to_text;
