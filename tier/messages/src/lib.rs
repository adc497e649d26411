//! The message store: contacts, threads, files, history and users, on SQLite or PostgreSQL.
//!
//! Functions that read take a [`Db`]; functions that write take a [`Tx`]. Every change of a thread or of its conversations
//! locks the thread first, which orders messages and decides races with a change of owner. This crate makes no calls
//! to the cluster: [`delivery::outbox`] holds the calls to make, and [`conversations::routing_events`] takes the cluster's decisions.
//!
//! | folder | what it holds |
//! | --- | --- |
//! | [`base`] | ids, limits, the schema, signals, text folding and the job queue |
//! | [`accounts`] | accounts and domains: settings, daily limits and the audit log |
//! | [`staff`] | users, sessions, signatures and reply templates |
//! | [`organisation`] | teams, roles and their rights, statuses and API keys |
//! | [`customers`] | contacts, their addresses, verification, blocks and opt-outs |
//! | [`touchpoints`] | the settings, credentials and health of numbers, mailboxes, chats and apps |
//! | [`conversations`] | threads and conversations, from their start to their rating |
//! | [`cases`] | a customer's matter across conversations, with its SLA deadlines |
//! | `thread_cache` | the state of threads in memory, and its versions |
//! | [`content`] | messages and their files, and redaction |
//! | [`delivery`] | how messages come in from customers and go out to them |
//! | [`lists`] | lists of conversations, and their search indexes |
//! | [`voice`] | the stored state of phone calls |
//! | [`self_service`] | flows, their runs, and bots |
//! | [`automations`] | rules, their runs, and connections to other systems |
//! | [`quality`] | the texts of quality reviews, and their erasure |
//! | [`reporting`] | the data that reports and the live view read |
//! | [`imports`] | companies, contacts and cases from other systems |
//! | [`change_feed`] | the changes by which other programs keep a copy |
//! | [`maintenance`] | erasure, retention, backups and restores |
//!
//! The folders share one transaction, so they import each other. The modules within them form no import cycle, which
//! `tests/store/imports.rs` checks.

pub mod accounts;
pub mod automations;
pub mod base;
pub mod cases;
pub mod change_feed;
pub mod content;
pub mod conversations;
pub mod customers;
pub mod delivery;
pub mod imports;
pub mod lists;
pub mod maintenance;
pub mod organisation;
pub mod quality;
pub mod reporting;
pub mod self_service;
pub mod staff;
mod thread_cache;
pub mod touchpoints;
pub mod voice;

#[macro_use]
extern crate store;

pub use base::ids::{CaseId, ContactId, ConversationId, ThreadId};
pub use base::schema::SCHEMA;
pub use store::cache::{Doubt, Memory};
pub use store::{
    Bucket, BucketName, Clock, DAY_MS, Db, Error, Location, Patience, Result, Store, Tx, Wording, Write,
    args, new_id, transact, values, wording,
};
pub use store::{blobs, copy, encryption, fair_pool, key_rotation, leases, master_key, online_status, sql};

/// Opens and migrates a store. A new store gets a new key file, unless there is one.
pub async fn open(location: &Location, key_file: &std::path::Path, clock: Clock) -> Result<Store> {
    automations::rules::start_counting();
    accounts::daily_limits::start_counting();
    automations::rule_runs::start_counting();
    cases::metrics::start_counting();
    content::message::start_counting();
    conversations::ratings::start_counting();
    self_service::runs::start_counting();
    delivery::set_aside::start_counting();
    Store::open(&SCHEMA, location, key_file, clock).await
}

/// Makes up for lost signals. An instance that serves calls it every second.
pub async fn refresh_caches(store: &Store) -> Result {
    store.refresh_caches(thread_cache::upkeep::remove_outdated(store)).await
}
