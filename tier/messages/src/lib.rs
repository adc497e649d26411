//! The message store: contacts, threads, files, history and users, on SQLite or PostgreSQL.
//!
//! Functions that read take a [`Db`]; functions that write take a [`Tx`]. Every change of a thread or of its conversations
//! locks the thread's row first, which orders messages and decides races with a change of owner. This crate makes no calls
//! to the cluster: [`outbox`] holds the calls to make, and [`routing`] takes the cluster's decisions.

#[macro_use]
extern crate store;

pub mod address;
mod afterword;
pub mod agent;
pub mod arrivals;
pub mod attachments;
pub mod audit;
pub mod automations;
pub mod backlog;
pub mod backup;
pub mod blocks;
mod body;
pub mod bots;
mod call;
pub mod call_links;
pub mod calls;
pub mod claims;
pub mod connections;
pub mod consent;
pub mod contact_retention;
pub mod contacts;
pub mod conversations;
mod courtesy;
pub mod credentials;
pub mod customer;
pub mod customer_change;
pub mod daily_limits;
pub mod deliveries;
pub mod desks;
mod details;
pub mod domains;
mod endings;
pub mod entrances;
pub mod erasure;
mod error_texts;
pub mod evidence;
pub mod facts;
mod feed;
pub mod figures;
pub mod files;
pub mod firings;
pub mod flows;
mod folding;
pub mod guesses;
pub mod health;
pub mod held;
mod ids;
pub mod imports;
mod inbox;
pub mod ingest;
pub mod jobs;
mod lane;
pub mod letters;
mod lifecycle;
pub mod limits;
pub mod lines;
mod list_search;
pub mod lists;
pub mod live;
pub mod mentions;
pub mod message;
mod names;
mod notices;
mod obstacle;
pub mod occasion;
pub mod outbound;
pub mod outbox;
mod outlet;
mod passages;
pub mod people;
pub mod phones;
mod prepared;
mod provider_ids;
pub mod rate_limits;
pub mod ratings;
pub mod reach;
pub mod redaction;
pub mod refusals;
pub mod repair;
mod replays;
mod reply_counts;
pub mod resources;
pub mod restored;
pub mod round_trips;
pub mod routing;
pub mod runs;
mod schema;
mod senders;
pub mod sending;
pub mod sessions;
pub mod set_aside;
pub mod signals;
pub mod signatures;
pub mod signs;
pub mod silence;
pub mod snoozes;
pub mod subjects;
pub mod survey;
pub mod tags;
pub mod templates;
pub mod threads;
pub mod time_outs;
mod triggers;
pub mod unread;
pub mod updates;
pub mod users;
pub mod word_index;
pub mod workload;

pub use ids::{ContactId, ConversationId, ThreadId};
pub use schema::SCHEMA;
pub use store::{
    Bucket, BucketName, Clock, DAY_MS, Db, Error, Location, Result, Store, Tx, Wording, args, new_id, wording,
};
pub use store::{attendance, blobs, copy, leases, master, pool, rotation, seal, sql};

/// Opens and migrates a store. A new store gets a new key file, unless there is one.
pub async fn open(location: &Location, key_file: &std::path::Path, clock: Clock) -> Result<Store> {
    automations::start_counting();
    daily_limits::start_counting();
    firings::start_counting();
    message::start_counting();
    ratings::start_counting();
    runs::start_counting();
    set_aside::start_counting();
    let store = Store::open(&SCHEMA, location, key_file, clock).await?;
    let restored_at = restored::last_at(&store).await?;
    Ok(store.with_restore(restored_at))
}
