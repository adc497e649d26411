//! The tier's database, SQLite or PostgreSQL: transactions, migrations, keys, files, jobs, leases and signals. It knows no message.
//!
//! Functions that read take a [`Db`]; functions that write take a [`Tx`]. The caller brings the [`schema::Schema`].

#[macro_use]
pub mod sql;

pub mod attendance;
pub mod blobs;
mod bucket;
mod clock;
pub mod copy;
mod db;
mod error;
mod id;
pub mod input;
pub mod jobs;
mod keys;
pub mod leases;
mod location;
pub mod master;
pub mod pool;
mod replay;
pub mod rotation;
pub mod schema;
pub mod seal;
pub mod signals;
mod store;
mod tx;

pub use bucket::{Bucket, BucketName};
pub use clock::{Clock, DAY_MS};
pub use db::Db;
pub use error::{Error, Result, Wording};
pub use id::new_id;
pub use keys::Keys;
pub use location::Location;
pub use replay::Replay;
pub use store::Store;
pub use tx::Tx;
