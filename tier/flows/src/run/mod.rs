//! Runs: the state of one conversation in its flow, and the step that takes an input.

mod act;
mod bot;
mod call;
mod effect;
mod enter;
mod input;
mod look_up;
mod machine;
mod prompt;
mod question;
mod recording;
mod state;

pub use call::keeps_place;
pub use effect::{ActionRequest, Effect, LookUpRequest, Request, Speech};
pub use input::{Input, Response};
pub use machine::{Unfit, step};
pub use prompt::Prompt;
pub use recording::{Entry, Recording};
pub use state::{Awaited, Ending, Outcome, Passage, Place, Run};
