//! The live view's picture of a domain, computed once for all who watch it at this instance.
//!
//! A domain has a board while it has watchers. The board's task computes a picture with the parts that they wish
//! for, and each watcher sends its page the rows that have changed and that it may see.

mod board;
pub(crate) mod capacity;
mod day;
mod painter;
mod picture;
mod rows;
mod sight;
mod table;

pub(crate) use board::{Boards, Watch};
pub(crate) use picture::{Period, Wish};
pub(crate) use sight::{Changes, Rights, Sight};
