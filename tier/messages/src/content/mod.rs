//! Messages and their files, as they are stored and redacted.

pub mod attachments;
pub(crate) mod body;
pub(crate) mod head;
pub mod message;
pub(crate) mod redacted_passages;
pub mod redaction;
pub(crate) mod thanks_detection;
pub mod uploads;
