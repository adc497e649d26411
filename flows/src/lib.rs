//! Flows: the steps that serve a customer before an agent does.

pub mod limits;
pub mod reply;
