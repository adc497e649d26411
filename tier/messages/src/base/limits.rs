//! Limits on input, and their checks.

pub use channels::{FILE_BYTES_MAX, FILES_MAX, STREAMED_BYTES_MAX, TEXT_MAX};
pub use store::validation::*;

/// Earlier messages that an app may bring along.
pub const EARLIER_MAX: usize = 200;
/// Addresses of a contact.
pub const ADDRESSES_MAX: usize = 50;
/// Contacts that are merged into one.
pub const MERGED_MAX: usize = 500;
/// Rows of a page.
pub const PAGE: usize = 100;
/// Tags in a domain's list.
pub const LISTED_TAGS_MAX: usize = 200;
/// Tags of a conversation.
pub const TAGS_MAX: usize = 20;
/// Characters of a tag.
pub const TAG_MAX: usize = 40;
