//! Contacts. A merged contact keeps its threads, addresses and key, so a split restores it exactly.

pub mod bulk;
mod changes;
mod proven;
mod record;
pub mod related;
pub mod search;
pub(crate) mod unverified;
pub mod vouching;

pub use changes::*;
pub(crate) use proven::proved_contact;
pub use proven::proven_addresses;
pub use record::*;
