//! The people who work in the centre: their sign-ins, desks, signatures and reply templates.

pub mod desks;
pub mod guesses;
pub mod imports;
pub mod people;
pub mod phones;
pub mod sessions;
pub mod signatures;
pub mod subjects;
pub mod templates;
pub mod users;
