//! The simulator's checks, which are independent of the code that they check.

mod call;
mod case;
mod coverage;
mod desk_notices;
mod domain_history;
mod evaluation;
mod event_state;
mod history;
mod lease;
mod r01;
mod r03;
mod r04;
mod r06;
mod r10;
mod r13;
mod r16;
mod r19;
mod read;
mod record;
mod replicas;
mod silent_sessions;
mod state;
mod stores;
#[cfg(test)]
mod tests;

pub use call::{Answer, Asked, Call, Outcome, Seat};
pub use desk_notices::{AgentSnapshot, DeskNotice, NoticeKind, ShownOffer};
pub use domain_history::{DomainHistory, InsertOutcome};
pub use history::{History, Opened};
pub(crate) use history::{now_ms, now_us};
pub use read::{Audit, ConversationSnapshot, Read, Stage};
pub use replicas::ReplicaChecks;
