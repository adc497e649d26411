//! Contacts: their addresses, their identity, and how they are found.

pub mod addresses;
mod backfill;
mod contacts;
mod identity;
mod indexing;
mod search;
mod spellings;
