//! Random values from the operating system.

use tokio_rustls::rustls::crypto::ring;

pub fn bytes<const LEN: usize>() -> [u8; LEN] {
    let mut bytes = [0; LEN];
    ring::default_provider().secure_random.fill(&mut bytes).expect("the system has random numbers");
    bytes
}

/// A number from 0 to `end - 1`.
pub fn below(end: u64) -> u64 {
    u64::from_le_bytes(bytes()) % end
}
