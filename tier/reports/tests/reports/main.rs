//! Reports over a store, on SQLite and on PostgreSQL.

#[macro_use]
#[allow(dead_code, reason = "the message store's own tests use the rest")]
#[path = "../../../messages/tests/store/harness.rs"]
mod harness;

mod asking;
mod dictionary;
mod figures;
mod lists;
mod recording;
mod sums;
mod zones;
