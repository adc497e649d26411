//! The API's resources and their handlers. The types are the API's own, so that the pages' and the store's can change.
//! The rules of access are not: each handler goes through the pages' handlers or the caller's checks.

pub(super) mod audit_log;
pub(super) mod case_messages;
pub(super) mod case_opening;
pub(super) mod cases;
pub(super) mod changes;
pub(super) mod companies;
pub(super) mod configuration;
pub(super) mod contacts;
pub(super) mod conversation_messages;
pub(super) mod conversations;
pub(super) mod files;
pub(super) mod flow_files;
pub(super) mod imports;
pub(super) mod knowledge;
pub(super) mod me;
pub(super) mod people;
pub(super) mod planning;
pub(super) mod recordings;
pub(super) mod reviews;
pub(super) mod roles;
pub(super) mod teams;
