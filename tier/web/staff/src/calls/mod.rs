//! The endpoints of calls whose audio passes through a media server.

pub(crate) mod browser_phones;
pub(crate) mod conferences;
pub(crate) mod prompts;
pub mod recordings;

use super::feature::Feature;

pub(super) const FEATURES: &[Feature] =
    &[browser_phones::FEATURE, conferences::FEATURE, prompts::FEATURE, recordings::FEATURE];
