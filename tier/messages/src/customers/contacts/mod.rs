//! Contacts. A merged contact keeps its threads, addresses and key, so a split restores it exactly.

pub mod browse;
pub mod bulk;
mod changes;
pub mod full_records;
pub(crate) mod labels;
mod record;
pub mod related;
pub mod search;
pub mod trusted_identity;
pub(crate) mod unverified;
mod verified;

pub use changes::*;
pub use record::*;
pub use verified::verified_addresses;
pub(crate) use verified::verified_contact;
