//! Phone calls as they are stored. The crate `voice` speaks SIP.

pub(crate) mod call;
pub mod call_links;
pub mod calls;
