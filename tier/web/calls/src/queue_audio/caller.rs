//! The part of a call's state that decides its queue audio.

use crate::situation::Situation;
use messages::conversations::conversation::Stage;
use messages::voice::calls::Direction;
use voice::decision::Progress;

/// Any change of it starts the announcements anew.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Caller {
    pub(super) domain: String,
    /// It is empty if the call has no queue.
    pub(super) queue: String,
    /// The call's id at the cluster.
    pub(super) routing: String,
    /// Whether the caller waits for an agent. A ringing phone does not end the wait.
    pub(super) is_waiting: bool,
    /// The caller's number, if this kind of call can become a callback.
    pub(super) callback_number: Option<String>,
}

impl Caller {
    /// `None` while the customer cannot hear anything.
    pub(super) fn of(situation: &Situation) -> Option<Self> {
        let state = &situation.call_state;
        let is_queued = state.is_open && matches!(state.stage, Stage::Queued | Stage::Offered);
        let is_alone = matches!(situation.progress, Progress::Waiting | Progress::RingingAgent(_));
        let is_new_call = state.call.direction == Direction::Inbound && !situation.has_talked;
        situation.is_customer_listening.then(|| Self {
            domain: state.domain.clone(),
            queue: situation.queue.clone().unwrap_or_default(),
            routing: state.routing.clone(),
            is_waiting: is_queued && is_alone && !situation.has_agent && !state.call.is_booked,
            callback_number: is_new_call.then(|| state.customer.number.clone()),
        })
    }
}
