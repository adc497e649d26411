//! Reports over a store, on SQLite and on PostgreSQL.

#[macro_use]
#[allow(dead_code, reason = "the message store's own tests use the rest")]
#[path = "../../../messages/tests/store/harness.rs"]
mod harness;

mod aggregates;
mod comparisons;
mod custom_measures;
mod day_totals;
mod dictionary;
mod lists;
mod measures;
mod quality;
mod random_history;
mod recent_legs;
mod recording;
mod rounds;
mod support;
mod teams;
mod time_zones;
