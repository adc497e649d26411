//! Sending e-mail by SMTP.

pub mod errors;
pub mod sender;
pub(super) mod session;
pub(super) mod system_mailer;
