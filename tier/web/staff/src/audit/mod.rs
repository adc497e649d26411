//! The audit log: the entries of the pages' requests, and the screen that lists them.

pub(crate) mod entry;
pub mod list;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::ViewAuditLog;

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewAuditLog]:
            "audit" => list::page;
    },
    not_audited: &["audit"],
    audit_subjects: &[],
    with_large_body: &[],
};
