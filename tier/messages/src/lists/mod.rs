//! Lists of conversations, and the indexes that they are searched by.

pub mod conversation_lists;
pub mod desk_summaries;
pub mod index_queue;
mod latest_messages;
pub mod list_search;
pub mod word_index;
