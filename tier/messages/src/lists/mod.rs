//! Lists of conversations, and the indexes that they are searched by.

pub(crate) mod inbox;
pub(crate) mod list_search;
pub mod lists;
pub mod word_index;
