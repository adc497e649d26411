//! What a thread lends to its rooms for one round of mixing.

use super::metrics::Counts;
use super::udp::DATAGRAM_BYTES_MAX;
use std::time::Instant;

pub(super) const TICKS_PER_SECOND: u32 = 50;

/// The datagrams that are read for one participant in a tick, so that a flood at one port does not delay other calls.
pub(super) const DATAGRAMS_MAX: usize = 64;

pub(super) struct Tick<'a> {
    pub now: Instant,
    /// The next tick is due already. Each participant then gives only one packet, as it would have without the stall,
    /// so that its jitter buffer does not overflow.
    pub is_late: bool,
    pub is_draining: bool,
    pub counts: &'a mut Counts,
    pub incoming: [u8; DATAGRAM_BYTES_MAX],
    pub outgoing: Vec<u8>,
}

impl<'a> Tick<'a> {
    pub(super) fn new(now: Instant, is_late: bool, is_draining: bool, counts: &'a mut Counts) -> Self {
        Self { now, is_late, is_draining, counts, incoming: [0; DATAGRAM_BYTES_MAX], outgoing: Vec::new() }
    }
}
