//! Follows a source's sequence numbers, to recognise duplicates and to count losses.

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
    /// The newest number, with a count of its wraps in the upper half.
    pub(super) highest: u32,
    /// Bit `n` is set if the packet `n` before the newest has arrived.
    arrived: u64,
    pub(super) received: u64,
    pub(super) lost: u64,
}

impl Sequence {
    pub(super) fn note(&mut self, number: u16) -> Order {
        let has_started = self.received > 0;
        let behind = (self.highest as u16).wrapping_sub(number);
        if has_started && behind < WINDOW {
            return self.note_earlier(1 << behind);
        }
        let ahead = behind.wrapping_neg();
        if has_started && ahead <= GAP_MAX {
            self.arrived = self.arrived.unbounded_shl(ahead.into()) | 1;
            self.lost += u64::from(ahead - 1);
            self.highest = self.highest.wrapping_add(ahead.into());
        } else {
            self.arrived = 1;
            self.highest = number.into();
        }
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
