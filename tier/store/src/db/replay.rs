//! Work that a restored store may be doing for the second time.
//!
//! A transaction is a *replay* if its cause, such as a timer or an e-mail, lies before the last restore. The jobs that
//! it queues are replays too, so the mark reaches everything that follows from that cause.

/// The cause of a replay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Replay {
    /// The time at which the work would first have been done.
    pub original_at: i64,
}
