//! The state of a call as its prompts, recording and conference follow it.

use messages::voice::calls::CallState;
use voice::decision::Progress;

#[derive(Debug, Clone, PartialEq)]
pub(super) struct Situation {
    /// As it was last read from the store.
    pub(super) call_state: CallState,
    pub(super) progress: Progress,
    /// The queue in which the call waits, or from which its agent took it.
    pub(super) queue: Option<String>,
    /// Whether the customer's line is answered and its audio is connected, so that a prompt would be heard.
    pub(super) is_customer_listening: bool,
    /// Whether an agent is on the phone for the customer, even if the two are not joined yet.
    pub(super) has_agent: bool,
    /// Whether the customer has talked to an agent.
    pub(super) has_talked: bool,
    /// Increases when the call moves to another media server.
    pub(super) room_generation: u32,
}
