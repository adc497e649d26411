//! Recordings of calls, voicemails, and their transcripts.
//!
//! Audio is stored as µ-law in [`parts`], each a blob whose key is encrypted with the contact's. Writers lock the
//! thread before the recording, and the recording before the account's [`usage`].

pub mod live;
pub mod parts;
pub mod removal;
mod row;
pub mod settings;
pub mod transcripts;
pub mod usage;

pub use row::{Kind, Recording, SAMPLES_PER_SECOND, State, TranscriptState, get, list, to_ms};
