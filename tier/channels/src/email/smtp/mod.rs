//! Sending e-mail by SMTP.

pub(super) mod postbox;
pub mod sender;
pub(super) mod smtp;
pub mod smtp_errors;
