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
mod r01_single_owner;
mod r03_durability;
mod r04_valid_offers;
mod r06_final_states;
mod r10_waiting_age;
mod r13_exactly_one_end;
mod r16_idempotency;
mod r19_stale_epochs;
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
