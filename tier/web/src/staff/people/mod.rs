//! The endpoints of the People screen, and of imports.

pub(crate) mod imports;
pub(crate) mod people;
pub(crate) mod people_in_bulk;
pub(crate) mod users;
