//! The HTML of messages: cleaned for a frame, whose sandbox is the second guard, or turned into text.

mod clean;
mod effort;
mod fold;
mod limits;
mod sheet;
mod text;
pub(crate) mod tokens;

pub use clean::{clean, clean_answer};
pub use fold::clean_folded;
pub use limits::{BYTES_MAX, fits};
pub use text::to_text;
