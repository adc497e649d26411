//! Erasure, retention, backups, and what follows a restore.

pub mod backup;
pub mod contact_retention;
pub mod erasure;
pub mod held;
pub(crate) mod replays;
pub mod restored;
