//! Signing in.

pub mod oidc;
pub(crate) mod passwords;
pub(crate) mod second_factor;
pub(crate) mod session;
pub mod sign_in;
pub(crate) mod time_limits;

use crate::feature::{Feature, endpoints};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        OwnAccount:
            "me/session" => time_limits::ends,
            "me/second-factor" => second_factor::get,
            "me/second-factor/start" => second_factor::start,
            "me/second-factor/confirm" => second_factor::confirm,
            "me/second-factor/renew-codes" => second_factor::renew_recovery_codes,
            "me/second-factor/remove" => second_factor::remove;
    },
    not_audited: &["me/session", "me/second-factor", "me/second-factor/start"],
    audit_subjects: &[],
    with_large_body: &[],
};
