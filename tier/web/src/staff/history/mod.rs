//! The endpoints of the History screens: contacts, downloads, personal data and messages that were set aside.

pub(crate) mod contacts;
pub(crate) mod export;
pub(crate) mod personal_data;
pub(crate) mod set_aside;
