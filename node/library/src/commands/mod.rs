//! The cluster's commands, one file each. The crate `commands` lists them together with `ctl` and the web tier's.
//!
//! No `run` is `async`, because the calling crate would compile all that it awaits a second time.

pub mod certs;
pub mod demo;
pub mod diagnostics;
pub mod doctor;
mod key_file;
pub mod restore;
pub mod serve;
pub mod time_of_day;
pub mod token;
