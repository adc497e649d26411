//! Caches this instance's access tokens until shortly before they expire.

use super::endpoint::Grant;
use crate::Fault;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// A token is renewed this long before it expires.
const MARGIN: Duration = Duration::from_secs(60);
/// Also the lifetime of a token that comes without one.
const LIFETIME_MAX: Duration = Duration::from_secs(3_600);

/// The unexpired tokens, keyed by a hash of their credentials and scope.
static TOKENS: Mutex<BTreeMap<String, Token>> = Mutex::new(BTreeMap::new());

/// The locks of the token requests in progress, with the same keys.
static REQUEST_LOCKS: Mutex<BTreeMap<String, RequestLock>> = Mutex::new(BTreeMap::new());

/// Lets one caller at a time request a token. If the request fails, the waiting callers share its error.
type RequestLock = Arc<tokio::sync::Mutex<Option<Failed>>>;

struct Failed {
    at: Instant,
    fault: Fault,
}

struct Token {
    access: Access,
    until: Instant,
}

/// An access token.
#[derive(Clone, PartialEq, Eq)]
pub struct Access {
    /// The bearer's secret.
    pub token: String,
    /// The server that it is for, if the provider names one. It is not checked.
    pub instance_url: String,
}

fn request_lock(key: &str) -> RequestLock {
    let mut locks = REQUEST_LOCKS.lock().unwrap_or_else(PoisonError::into_inner);
    locks.retain(|_, request_lock| Arc::strong_count(request_lock) > 1);
    Arc::clone(locks.entry(key.to_owned()).or_default())
}

fn tokens() -> MutexGuard<'static, BTreeMap<String, Token>> {
    let mut tokens = TOKENS.lock().unwrap_or_else(PoisonError::into_inner);
    tokens.retain(|_, token| token.until > Instant::now());
    tokens
}

pub(super) fn get(key: &str) -> Option<Access> {
    tokens().get(key).map(|token| token.access.clone())
}

pub(super) fn remove(key: &str) {
    tokens().remove(key);
}

/// The cached token, unless a server has `refused` it. Of several concurrent callers, only one runs its `fetch`.
pub(super) async fn get_or_fetch(
    key: String,
    refused: Option<&str>,
    fetch: impl Future<Output = Result<Grant, Fault>>,
) -> Result<Access, Fault> {
    let called_at = Instant::now();
    let request_lock = request_lock(&key);
    let mut last_failure = request_lock.lock().await;
    if let Some(access) = get(&key).filter(|access| Some(access.token.as_str()) != refused) {
        return Ok(access);
    }
    if let Some(failed) = last_failure.as_ref().filter(|failed| failed.at > called_at) {
        return Err(failed.fault.clone());
    }
    remove(&key);
    let grant = fetch.await;
    *last_failure = grant.as_ref().err().map(|fault| Failed { at: Instant::now(), fault: fault.clone() });
    Ok(insert(key, grant?))
}

fn insert(key: String, grant: Grant) -> Access {
    let life = grant.lifetime().unwrap_or(LIFETIME_MAX).min(LIFETIME_MAX);
    let until = Instant::now() + life - MARGIN.min(life / 2);
    let access = Access { token: grant.access_token, instance_url: grant.instance_url };
    tokens().insert(key, Token { access: access.clone(), until });
    access
}
