//! Blobs: the bytes of files, sealed in chunks under a key of their own, in rows or in a bucket.
//!
//! A blob is written before the record that refers to it, so no transaction holds more than a chunk. It expires unless
//! that record's transaction [keeps](keep) it.

mod blob;
mod read;
mod upkeep;
mod whole;
mod write;

pub use blob::{Blob, keep, release};
pub use read::Reader;
pub use upkeep::{offload, sweep};
pub use whole::write_whole;
pub use write::Writer;
