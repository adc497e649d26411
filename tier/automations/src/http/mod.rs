//! Connections to any HTTP endpoint. Requests are signed as Standard Webhooks describes.

mod auth;
mod errors;
mod event;
pub mod occurrence;
mod settings;
mod webhook;

pub use auth::{Authorization, authorize};
pub(crate) use errors::{ERRORS, cause_of};
pub use event::WebhookEvent;
pub(crate) use settings::{FORM, check, check_credentials};
pub use settings::{SIGNING_SECRET, joined, new_signing_secret};
pub(crate) use webhook::{Webhook, perform, prepare, test};
