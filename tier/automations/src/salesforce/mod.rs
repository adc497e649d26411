//! Salesforce: a conversation's case, and a contact's record.

mod api;
mod cases;
mod contacts;
mod errors;
mod settings;
mod setup;
mod soql;

pub(crate) use cases::{Upsert, perform, prepare};
pub(crate) use contacts::find;
pub(crate) use errors::ERRORS;
pub(crate) use settings::{FORM, check};
pub(crate) use setup::test;
