//! One cap on the bytes of all bodies in flight, of which each client gets a share.
//!
//! Large bodies leave a part of the cap to small ones, and a client's large ones do not count against its small ones.

use crate::lock;
use std::collections::HashMap;
use std::hash::{BuildHasher, Hash};
use std::sync::{Arc, Mutex};
use tokio::sync::Notify;

/// The largest body that counts as small.
pub const SMALL_BYTES_MAX: usize = 64 << 10;

/// The cap. Clones share it.
#[derive(Debug, Clone)]
pub struct Budget(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    cap_bytes: usize,
    ledger: Mutex<Ledger>,
    large_freed: Notify,
}

#[derive(Debug, Default)]
struct Ledger {
    bytes: usize,
    shares: HashMap<Share, usize>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Share {
    client: u64,
    is_large: bool,
}

/// Bytes of a [`Budget`], held until this is dropped.
#[derive(Debug)]
pub struct Room {
    budget: Budget,
    share: Share,
    bytes: usize,
}

impl Budget {
    /// A budget of so many bytes.
    #[must_use]
    pub fn new(cap_bytes: usize) -> Self {
        Self(Arc::new(Shared { cap_bytes, ledger: Mutex::default(), large_freed: Notify::new() }))
    }

    /// The part of a cap that one client's large bodies may take.
    #[must_use]
    pub const fn large_share(cap_bytes: usize) -> usize {
        cap_bytes / 4
    }

    /// The bytes that are held.
    #[must_use]
    pub fn held_bytes(&self) -> usize {
        lock(&self.0.ledger).bytes
    }

    /// Room for a body, unless the cap or the client's share is used up.
    #[must_use]
    pub fn take(&self, client: impl Hash, bytes: usize) -> Option<Room> {
        let cap = self.0.cap_bytes;
        let is_large = bytes > SMALL_BYTES_MAX;
        let all_max = if is_large { cap - cap / 4 } else { cap };
        let share_max = if is_large { Self::large_share(cap) } else { cap / 32 };

        let mut ledger = lock(&self.0.ledger);
        let share = Share { client: ledger.shares.hasher().hash_one(client), is_large };
        let own = ledger.shares.get(&share).copied().unwrap_or(0);
        if bytes > all_max.saturating_sub(ledger.bytes) || bytes > share_max - own {
            return None;
        }
        ledger.bytes += bytes;
        ledger.shares.insert(share, own + bytes);
        Some(Room { budget: self.clone(), share, bytes })
    }

    /// As [`Self::take`], but waits for large bodies to end. The caller sets the deadline.
    pub async fn wait(&self, client: impl Hash, bytes: usize) -> Room {
        loop {
            let freed = self.0.large_freed.notified();
            if let Some(room) = self.take(&client, bytes) {
                return room;
            }
            freed.await;
        }
    }
}

impl Room {
    /// Its size.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// Gives back all above so many bytes.
    pub fn shrink(&mut self, bytes: usize) {
        let freed = self.bytes.saturating_sub(bytes);
        self.bytes -= freed;
        let mut ledger = lock(&self.budget.0.ledger);
        ledger.bytes -= freed;
        let own = ledger.shares.remove(&self.share).unwrap_or(0) - freed;
        if own > 0 {
            ledger.shares.insert(self.share, own);
        }
        drop(ledger);
        if self.share.is_large {
            self.budget.0.large_freed.notify_waiters();
        }
    }
}

impl Drop for Room {
    fn drop(&mut self) {
        self.shrink(0);
    }
}
