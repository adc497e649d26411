//! The link that a flow sends a caller by SMS, and the written conversation that follows it.
//!
//! A link joins two conversations for staff. It merges no contacts, and shows the customer nothing of the call.

mod follow_up;
mod sending;

pub(crate) use follow_up::note_referral;
pub use follow_up::{CallerKey, follow};
pub(crate) use sending::{Link, send};
