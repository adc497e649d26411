//! Runs: the state of one conversation in its flow, and the state machine that advances it.

mod effect;
mod input;
pub(crate) mod machine;
mod prompt;
mod recording;
pub(crate) mod state;

pub use crate::steps::callback::keeps_place;
pub use effect::{ActionRequest, Effect, LookUpRequest, OutgoingMessage, Request};
pub use input::{Input, Response};
pub use machine::{UnexpectedInput, step};
pub use prompt::Prompt;
pub use recording::{Entry, Recording};
pub use state::{Awaited, Ending, Outcome, Passage, Place, Run};
