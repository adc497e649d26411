//! Daily limits on what costs money or reputation, for each touchpoint, bot, connection and domain. A day is one of UTC.
//!
//! A limit stops only what the company sends or asks for. It never stops a customer's text or call from coming in.

mod counting;
mod kind;
mod settings;
mod uses;

pub(crate) use counting::start_counting;
pub use counting::{Spending, expire, spend, spend_now, spend_now_from};
pub use kind::{Kind, Limit};
pub use settings::{Change, Entry, list, reached, reached_until, save};
pub(crate) use uses::{
    admit_automatic, admit_call, admit_flow_messages, admit_mail, count_call_minutes, require_agent_messages,
    require_agents_call, require_call,
};
pub use uses::{admit_own_call, count_minutes, require_upload};
