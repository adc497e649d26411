//! Lets an instance's planned transactions take turns at a thread, so that each starts from the state that the last one
//! has left. They only save repetitions: versions decide.

use crate::Tx;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use store::cache::{Doubt, Memory};
use tokio::sync::OwnedMutexGuard;
use tokio::time::timeout;

/// The holder may be waiting for a batch at its leisure, so the batch is hurried this often.
const HURRY_EVERY: Duration = Duration::from_millis(10);
/// Two transactions that lock several threads may be waiting for each other.
const HURRIES_MAX: usize = 200;

type Turns = Arc<tokio::sync::Mutex<()>>;

/// The names that are locked or waited for.
#[derive(Default)]
struct Locks(Mutex<HashMap<String, Turns>>);

impl Memory for Locks {
    const FORGOTTEN_AFTER: Option<Doubt> = None;
}

impl Locks {
    fn names(&self) -> MutexGuard<'_, HashMap<String, Turns>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A turn, or the wait for one.
pub(super) struct Lock {
    locks: Arc<Locks>,
    name: String,
    guard: Option<OwnedMutexGuard<()>>,
}

/// Waits for the turn at a thread's id or handle. `None` if that takes too long.
pub(super) async fn take(tx: &Tx, name: &str) -> Option<Lock> {
    let mut lock = Lock { locks: tx.memory(), name: name.to_owned(), guard: None };
    let turns = Arc::clone(lock.locks.names().entry(lock.name.clone()).or_default());
    lock.guard = match Arc::clone(&turns).try_lock_owned() {
        Ok(guard) => Some(guard),
        Err(_) => wait(tx, turns).await,
    };
    lock.guard.is_some().then_some(lock)
}

async fn wait(tx: &Tx, turns: Turns) -> Option<OwnedMutexGuard<()>> {
    let mut turn = std::pin::pin!(turns.lock_owned());
    let patience = tx.patience_with_others();
    if !patience.is_zero()
        && let Ok(guard) = timeout(patience, &mut turn).await
    {
        return Some(guard);
    }
    for _ in 0..HURRIES_MAX {
        tx.hurry_others();
        if let Ok(guard) = timeout(HURRY_EVERY, &mut turn).await {
            return Some(guard);
        }
    }
    None
}

impl Drop for Lock {
    fn drop(&mut self) {
        self.guard = None;
        let mut names = self.locks.names();
        if names.get(&self.name).is_some_and(|turns| Arc::strong_count(turns) == 1) {
            names.remove(&self.name);
        }
    }
}
