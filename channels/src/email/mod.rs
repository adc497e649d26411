//! E-mail, by IMAP and SMTP.

pub mod read;
