//! The endpoints of the Requests tab. Even reading needs the right to manage planning, because a request can say
//! why somebody is absent.

mod leave;
mod list;
mod swaps;

use super::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right::ManagePlanning;
use web_base::Caller;
use web_base::api::requests;
use workforce::requests::Decision;

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ManagePlanning]:
            "planning/requests" => list::get,
            "planning/requests/people" => list::choices,
            "planning/leave/review" => leave::review,
            "planning/leave/preview" => leave::preview,
            "planning/leave/enter" => leave::enter,
            "planning/leave/approve" => leave::approve,
            "planning/leave/decline" => leave::decline,
            "planning/leave/cancel" => leave::cancel,
            "planning/swaps/review" => swaps::review,
            "planning/swaps/approve" => swaps::approve,
            "planning/swaps/decline" => swaps::decline;
    },
    not_audited: &[
        "planning/requests",
        "planning/requests/people",
        "planning/leave/review",
        "planning/leave/preview",
        "planning/swaps/review",
    ],
    audit_subjects: &[
        ("planning/leave/enter", "/leave/dates/first_day"),
        ("planning/leave/enter", "/leave/dates/last_day"),
    ],
    with_large_body: &[],
};

requests! {
    pub(crate) struct ChosenScheduleRequest {
        id: String,
        /// The agent whose request it is, whom the audit log then names.
        agent: String,
        /// A note for the agent, which goes with a decision.
        answer: String,
    }
}

impl ChosenScheduleRequest {
    fn decision_by<'a>(&'a self, caller: &'a Caller) -> Decision<'a> {
        Decision { user: &caller.user.id, answer: &self.answer }
    }
}
