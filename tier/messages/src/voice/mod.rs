//! Phone calls as they are stored. The crate `voice` speaks SIP.

pub mod browser_phones;
mod call_guest;
pub(crate) mod call_record;
pub(crate) mod call_row;
pub mod callback_guards;
pub mod calls;
pub mod conferences;
pub mod emergency_notice;
pub(crate) mod forwarding;
pub mod prompts;
pub mod recordings;
pub mod sip_traces;
pub mod sms_links;
pub mod spoken;
