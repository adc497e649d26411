//! The endpoints of My schedule. They need a desk but no planning right, and act only for the caller's own agent.

pub mod calendar;
mod own_requests;
mod week;

use super::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right::UseDesk;

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk]:
            "my-week" => week::get,
            "my-week/save-wishes" => week::save_wishes,
            "my-week/create-link" => calendar::create_link,
            "my-week/revoke-link" => calendar::revoke_link,
            "my-week/ask-leave" => own_requests::ask_leave,
            "my-week/withdraw-leave" => own_requests::withdraw_leave,
            "my-week/swap-options" => own_requests::find_swaps,
            "my-week/ask-swap" => own_requests::ask_swap,
            "my-week/accept-swap" => own_requests::accept_swap,
            "my-week/decline-swap" => own_requests::decline_swap,
            "my-week/withdraw-swap" => own_requests::withdraw_swap;
    },
    not_audited: &["my-week", "my-week/swap-options"],
    audit_subjects: &[
        ("my-week/ask-leave", "/dates/first_day"),
        ("my-week/ask-leave", "/dates/last_day"),
        ("my-week/ask-swap", "/colleague"),
    ],
    with_large_body: &[],
};
