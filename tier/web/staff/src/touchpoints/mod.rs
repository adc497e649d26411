//! The endpoints that set up and test touchpoints.

pub(crate) mod connect_timeout;
pub mod diagnostics;
pub mod oauth;
pub(crate) mod profiles;
pub mod settings;
pub(crate) mod test_call;
pub(crate) mod test_messages;
