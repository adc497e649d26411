//! Verification of a cluster's tokens. A signature is checked once, expiry and key at each use.

use super::key::Key;
use super::{Claims, Keys, Refusal};
use crate::{lock, now_s};
use std::collections::HashMap;
use std::sync::{Arc, Mutex};

/// The size of the cached tokens at which the cache is emptied: about 80,000 usual ones.
const CACHE_BYTES_MAX: usize = 32 << 20;

/// A token whose signature holds.
#[derive(Debug)]
pub struct Verified {
    /// Its claims.
    pub claims: Claims,
    key: Arc<Key>,
}

/// Verifies the tokens of one cluster. Revocations are the cluster's own state, and not checked here.
pub struct Verifier {
    keys: Keys,
    cluster: String,
    cache: Mutex<Cache>,
}

#[derive(Default)]
struct Cache {
    tokens: HashMap<String, Arc<Verified>>,
    bytes: usize,
}

impl Verifier {
    /// A verifier for the cluster of this name.
    #[must_use]
    pub fn new(keys: Keys, cluster: &str) -> Self {
        Self { keys, cluster: cluster.to_owned(), cache: Mutex::default() }
    }

    /// Verifies a token.
    ///
    /// # Errors
    /// See [`Refusal`].
    pub async fn verify(&self, token: &str) -> Result<Arc<Verified>, Refusal> {
        if let Some(cached) = self.cached(token) {
            return Ok(cached);
        }
        let (claims, key): (Claims, _) = self.keys.verify_with_key(token, &self.cluster).await?;
        claims.check().map_err(|error| Refusal::Claims(error.0))?;
        if !key.scopes.iter().all(|scope| scope.covers(&claims)) {
            return Err(Refusal::Claims("its key may not sign for this role or account".to_owned()));
        }
        let verified = Arc::new(Verified { claims, key });
        self.recheck(&verified)?;
        let mut cache = lock(&self.cache);
        if cache.bytes >= CACHE_BYTES_MAX {
            *cache = Cache::default();
        }
        cache.bytes += token.len();
        cache.tokens.insert(token.to_owned(), Arc::clone(&verified));
        Ok(verified)
    }

    /// The token, if it was verified before and is still good.
    #[must_use]
    pub fn cached(&self, token: &str) -> Option<Arc<Verified>> {
        let cached = lock(&self.cache).tokens.get(token).cloned();
        cached.filter(|cached| self.recheck(cached).is_ok())
    }

    /// Checks that a token has not expired, and that its key is still listed.
    ///
    /// # Errors
    /// See [`Refusal`].
    pub fn recheck(&self, token: &Verified) -> Result<(), Refusal> {
        if token.claims.exp <= now_s() {
            return Err(Refusal::Expired);
        }
        if self.keys.has(&token.key) { Ok(()) } else { Err(Refusal::Invalid) }
    }
}
