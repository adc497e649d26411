//! The endpoints that set up and test touchpoints.

pub(crate) mod connect_timeout;
pub(crate) mod diagnostics;
pub(crate) mod oauth;
pub(crate) mod profiles;
pub(crate) mod settings;
pub(crate) mod test_call;
pub(crate) mod test_messages;
