//! A memory budget for all request bodies in flight, with a share for each client and account.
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
    /// The hash of a client or an account.
    holder: u64,
    is_large: bool,
}

/// Bytes of a [`Budget`], held until this is dropped.
#[derive(Debug)]
pub struct Room {
    budget: Budget,
    share: Share,
    account_share: Option<Share>,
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
        self.take_within(None, client, bytes)
    }

    /// The same within the share of the client's account, if one is given.
    #[must_use]
    pub fn take_within(&self, account: Option<&str>, client: impl Hash, bytes: usize) -> Option<Room> {
        let cap = self.0.cap_bytes;
        let is_large = bytes > SMALL_BYTES_MAX;
        let all_max = if is_large { cap - cap / 4 } else { cap };
        let share_max = if is_large { Self::large_share(cap) } else { cap / 32 };
        let account_max = if is_large { cap / 2 } else { cap / 8 };

        let mut ledger = lock(&self.0.ledger);
        let hasher = ledger.shares.hasher();
        let share = Share { holder: hasher.hash_one(("client", client)), is_large };
        let account_share = account.map(|id| Share { holder: hasher.hash_one(("account", id)), is_large });
        let held = |share: Share| ledger.shares.get(&share).copied().unwrap_or(0);
        if bytes > all_max.saturating_sub(ledger.bytes)
            || bytes > share_max - held(share)
            || account_share.is_some_and(|share| bytes > account_max - held(share))
        {
            return None;
        }
        ledger.bytes += bytes;
        for share in account_share.into_iter().chain([share]) {
            *ledger.shares.entry(share).or_default() += bytes;
        }
        Some(Room { budget: self.clone(), share, account_share, bytes })
    }

    /// As [`Self::take_within`], but waits for large bodies to end. The caller sets the deadline.
    pub async fn wait(&self, account: Option<&str>, client: impl Hash, bytes: usize) -> Room {
        loop {
            let freed = self.0.large_freed.notified();
            if let Some(room) = self.take_within(account, &client, bytes) {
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
        for share in self.account_share.into_iter().chain([self.share]) {
            let held = ledger.shares.remove(&share).unwrap_or(0) - freed;
            if held > 0 {
                ledger.shares.insert(share, held);
            }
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
