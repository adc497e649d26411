//! The guests of a call: consulted colleagues, outside numbers, members of a conference, and supervisors.
//!
//! Staff store what they want. The call's switchboard follows it, and stores what the phones do.

mod locked_call;
pub mod lookups;
mod progress;
mod requests;

pub use crate::voice::call_guest::{Guest, Outcome, Role, heir, list};
pub use locked_call::LockedCall;
