//! Reading a mailbox by IMAP.

pub(super) mod connection;
pub mod errors;
pub(super) mod inbox;
pub(super) mod listen;
pub(super) mod sent_copy;
