//! The endpoints of the Knowledge screen, and of assistance at the desk.

pub mod articles;
pub(crate) mod assistance;
pub mod help_centre;
pub mod imports;
pub mod insights;
pub mod settings;

use super::feature::Feature;

pub(super) const FEATURES: &[Feature] = &[
    articles::FEATURE,
    assistance::FEATURE,
    help_centre::FEATURE,
    imports::FEATURE,
    insights::FEATURE,
    settings::FEATURE,
];
