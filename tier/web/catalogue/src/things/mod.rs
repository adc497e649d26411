//! Reads the things of each kind, with their references.

pub(crate) mod automations;
pub(crate) mod calls;
pub(crate) mod cases;
pub(crate) mod desks;
pub(crate) mod fields;
pub(crate) mod knowledge;
pub(crate) mod organisation;
pub(crate) mod planning;
pub(crate) mod reporting;
pub(crate) mod routing;
