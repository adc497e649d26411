//! The life of calls. A switchboard reads a call's [`Standing`], moves its phones, and reports what they do.
//!
//! Each call has a thread of its own. The call ends when that thread closes, whoever closes it.

mod beginning;
mod decisions;
pub mod dialogs;
mod holders;
mod links;
mod progress;
mod standing;

pub use crate::voice::call::{Call, Direction, End, Outcome, Side, State, get};
pub use beginning::{
    Begun, Incoming, Outgoing, arrive, begin_outbound, count_test_call, is_calling, live_of, note_called,
};
pub use decisions::{Decision, follow};
pub(crate) use decisions::{note_offer, note_owner};
pub use holders::{claim, interrupt_deserted, interrupt_orphans, release, unheld};
pub use links::{Sequel, sequels};
pub use progress::{Progress, end, hold, note_attempt, note_refusal, report};
pub use standing::{Customer, Standing, standing};
