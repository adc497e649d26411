//! Admission control for new conversations. Under overload the tier refuses those, and keeps serving the open ones.
//!
//! Starting a conversation costs many times as much as a message. None starts while the instance is
//! [overloaded](load), or while the domain's follower or starts are behind. Of those that need locks only a few run at
//! once, so that they take neither all of the store's connections nor all of its writer's time.

pub mod drain;
mod late_starts;
pub mod load;

use crate::{Problem, Result, Tier};
use late_starts::LateStarts;
use messages::accounts::follower_lag::{self, Lag};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, timeout};

/// The new conversations that are being stored, in all and of one account.
#[derive(Clone, Copy)]
struct Limits {
    all: usize,
    per_account: usize,
}

const STARTING: Limits = Limits { all: 128, per_account: 64 };
/// All new conversations of an account may be waiting for one lock, as during an import.
const LOCKING: Limits = Limits { all: 8, per_account: 4 };
/// The longest wait for a permit.
const WAIT_MAX: Duration = Duration::from_secs(3);
/// How long the store's word on a domain's follower counts. Refused customers keep trying, and must not each cost a query.
const KEEPS_UP_FOR: Duration = Duration::from_secs(1);
const IS_BEHIND_FOR: Duration = Duration::from_millis(250);
/// The follower's lag.
const CALLS_REFUSED_FROM: Duration = Duration::from_secs(10);

struct Gate {
    limits: Limits,
    all: Arc<Semaphore>,
    /// Only the accounts that are starting a conversation, or waiting to.
    accounts: Mutex<HashMap<String, Arc<Semaphore>>>,
}

/// A place at a gate. Keep it until the commit.
pub struct Permit {
    _of_account: OwnedSemaphorePermit,
    _of_all: OwnedSemaphorePermit,
}

impl Gate {
    fn new(limits: Limits) -> Self {
        Self { limits, all: Arc::new(Semaphore::new(limits.all)), accounts: Mutex::default() }
    }

    fn of_account(&self, account: &str) -> Arc<Semaphore> {
        let mut accounts = self.accounts.lock().unwrap_or_else(PoisonError::into_inner);
        accounts.retain(|_, places| Arc::strong_count(places) > 1);
        let new = || Arc::new(Semaphore::new(self.limits.per_account));
        Arc::clone(accounts.entry(account.to_owned()).or_insert_with(new))
    }

    async fn permit(&self, account: &str) -> Result<Permit> {
        let open = "the semaphores are never closed";
        let both = async {
            Permit {
                _of_account: self.of_account(account).acquire_owned().await.expect(open),
                _of_all: Arc::clone(&self.all).acquire_owned().await.expect(open),
            }
        };
        timeout(WAIT_MAX, both).await.map_err(|_| Problem::overloaded())
    }
}

pub struct Admission {
    starting: Gate,
    locking: Gate,
    /// By domain.
    followers: Mutex<HashMap<String, FollowerState>>,
    late_starts: LateStarts,
}

#[derive(Clone, Copy)]
struct FollowerState {
    /// Whether it has a backlog of events. Its lag also grows while the cluster is away.
    is_behind: bool,
    lag: Duration,
    known_until: Instant,
}

impl Default for Admission {
    fn default() -> Self {
        Self {
            starting: Gate::new(STARTING),
            locking: Gate::new(LOCKING),
            followers: Mutex::default(),
            late_starts: LateStarts::default(),
        }
    }
}

async fn follower_state(tier: &Tier, domain: &str) -> Result<FollowerState> {
    let followers = || tier.admission.followers.lock().unwrap_or_else(PoisonError::into_inner);
    let known = followers().get(domain).copied().filter(|state| Instant::now() < state.known_until);
    if let Some(state) = known {
        return Ok(state);
    }
    let Lag { is_behind, lag_ms } = follower_lag::read(&tier.store, domain).await?;
    let known_until = Instant::now() + if is_behind { IS_BEHIND_FOR } else { KEEPS_UP_FOR };
    let state = FollowerState { is_behind, lag: Duration::from_millis(lag_ms.max(0) as u64), known_until };
    followers().insert(domain.to_owned(), state);
    Ok(state)
}

/// The age of the events that a domain's follower has last stored, as of a moment ago.
pub async fn follower_lag(tier: &Tier, domain: &str) -> Result<Duration> {
    Ok(follower_state(tier, domain).await?.lag)
}

/// Notes how long a conversation has waited for the start that the cluster has just taken.
pub fn note_start(tier: &Tier, domain: &str, waited_ms: i64) {
    tier.admission.late_starts.note(domain, waited_ms);
}

/// Whether new callers are turned away. Unlike a chat, a caller does not try again by itself, so this comes last.
pub async fn refuses_calls(tier: &Tier, domain: &str) -> bool {
    follower_state(tier, domain).await.is_ok_and(|state| state.is_behind && state.lag >= CALLS_REFUSED_FROM)
}

/// A customer's write that may go ahead.
pub struct Admitted<'a> {
    /// Set if it starts a conversation.
    starting: Option<(&'a Gate, &'a str, Permit)>,
}

impl Admitted<'_> {
    /// Waits for the turn of its locking transaction.
    pub async fn before_locking(&self) -> Result<Option<Permit>> {
        match &self.starting {
            Some((gate, account, _)) => gate.permit(account).await.map(Some),
            None => Ok(None),
        }
    }
}

/// Admits a customer's write. It needs a permit unless the customer's thread is open.
pub async fn admit<'a>(tier: &'a Tier, config: &'a TouchpointConfig, is_open: bool) -> Result<Admitted<'a>> {
    if is_open {
        return Ok(Admitted { starting: None });
    }
    if tier.load.refuses_new_conversations()
        || tier.admission.late_starts.has_backlog(&config.domain)
        || follower_state(tier, &config.domain).await?.is_behind
    {
        return Err(Problem::overloaded());
    }
    let permit = tier.admission.starting.permit(&config.account).await?;
    Ok(Admitted { starting: Some((&tier.admission.locking, &config.account, permit)) })
}
