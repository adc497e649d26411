//! Who customers are: contacts, their addresses, verification, blocks and opt-outs.

pub mod address;
pub mod blocks;
pub mod claims;
pub mod consent;
pub mod contacts;
pub mod reach;
pub mod repair;
