//! The log of automations. A firing is one run of a rule, or of a flow's step; a deed is one of its actions.
//!
//! This module has the rows, and [`crate::automations::automations`] works them off. A firing changes under its thread's lock.

mod deed;
mod firing;
mod request_keys;
mod seal;
mod state;
mod step;

pub use crate::automations::obstacle::Obstacle;
pub use deed::Deed;
pub use firing::Firing;
pub(crate) use firing::start_counting;
pub(crate) use request_keys::RequestKeys;
pub use seal::Seal;
pub(crate) use seal::forget_texts;
pub use state::State;
pub use step::{Step, queue_for_flow};
