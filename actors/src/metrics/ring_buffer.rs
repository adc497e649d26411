//! A bounded queue from one writer to one reader, neither of which ever waits.
//!
//! Crossbeam's own queues may spin on a preempted thread, and loom cannot look into them. `tests/ring_buffer.rs` runs this file
//! under loom.

use super::sync::{AtomicCell, AtomicUsize};
use crossbeam_utils::CachePadded;
use std::sync::Arc;
use std::sync::atomic::Ordering::{Acquire, Relaxed, Release};

/// The slots from `read` to `written` are the reader's, the others the writer's. Each side hands a slot over by a release
/// store of its own counter.
struct Ring<T> {
    slots: Box<[AtomicCell<Option<Box<T>>>]>,
    written: CachePadded<AtomicUsize>,
    read: CachePadded<AtomicUsize>,
}

pub(super) struct Writer<T>(Arc<Ring<T>>);
pub(super) struct Reader<T>(Arc<Ring<T>>);

pub(super) fn ring<T>(capacity: usize) -> (Writer<T>, Reader<T>) {
    assert!(capacity.is_power_of_two(), "the counters wrap around");
    let ring = Arc::new(Ring {
        slots: (0..capacity).map(|_| AtomicCell::new(None)).collect(),
        written: CachePadded::new(AtomicUsize::new(0)),
        read: CachePadded::new(AtomicUsize::new(0)),
    });
    (Writer(ring.clone()), Reader(ring))
}

impl<T> Writer<T> {
    /// Adds a value; `false` if the ring is full.
    #[must_use]
    pub(super) fn push(&mut self, value: T) -> bool {
        let Ring { slots, written, read } = &*self.0;
        let next = written.load(Relaxed);
        if next.wrapping_sub(read.load(Acquire)) == slots.len() {
            return false;
        }
        slots[next % slots.len()].swap(Some(Box::new(value)));
        written.store(next.wrapping_add(1), Release);
        true
    }
}

impl<T> Reader<T> {
    /// Takes the oldest value.
    pub(super) fn pop(&mut self) -> Option<T> {
        let Ring { slots, written, read } = &*self.0;
        let next = read.load(Relaxed);
        if next == written.load(Acquire) {
            return None;
        }
        let value = slots[next % slots.len()].swap(None);
        read.store(next.wrapping_add(1), Release);
        value.map(|value| *value)
    }
}
