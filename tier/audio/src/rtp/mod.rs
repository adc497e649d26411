//! RTP streams (RFC 3550): a receiver turns packets into frames and keys, and a sender does the reverse.

mod jitter_buffer;
mod key_events;
mod packet;
mod receiver;
mod sender;
mod sequence;

pub use packet::Packet;
pub use receiver::Quality;
pub(crate) use receiver::Receiver;
pub(crate) use sender::Sender;
