//! The endpoints that set up and test touchpoints.

pub(crate) mod diagnostics;
pub(crate) mod entrances;
pub(crate) mod oauth;
pub(crate) mod profiles;
pub(crate) mod round_trips;
pub(crate) mod test_call;
