//! Lists of conversations, and the indexes that they are searched by.

pub mod conversation_lists;
pub(crate) mod inbox;
pub(crate) mod list_search;
pub mod word_index;
