//! Limits on input, and their checks.

pub use channels::{FILE_BYTES_MAX, FILES_MAX, STREAMED_BYTES_MAX, TEXT_MAX};
pub use store::validation::*;

/// The most earlier messages that an app may bring along.
pub const EARLIER_MAX: usize = 200;
/// The most addresses of a contact.
pub const ADDRESSES_MAX: usize = 50;
/// The most contacts that are merged into one.
pub const MERGED_MAX: usize = 500;
/// The most rows of a page.
pub const PAGE: usize = 100;
/// The most tags in a domain's list.
pub const LISTED_TAGS_MAX: usize = 200;
/// The most tags of a conversation.
pub const TAGS_MAX: usize = 20;
/// The most characters of a tag.
pub const TAG_MAX: usize = 40;
