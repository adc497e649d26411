//! The message store: contacts, threads, files, history and users, on SQLite or PostgreSQL.
//!
//! Functions that read take a [`Db`]; functions that write take a [`Tx`]. Every change of a thread or of its conversations
//! locks the thread's row first, which orders messages and decides races with a change of owner. This crate makes no calls
//! to the cluster: [`outbox`] holds the calls to make, and [`routing`] takes the cluster's decisions.

#[macro_use]
pub mod sql;

pub mod address;
pub mod agent;
pub mod audit;
pub mod backup;
pub mod contacts;
pub mod conversations;
pub mod copy;
pub mod customer;
pub mod desks;
pub mod domains;
pub mod entrances;
pub mod erasure;
mod error;
pub mod feed;
pub mod guesses;
pub mod legs;
pub mod limits;
pub mod lists;
pub mod master;
pub mod message;
pub mod outbox;
pub mod reach;
pub mod repair;
pub mod resources;
pub mod restored;
pub mod routing;
mod schema;
pub mod seal;
pub mod search;
pub mod sessions;
pub mod signals;
mod store;
pub mod subjects;
pub mod templates;
pub mod threads;
pub mod tls;
pub mod users;
pub mod vouching;

pub use error::{Error, Result};
pub use store::{Db, Location, Store, Tx};

/// A day, in milliseconds.
pub const DAY_MS: i64 = 86_400_000;

/// Unix time in milliseconds.
#[must_use]
pub fn now() -> i64 {
    std::time::UNIX_EPOCH.elapsed().map_or(0, |since| since.as_millis() as i64)
}

/// A new id: a UUIDv7.
#[must_use]
pub fn new_id() -> String {
    uuid::Uuid::now_v7().to_string()
}
