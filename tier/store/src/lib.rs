//! The tier's database, SQLite or PostgreSQL: transactions, migrations, keys, files, jobs, leases and signals. It knows no message.
//!
//! Functions that read take a [`Db`]; functions that write take a [`Tx`]. The caller brings the [`schema::Schema`].
//!
//! Inserts and updates bind their values by column name, through [`Write`].
//!
//! | folder | what it holds |
//! | --- | --- |
//! | [`sql`] | values, records, and the drivers for SQLite and PostgreSQL |
//! | [`schema`] | migrations and backfills |
//! | `db` | reads, within a transaction or without, and through the cache of settings |
//! | `transaction` | locking and planned transactions, and the batches that commit the latter |
//! | `write` | the builder of statements, and their merging for a batch |
//! | [`cache`] | the settings and rows that an instance keeps in memory |
//! | `store` | the open store, and its recovery when the database has gone back in time |
//! | [`jobs`] | the job queue, with its retries and rate limits |
//! | [`blobs`] | the encrypted contents of files |
//! | `bucket` | the client of an S3-compatible server, where blobs may be stored |
//! | `keys` | the master keys and their file |

#[macro_use]
pub mod sql;

pub mod blobs;
mod bucket;
pub mod cache;
mod clock;
pub mod copy;
mod db;
pub mod encryption;
mod error;
pub mod fair_pool;
mod id;
pub mod jobs;
pub mod key_rotation;
mod keys;
pub mod leases;
mod location;
pub mod master_key;
pub mod online_status;
pub mod schema;
pub mod signals;
mod store;
mod transaction;
pub mod validation;
mod write;

/// Boxes the future of an `async fn`, so that its own crate compiles it once. Otherwise each crate that awaits it
/// compiles a copy, with all that it awaits in turn. Use it on large functions that several crates reach. It
/// cannot take an argument such as `Scope<'_>`, which borrows without being a reference.
pub use async_recursion::async_recursion as boxed_future;
pub use bucket::{Bucket, BucketName};
pub use clock::{Clock, DAY_MS};
pub use db::{CachedReads, Db, Replay};
pub use error::{Error, Result, Wording};
pub use id::new_id;
pub use keys::Keys;
pub use location::Location;
pub use store::Store;
pub use transaction::batch::WriteLoad;
pub use transaction::{Attempt, Deferred, Patience, Tx};
pub use write::Write;
