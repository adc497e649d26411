//! The endpoints of the People screen, and of imports.

pub(crate) mod bulk;
pub(crate) mod bulk_desks;
pub(crate) mod bulk_queues;
pub mod changes;
pub mod form;
pub mod imports;
pub mod person;
pub mod queue_targets;
pub mod users;
