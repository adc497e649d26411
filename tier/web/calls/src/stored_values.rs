//! Converts the results of [`voice::decision`] into the store's types. Neither crate depends on the other.

use messages::voice::calls;
use voice::decision::{Outcome, Progress, Side};

pub(super) fn outcome(outcome: Outcome) -> calls::Outcome {
    match outcome {
        Outcome::Completed => calls::Outcome::Completed,
        Outcome::Abandoned => calls::Outcome::Abandoned,
        Outcome::Cancelled => calls::Outcome::Cancelled,
        Outcome::Busy => calls::Outcome::Busy,
        Outcome::NoAnswer => calls::Outcome::NoAnswer,
        Outcome::WrongNumber => calls::Outcome::WrongNumber,
        Outcome::Failed => calls::Outcome::Failed,
        Outcome::AgentUnreached => calls::Outcome::AgentUnreached,
        Outcome::Refused => calls::Outcome::Refused,
        Outcome::Closed => calls::Outcome::Closed,
        Outcome::Interrupted => calls::Outcome::Interrupted,
    }
}

pub(super) fn side(side: Side) -> calls::Side {
    match side {
        Side::System => calls::Side::System,
        Side::Customer => calls::Side::Customer,
        Side::Agent => calls::Side::Agent,
    }
}

pub(super) fn progress(progress: Progress) -> calls::Progress {
    match progress {
        Progress::Waiting => calls::Progress::Waiting,
        Progress::RingingAgent(agent) => calls::Progress::RingingAgent(agent),
        Progress::RingingCustomer => calls::Progress::RingingCustomer,
        Progress::Talking(agent) => calls::Progress::Talking(agent),
        Progress::Held => calls::Progress::Held,
    }
}
