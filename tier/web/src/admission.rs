//! Admission control for new conversations. Under overload the tier refuses those, and keeps serving the open ones.
//!
//! Starting a conversation costs many times as much as a message. Only a few start at once, so that they take neither all
//! of the store's connections nor all of its writer's time. None starts while the domain's follower is behind.

use crate::{Problem, Result, Tier};
use futures::FutureExt;
use messages::Tx;
use messages::accounts::follower_lag;
use messages::delivery::ingest::Slot;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

const AT_ONCE: usize = 8;
/// All new conversations of an account may be waiting for one lock, as during an import.
const AT_ONCE_PER_ACCOUNT: usize = 4;
/// The longest wait for a permit.
const WAIT_MAX: Duration = Duration::from_secs(3);

pub(crate) struct Admission {
    all: Arc<Semaphore>,
    /// Only the accounts that are starting a conversation, or waiting to.
    accounts: Mutex<HashMap<String, Arc<Semaphore>>>,
}

impl Default for Admission {
    fn default() -> Self {
        Self { all: Arc::new(Semaphore::new(AT_ONCE)), accounts: Mutex::default() }
    }
}

/// The permit to store one new conversation.
pub(crate) struct Permit {
    _of_account: OwnedSemaphorePermit,
    _of_all: OwnedSemaphorePermit,
}

impl Admission {
    fn of_account(&self, account: &str) -> Arc<Semaphore> {
        let mut accounts = self.accounts.lock().unwrap_or_else(PoisonError::into_inner);
        accounts.retain(|_, places| Arc::strong_count(places) > 1);
        let new = || Arc::new(Semaphore::new(AT_ONCE_PER_ACCOUNT));
        Arc::clone(accounts.entry(account.to_owned()).or_insert_with(new))
    }

    async fn permit(&self, account: &str) -> Permit {
        let open = "the semaphores are never closed";
        Permit {
            _of_account: self.of_account(account).acquire_owned().await.expect(open),
            _of_all: Arc::clone(&self.all).acquire_owned().await.expect(open),
        }
    }
}

/// A transaction with its locked thread. Keep `permit` until the commit.
pub(crate) struct Admitted<Locked> {
    pub(crate) tx: Tx,
    pub(crate) locked: Locked,
    pub(crate) permit: Option<Permit>,
}

/// Locks the thread of a handle, or the right to create it.
pub(crate) async fn enter(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    handle: &str,
) -> Result<Admitted<Slot>> {
    let lock = || async {
        let tx = tier.store.begin().await?;
        let slot = Slot::lock(&tx, handle).await?;
        Ok((tx, slot))
    };
    enter_by(tier, touchpoint_config, lock, Slot::is_open).await
}

/// Locks a thread with the given function. Unless the thread is open, the transaction needs a permit.
pub(crate) async fn enter_by<Locked, Locking: Future<Output = Result<(Tx, Locked)>>>(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    lock: impl Fn() -> Locking,
    is_open: fn(&Locked) -> bool,
) -> Result<Admitted<Locked>> {
    let (tx, locked) = lock().await?;
    if is_open(&locked) {
        return Ok(Admitted { tx, locked, permit: None });
    }
    if follower_lag::exists(&tx, &touchpoint_config.domain).await? {
        return Err(Problem::overloaded());
    }
    let mut permit = std::pin::pin!(tier.admission.permit(&touchpoint_config.account));
    if let Some(permit) = permit.as_mut().now_or_never() {
        return Ok(Admitted { tx, locked, permit: Some(permit) });
    }
    // No lock or connection may be held during the wait.
    drop(tx);
    let permit = timeout(WAIT_MAX, permit).await.map_err(|_| Problem::overloaded())?;
    let (tx, locked) = lock().await?;
    Ok(Admitted { tx, locked, permit: Some(permit) })
}
