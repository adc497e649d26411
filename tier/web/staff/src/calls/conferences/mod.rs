//! The endpoints for consultations, conferences, transfers to guests, and supervisors on calls.

mod call_line;
mod guests;
mod monitoring;
mod views;

use crate::feature::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right::{MonitorCalls, UseDesk};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk]:
            "conferences/busy-agents" => views::busy_agents,
            "conferences/invite" => guests::invite,
            "conferences/merge" => guests::merge,
            "conferences/remove" => guests::remove,
            "conferences/transfer" => guests::transfer;
        [MonitorCalls]:
            "conferences/call-of-agent" => monitoring::call_of_agent,
            "conferences/listen" => monitoring::listen,
            "conferences/whisper" => monitoring::whisper,
            "conferences/join" => monitoring::join;
        [UseDesk, MonitorCalls]:
            "conferences/own" => views::own,
            "conferences/leave" => guests::leave;
    },
    not_audited: &[
        "conferences/busy-agents",
        "conferences/call-of-agent",
        "conferences/own",
        "conferences/merge",
        "conferences/remove",
    ],
    audit_subjects: &[],
    with_large_body: &[],
};
