//! The endpoints of the History screen: downloads, and messages that were set aside.

pub mod export;
pub(crate) mod set_aside;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::ManageSetAside;

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ManageSetAside]:
            "set-aside" => set_aside::list,
            "set-aside/count" => set_aside::count,
            "set-aside/open" => set_aside::open,
            "set-aside/release" => set_aside::release,
            "set-aside/delete" => set_aside::delete;
    },
    not_audited: &["set-aside", "set-aside/count"],
    audit_subjects: &[],
    with_large_body: &[],
};
