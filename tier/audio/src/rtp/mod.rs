//! RTP streams (RFC 3550): a receiver turns packets into frames and keys, and a sender does the reverse.

mod jitter_buffer;
mod key_events;
mod packet;
mod quality;
mod receiver;
mod sender;
mod sequence;
mod source;

pub use packet::Packet;
pub use quality::{Counts, Quality, Reception};
pub(crate) use receiver::{Receiver, Voice};
pub(crate) use sender::Sender;
