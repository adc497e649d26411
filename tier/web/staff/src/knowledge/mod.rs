//! The endpoints of the Knowledge screen, and of assistance at the desk.

pub mod articles;
pub(crate) mod assistance;
pub(crate) mod help_centre;
pub(crate) mod imports;
pub(crate) mod insights;
pub(crate) mod settings;

use super::feature::Feature;

pub(super) const FEATURES: &[Feature] = &[
    articles::FEATURE,
    assistance::FEATURE,
    help_centre::FEATURE,
    imports::FEATURE,
    insights::FEATURE,
    settings::FEATURE,
];
