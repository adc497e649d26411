//! Checks the metrics ring buffer under every interleaving and stale read that loom can produce.

#[path = "../src/metrics/ring_buffer.rs"]
mod source;

mod sync {
    pub use loom::sync::atomic::AtomicUsize;

    /// Weaker than crossbeam's: loom fails on any two accesses that the ring itself has not ordered.
    pub struct AtomicCell<T>(loom::cell::Cell<T>);

    impl<T> AtomicCell<T> {
        pub fn new(value: T) -> Self {
            Self(loom::cell::Cell::new(value))
        }

        pub fn swap(&self, value: T) -> T {
            self.0.replace(value)
        }
    }
}

#[test]
fn every_accepted_value_is_read_once_and_in_order() {
    for capacity in [1, 2] {
        loom::model(move || {
            let (mut writer, mut reader) = source::ring(capacity);
            assert!(writer.push(0));
            let writing = loom::thread::spawn(move || (1..=3).filter(|value| writer.push(*value)).collect());
            let mut read: Vec<u8> = (0..3).filter_map(|_| reader.pop()).collect();
            let accepted: Vec<u8> = writing.join().expect("the writer ends");
            read.extend(std::iter::from_fn(|| reader.pop()));
            assert_eq!(read, [vec![0], accepted].concat());
        });
    }
}

#[test]
fn a_full_ring_refuses_until_it_is_read() {
    loom::model(|| {
        let (mut writer, mut reader) = source::ring(2);
        assert_eq!([1, 2, 3].map(|value| writer.push(value)), [true, true, false]);
        assert_eq!(reader.pop(), Some(1));
        assert!(writer.push(4));
        assert_eq!([(); 3].map(|()| reader.pop()), [Some(2), Some(4), None]);
    });
}
