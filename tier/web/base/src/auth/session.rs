//! Keeps a session within its account's limits on time.

use super::networks;
use crate::http::Request;
use crate::{Problem, Result, Tier};
use messages::staff::sessions::{self, Times};
use messages::staff::sign_in_limits::SignInLimits;
use messages::staff::users::User;
use messages::voice::conferences::lookups;
use messages::{encryption, wording};
use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The name of the cookie that holds a session's secret.
pub const COOKIE: &str = "centralita";

/// Activity is stored at most this often.
const ACTIVITY_STEP_MS: i64 = 30_000;
/// A call extends a session that has run out by this much at a time.
const CALL_STEP_MS: i64 = 15_000;
const REMEMBERED_MAX: usize = 100_000;

/// The sessions' times that are later than the cached ones. Renewing the cache for each would make requests query.
#[derive(Default)]
struct LaterTimes(Mutex<HashMap<String, Times>>);

fn later_times(tier: &Tier) -> MutexGuard<'_, HashMap<String, Times>> {
    tier.state::<LaterTimes>().0.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A signed-in browser.
#[derive(Default, Clone)]
pub struct Session {
    /// The hash of its secret. It is empty for an API key.
    pub id: String,
    pub times: Times,
    pub limits: SignInLimits,
}

fn ended() -> Problem {
    Problem::unauthenticated(wording!("session_ended", "your session has ended: sign in again"))
}

impl Session {
    /// The session of a request's cookie, with its user.
    pub async fn of(request: &Request) -> Result<(Self, User)> {
        let (session, user) = Self::find(&request.tier, encryption::hash(request.secret(COOKIE))).await?;
        request.identify(&user);
        session.check_network(request.address())?;
        Ok((session, user))
    }

    /// Refuses a session that has ended or run out.
    pub(super) async fn find(tier: &Tier, id: String) -> Result<(Self, User)> {
        let (user, (times, limits)) = sessions::find(&tier.store, &id).await?.ok_or_else(ended)?;
        let mut session = Self { id, times, limits };
        let remembered = later_times(tier).get(&session.id).copied();
        remembered.into_iter().for_each(|times| session.advance(times));
        if session.end() <= tier.store.now() {
            session.refresh(tier).await?;
        }
        if session.end() <= tier.store.now() {
            session.keep_for_call(tier, &user).await?;
        }
        Ok((session, user))
    }

    pub(super) fn check_network(&self, address: IpAddr) -> Result {
        networks::check_staff(&self.limits.networks, address)
    }

    /// The time at which it runs out, as far as this instance knows.
    pub fn end(&self) -> i64 {
        self.times.end(&self.limits)
    }

    /// Reads what other instances have stored.
    pub async fn refresh(&mut self, tier: &Tier) -> Result {
        self.advance(sessions::times(&tier.store, &self.id).await?.ok_or_else(ended)?);
        self.remember(tier);
        Ok(())
    }

    /// Starts the idle time anew. It costs nothing in an account that does not limit that.
    pub async fn note_activity(&mut self, tier: &Tier) {
        let now = tier.store.now();
        if self.limits.idle_minutes.is_some() && now - self.times.active_at >= ACTIVITY_STEP_MS {
            self.extend(tier, Times { active_at: now, ..self.times }).await;
        }
    }

    /// Only a call that began before the end counts. A later one must not revive the session of a forgotten browser.
    async fn keep_for_call(&mut self, tier: &Tier, user: &User) -> Result {
        if !lookups::is_on_call_since(&tier.store, user, self.end()).await? {
            let message =
                wording!("session_ran_out", "your session has reached its time limit: sign in again");
            return Err(Problem::unauthenticated(message));
        }
        self.extend(tier, Times { kept_until: tier.store.now() + CALL_STEP_MS, ..self.times }).await;
        Ok(())
    }

    /// A store that takes no writes signs nobody out.
    async fn extend(&mut self, tier: &Tier, times: Times) {
        self.advance(times);
        self.remember(tier);
        if let Err(error) = sessions::extend(&tier.store, &self.id, times).await {
            tracing::warn!(%error, "a session's activity was not stored");
        }
    }

    fn advance(&mut self, other: Times) {
        self.times.active_at = self.times.active_at.max(other.active_at);
        self.times.kept_until = self.times.kept_until.max(other.kept_until);
    }

    fn remember(&self, tier: &Tier) {
        let mut all = later_times(tier);
        if all.len() >= REMEMBERED_MAX {
            all.clear();
        }
        all.insert(self.id.clone(), self.times);
    }
}
