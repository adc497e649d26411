//! The lifecycle of calls. A switchboard, the task that controls a voice touchpoint's phones, reads a call's
//! [`CallState`] and reports what the phones do.
//!
//! Each call has a thread of its own. The call ends when that thread closes, for any reason.

pub mod audio_quality;
mod call_state;
pub mod dialogs;
mod instance_ownership;
mod linked_conversations;
mod progress;
pub mod rooms;
mod routing_events;
mod start;

pub use crate::voice::call_record::{
    AudioProblem, AudioQuality, AudioSide, Call, Direction, End, Outcome, Side, State, get, lock,
};
pub use call_state::{CallState, Customer, call_state};
pub use instance_ownership::{
    claim, interrupt_orphans, interrupt_roomless_orphans, interrupt_unowned, release, unheld,
};
pub use linked_conversations::{FollowUpConversation, follow_ups};
pub use progress::{Progress, end, hold, note_attempt, note_refusal, report};
pub use routing_events::{Decision, follow};
pub(crate) use routing_events::{note_offer, note_owner};
pub use start::{
    Incoming, Outgoing, StartedCall, arrive, begin_outbound, count_test_call, is_calling, live_of,
    note_called,
};
