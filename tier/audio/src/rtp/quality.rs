//! What is measured of the packets that a participant sends us.

use std::ops::Add;
use std::time::Duration;

/// The totals of a participant's packets since it joined.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Counts {
    /// Duplicates are not counted.
    pub received: u64,
    /// The gaps in its sequence numbers. This falls again when a missing packet arrives.
    pub lost: u64,
    /// Those that were received too late to be played.
    pub late: u64,
    /// The sum of the changes in their time in transit, from one packet to the next.
    pub jitter_sum: Duration,
    /// The number of those changes.
    pub jitter_packets: u64,
}

impl Add for Counts {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            received: self.received + other.received,
            lost: self.lost + other.lost,
            late: self.late + other.late,
            jitter_sum: self.jitter_sum + other.jitter_sum,
            jitter_packets: self.jitter_packets + other.jitter_packets,
        }
    }
}

/// The present state of one source, as RTCP reports it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reception {
    /// The source's id.
    pub ssrc: u32,
    /// Its upper half counts how often the sequence number has wrapped.
    pub highest_sequence: u32,
    /// As in [`Counts`].
    pub received: u64,
    /// As in [`Counts`].
    pub lost: u64,
    /// That of the last packets.
    pub jitter: Duration,
    /// The audio that waits in the jitter buffer.
    pub delay_ms: u32,
}

/// All that is known of a participant's stream.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Quality {
    /// Of all its sources.
    pub counts: Counts,
    /// Of the source that has sent last.
    pub reception: Option<Reception>,
    /// Whether it has shown that it sends no packets while nobody speaks.
    pub suppresses_silence: bool,
}
