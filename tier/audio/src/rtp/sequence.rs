//! Follows a stream's sequence numbers, to recognise duplicates and to count losses.

/// After a larger step forwards, the sender has started to count anew (RFC 3550, appendix A.1).
const GAP_MAX: u16 = 3_000;
/// The same holds for a larger step backwards.
const WINDOW: u16 = u64::BITS as u16;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Order {
    Newest,
    Overtaken,
    Duplicate,
}

#[derive(Default)]
pub(super) struct Sequence {
    ssrc: Option<u32>,
    newest: u16,
    /// Bit `n` is set if the packet `n` before the newest has arrived.
    arrived: u64,
    pub(super) received: u64,
    pub(super) lost: u64,
}

impl Sequence {
    pub(super) fn note(&mut self, ssrc: u32, number: u16) -> Order {
        let is_same_stream = self.ssrc.replace(ssrc) == Some(ssrc);
        let behind = self.newest.wrapping_sub(number);
        if is_same_stream && behind < WINDOW {
            return self.note_earlier(1 << behind);
        }
        let ahead = number.wrapping_sub(self.newest);
        if is_same_stream && ahead <= GAP_MAX {
            self.arrived = self.arrived.unbounded_shl(ahead.into()) | 1;
            self.lost += u64::from(ahead - 1);
        } else {
            self.arrived = 1;
        }
        self.newest = number;
        self.received += 1;
        Order::Newest
    }

    fn note_earlier(&mut self, bit: u64) -> Order {
        if self.arrived & bit != 0 {
            return Order::Duplicate;
        }
        self.arrived |= bit;
        self.received += 1;
        self.lost = self.lost.saturating_sub(1);
        Order::Overtaken
    }
}
