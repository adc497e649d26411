//! Slack: posts by an incoming webhook, or by a bot with one thread for each conversation and channel.

mod errors;
mod markup;
mod post;
mod response;
mod settings;
mod setup;

pub(crate) use errors::ERRORS;
pub(crate) use post::{Post, perform, prepare};
pub use settings::lacks_channel;
pub(crate) use settings::{FORM, check, check_credentials};
pub(crate) use setup::test;
