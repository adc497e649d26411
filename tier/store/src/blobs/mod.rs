//! Blobs: the bytes of files, encrypted in chunks under a key of their own, in rows or in a bucket.
//!
//! A blob is written before the record that refers to it, so no transaction holds more than a chunk. It expires unless
//! that record's transaction [keeps](keep) it.

mod blob;
mod maintenance;
mod read;
mod write;
mod write_inline;

pub use blob::{Blob, keep, release};
pub use maintenance::{offload, sweep};
pub use read::Reader;
pub use write::Writer;
pub use write_inline::write_whole;
