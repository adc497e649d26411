//! Who customers are: contacts, their addresses, verification, blocks and opt-outs.

pub mod address;
pub mod backfill;
pub mod blocks;
pub mod contact_access;
pub mod contacts;
pub mod opt_outs;
pub mod sender_verification;
