//! A pool of memory or turns that all accounts of an instance use, with a share for each.
//!
//! Use it for anything that is held during a wait for the outside or during long work. An account whose servers hang
//! fills only its own share, and one destination, such as a mailbox, fills only a part of that.

mod threads;

pub use threads::spawn_at_low_priority;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use tokio::sync::oneshot;

/// The size of a pool and of its shares, in the pool's own unit.
#[derive(Debug, Clone, Copy)]
pub struct Shares {
    /// What all accounts hold together.
    pub total: usize,
    /// What one account holds.
    pub per_account: usize,
    /// What one destination of an account holds. A larger request counts as this much.
    pub per_destination: usize,
}

/// The pool. A destination's requests are served in order, and one that waits does not hold up other destinations.
///
/// The caller bounds the number of waiting requests, as a lane of jobs does.
pub struct Pool {
    shares: Shares,
    state: Mutex<State>,
}

/// A part of a pool, which is given back when this is dropped.
#[must_use]
pub struct Permit {
    pool: &'static Pool,
    id: u64,
}

struct State {
    last_id: u64,
    held: BTreeMap<u64, Request>,
    waiting: BTreeMap<u64, (Request, oneshot::Sender<()>)>,
}

#[derive(Clone)]
struct Request {
    account: String,
    destination: String,
    amount: usize,
}

impl Pool {
    /// An empty pool, for a `static`. An account with its full share must leave room for another's largest request.
    #[must_use]
    pub const fn new(shares: Shares) -> Self {
        assert!(0 < shares.per_destination && shares.per_destination <= shares.per_account);
        assert!(shares.per_account + shares.per_destination <= shares.total);
        let state = State { last_id: 0, held: BTreeMap::new(), waiting: BTreeMap::new() };
        Self { shares, state: Mutex::new(state) }
    }

    /// Waits until the amount fits into the pool and both shares. An amount of 0 never waits. Safe to cancel.
    pub async fn take(&'static self, account: &str, destination: &str, amount: usize) -> Permit {
        if amount == 0 {
            return Permit { pool: self, id: 0 };
        }
        let amount = amount.min(self.shares.per_destination);
        let request = Request { account: account.to_owned(), destination: destination.to_owned(), amount };
        let (grant, granted) = oneshot::channel();
        let permit = self.enqueue(request, grant);
        granted.await.expect("a request stays in the queue while its permit exists");
        permit
    }

    fn enqueue(&'static self, request: Request, grant: oneshot::Sender<()>) -> Permit {
        let mut state = self.state();
        state.last_id += 1;
        let id = state.last_id;
        state.waiting.insert(id, (request, grant));
        state.serve(self.shares);
        Permit { pool: self, id }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let mut state = self.pool.state();
        if state.held.remove(&self.id).is_some() || state.waiting.remove(&self.id).is_some() {
            state.serve(self.pool.shares);
        }
    }
}

impl State {
    /// Grants the waiting requests that fit, oldest first.
    fn serve(&mut self, shares: Shares) {
        let mut blocked = BTreeSet::new();
        let mut granted = Vec::new();
        for (id, (request, _)) in &self.waiting {
            let destination = (&request.account, &request.destination);
            if !blocked.contains(&destination) && self.has_room(request, shares) {
                self.held.insert(*id, request.clone());
                granted.push(*id);
            } else {
                blocked.insert(destination);
            }
        }
        for (_, grant) in granted.iter().filter_map(|id| self.waiting.remove(id)) {
            // If the request was just cancelled, its permit gives the amount back.
            let _ = grant.send(());
        }
    }

    fn has_room(&self, request: &Request, shares: Shares) -> bool {
        let of_account = || self.held.values().filter(|held| held.account == request.account);
        let of_destination = of_account().filter(|held| held.destination == request.destination);
        sum(self.held.values()) + request.amount <= shares.total
            && sum(of_account()) + request.amount <= shares.per_account
            && sum(of_destination) + request.amount <= shares.per_destination
    }
}

fn sum<'a>(requests: impl Iterator<Item = &'a Request>) -> usize {
    requests.map(|request| request.amount).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::FutureExt;

    const SHARES: Shares = Shares { total: 10, per_account: 6, per_destination: 4 };

    #[test]
    fn a_request_must_fit_its_destination_its_account_and_the_pool() {
        static POOL: Pool = Pool::new(SHARES);
        let mut held = Vec::new();
        for (account, destination, amount, fits) in [
            ("a", "sales", 99, true),
            ("a", "sales", 1, false),
            ("a", "help", 3, false),
            ("a", "help", 2, true),
            ("b", "sales", 4, true),
            ("c", "sales", 1, false),
            ("a", "sales", 0, true),
        ] {
            let permit = POOL.take(account, destination, amount).now_or_never();
            assert_eq!(permit.is_some(), fits, "{amount} for {destination} of {account}");
            held.push(permit);
        }
        drop(held);
        let state = POOL.state();
        assert!(state.held.is_empty() && state.waiting.is_empty());
    }

    #[test]
    fn a_waiting_request_holds_up_only_its_own_destination() {
        static POOL: Pool = Pool::new(SHARES);
        let stalled = POOL.take("a", "sales", 3).now_or_never().unwrap();
        let mut large = POOL.take("a", "help", 4).boxed();
        assert!((&mut large).now_or_never().is_none());
        assert!(POOL.take("a", "help", 1).now_or_never().is_none());
        assert!(POOL.take("a", "billing", 1).now_or_never().is_some());
        assert!(POOL.take("b", "help", 4).now_or_never().is_some());
        drop(stalled);
        assert!(large.now_or_never().is_some());
    }

    #[test]
    fn a_request_that_is_cancelled_after_its_grant_gives_the_amount_back() {
        static POOL: Pool = Pool::new(SHARES);
        let first = POOL.take("a", "sales", 4).now_or_never().unwrap();
        let mut second = POOL.take("a", "sales", 4).boxed();
        assert!((&mut second).now_or_never().is_none());
        drop(first);
        drop(second);
        assert!(POOL.take("a", "sales", 4).now_or_never().is_some());
    }
}
