//! The short-lived tokens with which the tier acts. Each is bound to an account, so none can be an operator's.

use access::token::{Claims, Role, Signer};
use messages::Clock;
use std::collections::HashMap;
use std::ops::Range;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

const LIFE: Duration = Duration::from_secs(600);
const CACHED_MAX: usize = 65_536;
/// The name in events of the tier's own work.
const TIER: &str = "web";

/// The holder of a token.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Actor {
    pub role: Role,
    pub name: String,
    pub account: String,
    pub domain: Option<String>,
    pub queues: Vec<String>,
    pub agent: Option<String>,
}

impl Actor {
    /// The tier itself, at work for an account.
    pub fn service(account: &str) -> Self {
        Self {
            role: Role::Service,
            name: TIER.to_owned(),
            account: account.to_owned(),
            domain: None,
            queues: Vec::new(),
            agent: None,
        }
    }
}

struct Signed {
    token: String,
    key: String,
    /// The time in which it is used. One that was signed while the clock was ahead is not.
    fresh_s: Range<u64>,
}

/// Tokens are reused for half their life, since a node verifies each new one.
pub(super) struct Tokens {
    signer: Signer,
    cluster: String,
    /// The store's, which does not follow a jump of this machine alone. The cluster would refuse such tokens.
    clock: Clock,
    cached: Mutex<HashMap<Actor, Signed>>,
}

impl Tokens {
    pub(super) fn new(signer: Signer, cluster: &str, clock: Clock) -> Self {
        Self { signer, cluster: cluster.to_owned(), clock, cached: Mutex::default() }
    }

    pub(super) fn of(&self, actor: &Actor) -> String {
        let (key, now_s) = (self.signer.get(), self.clock.real_ms().cast_unsigned() / 1_000);
        let id = key.id();
        let mut cached = self.cached.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(signed) =
            cached.get(actor).filter(|signed| signed.key == id && signed.fresh_s.contains(&now_s))
        {
            return signed.token.clone();
        }
        let claims = Claims {
            iat: now_s,
            exp: now_s + LIFE.as_secs(),
            account: Some(actor.account.clone()),
            domains: actor.domain.iter().cloned().collect(),
            queues: actor.queues.clone(),
            agent: actor.agent.clone(),
            ..Claims::new(actor.role, &actor.name, LIFE)
        };
        // The cluster refuses an empty token.
        let token = key
            .sign(&claims, &self.cluster)
            .inspect_err(|error| tracing::warn!(%error, "no token was signed"))
            .unwrap_or_default();
        if cached.len() >= CACHED_MAX {
            cached.clear();
        }
        cached.insert(
            actor.clone(),
            Signed { token: token.clone(), key: id, fresh_s: claims.iat..claims.iat + LIFE.as_secs() / 2 },
        );
        token
    }
}
