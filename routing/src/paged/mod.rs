//! Paged copy-on-write collections. A copy costs one step per page, and the first change to an entry afterwards copies
//! its page.
//!
//! A snapshot is made from such a copy. With plain maps a shard of 100,000 agents and 200,000
//! conversations was held for 150 to 200 ms to be copied, which is as long as nobody got an offer.

mod fifo;
mod map;
mod page;

pub(crate) use fifo::Fifo;
pub(crate) use map::{PagedMap, Slot};
pub(crate) use page::Page;
