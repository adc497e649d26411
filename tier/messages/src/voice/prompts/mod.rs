//! What callers hear: the library of prompts, the audio that is made from texts, and the settings of queues.

pub mod library;
mod lookup;
pub mod made;
mod prompt;
pub mod queue_audio;
pub mod queue_sentences;
pub mod speech;
mod storage;
pub mod uses;

pub use lookup::{find, names, require};
pub use prompt::{Prompt, Reference, SAMPLES_PER_SECOND, Sentence, Source, checked_language};
pub use storage::{ACCOUNT_MINUTES_MAX, PROMPT_MINUTES_MAX, audio, check_length, samples_of_account};
