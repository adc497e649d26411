//! Who customers are: contacts, companies, their fields and addresses, verification, blocks and opt-outs.

pub mod address;
pub mod backfill;
pub mod blocks;
pub mod companies;
pub mod contact_access;
pub mod contacts;
pub mod custom_fields;
pub mod opt_outs;
pub mod sender_verification;
