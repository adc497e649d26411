//! Reading a mailbox by IMAP.

pub(super) mod imap;
pub mod imap_errors;
pub(super) mod inbox;
pub(super) mod listen;
pub(super) mod sent_copy;
