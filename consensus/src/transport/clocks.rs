//! Estimates the peers' wall clock offsets from pings.

use bytes::{Buf, BufMut, Bytes, BytesMut};
use std::time::Duration;

/// A node tells its peers its wall clock this often.
pub const REPORT_EVERY: Duration = Duration::from_secs(1);

/// Bytes of a wall time: more than anything else has that stands after the records of a ping, and less than a record
/// together with that.
const WALL_BYTES: usize = 6;

/// Puts a wall time (Unix milliseconds) after what a ping says. Builds that do not know it read whole records alone, and pass
/// over what is left.
pub fn join(ping: &Bytes, wall_ms: u64) -> Bytes {
    let mut joined = BytesMut::with_capacity(ping.len() + WALL_BYTES);
    joined.put_slice(ping);
    joined.put_uint_le(wall_ms, WALL_BYTES);
    joined.freeze()
}

/// What a ping says in records of this many bytes, and the wall time after them, if there is one.
pub fn split(mut ping: Bytes, record_bytes: usize) -> (Bytes, Option<u64>) {
    if ping.len() % record_bytes < WALL_BYTES {
        return (ping, None);
    }
    let mut wall = ping.split_off(ping.len() - WALL_BYTES);
    (ping, Some(wall.get_uint_le(WALL_BYTES)))
}

/// By how many milliseconds one wall clock is ahead of another.
pub fn ahead_ms(wall_ms: u64, of_ms: u64) -> i64 {
    let by = i64::try_from(wall_ms.abs_diff(of_ms)).unwrap_or(i64::MAX);
    if wall_ms < of_ms { -by } else { by }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wall_time_is_told_beside_what_is_led() {
        // With and without the four bytes that may stand after the records.
        for bytes in [0, 4, 12, 16, 24, 28] {
            let ping = Bytes::from(vec![7; bytes]);
            assert_eq!(split(ping.clone(), 12), (ping.clone(), None), "as former builds say it");
            assert_eq!(split(join(&ping, 1_700_000_000_000), 12), (ping, Some(1_700_000_000_000)));
        }
        assert_eq!((ahead_ms(5, 3), ahead_ms(3, 5), ahead_ms(u64::MAX, 0)), (2, -2, i64::MAX));
    }
}
