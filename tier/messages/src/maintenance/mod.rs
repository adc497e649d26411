//! Erasure, retention, backups, and what follows a restore.

pub mod backup;
pub mod contact_retention;
pub mod erasure;
pub mod held_messages;
pub mod removed_cases;
pub(crate) mod rerouting;
pub mod restore;
pub(crate) mod restore_mark;
pub mod restore_notice;
