//! Messages and their files, as they are stored and redacted.

pub mod attachments;
pub(crate) mod body;
pub(crate) mod courtesy;
pub mod files;
pub mod message;
pub(crate) mod passages;
pub mod redaction;
