//! The store on real databases. Each test runs on SQLite, and on a PostgreSQL of its own where that is installed.

#[macro_use]
mod harness;

mod addresses;
mod answers;
mod automations;
mod bots;
mod calls;
mod connections;
mod contacts;
mod conversations;
mod daily_limits;
mod data;
mod error_texts;
mod facts;
mod files;
mod identity;
mod imports;
mod inbox;
mod jobs;
mod migration;
mod provider_tests;
mod providers;
mod repair;
mod runs;
mod search;
mod set_aside;
mod spellings;
mod throttle;
mod transactions;
