//! The sender of a request: a signed-in user or an API key, with its rights in one domain.

use super::networks;
use super::session::Session;
use crate::cluster::{Actor, Cluster, domain_of};
use crate::http::{self, Rate, Request, Source};
use crate::{Problem, Result, Tier};
use access::token;
use messages::accounts::audit;
use messages::accounts::audit::changes::{Changes, Target};
use messages::accounts::domains::{self, Domain};
use messages::organisation::api_keys::{self, ApiKey};
use messages::organisation::area::Area;
use messages::organisation::permissions::{Organisation, Permissions};
use messages::organisation::rights::Right;
use messages::staff::users::User;
use messages::{Store, wording};
use serde::Serialize;
use serde_json::{Map, Value, json};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The time of a key's last use is stored once a minute by each instance, so that most requests write nothing.
const USES_NOTED: Rate = Rate(1, "noted uses of this key");

/// A user at work in one domain. An API key acts as a user without a desk or a session.
pub struct Caller {
    pub tier: Arc<Tier>,
    pub session: Session,
    pub source: Source,
    pub user: User,
    pub domain: Domain,
    pub permissions: Permissions,
    /// The values that the request's form started with, for [`Self::require_unchanged`].
    pub original: Map<String, Value>,
    /// What the request has changed outside the catalogue, for its entry in the audit log.
    changes: Mutex<Changes>,
}

impl Caller {
    /// The user of a request's session.
    pub async fn of(request: &Request) -> Result<Self> {
        let (session, user) = Session::of(request).await?;
        let tier = Arc::clone(&request.tier);
        let caller = Self::load(tier, session, request.source(), user, &request.query("domain")).await?;
        caller.tier.admit(&caller.user.account, &caller.user.id, caller.tier.config.limits.user_calls)?;
        Ok(caller)
    }

    /// The API key in a request's `Authorization` header. The request is not counted yet: see [`Tier::admit`].
    pub async fn of_key(request: &Request) -> Result<(Self, ApiKey)> {
        let (tier, store) = (Arc::clone(&request.tier), &request.tier.store);
        let key = api_keys::with_secret(store, http::bearer(request.header("authorization"))).await?;
        let key = key.ok_or_else(|| {
            Problem::unauthenticated(
                "this API key is missing, wrong or revoked: send 'Authorization: Bearer KEY', with a key from \
                 Administration, API keys",
            )
        })?;
        let (user, source) = (key.as_user(), request.source());
        request.identify(&user);
        networks::check_key(&key.networks, source.address)?;
        if key.expires_at <= store.now() {
            return Err(Problem::unauthenticated(
                "this API key has expired: create a new one under Administration, API keys",
            ));
        }
        // A store that takes no writes can still be read.
        if tier.limiter.take(USES_NOTED, &key.id).is_ok()
            && let Err(error) = api_keys::note_use(store, &key).await
        {
            tracing::warn!(key = key.id, %error, "an API key's use was not stored");
        }
        let domain = domains::get(store, &key.domain).await?;
        let permissions = Permissions::of(store, &user, &domain.id).await?;
        let (session, original, changes) = Default::default();
        Ok((Self { tier, session, source, user, domain, permissions, original, changes }, key))
    }

    /// Without a wanted domain: that of the user's agent, or the first in which the user has a role.
    async fn load(
        tier: Arc<Tier>,
        session: Session,
        source: Source,
        user: User,
        wanted: &str,
    ) -> Result<Self> {
        let all = domains::cached_list(&tier.store, &user.account).await?;
        let grants = Organisation::of(&tier.store, &user.account).await?.grants(&user);
        let is_open = |id: &str| user.is_listed_in(id) || grants.has_role_in(id);
        let open =
            all.iter().filter(|domain| is_open(&domain.id) && (wanted.is_empty() || domain.id == wanted));
        let preference = |id: &str| (!grants.has_role_in(id), id != domain_of(&user.agent));
        let domain = open.min_by_key(|domain| preference(&domain.id)).cloned().ok_or_else(|| {
            Problem::forbidden(wording!(
                "no_domain",
                "you have no access to this workspace: ask an administrator"
            ))
        })?;
        let permissions = Permissions::with_grants(&tier.store, grants, &domain.id).await?;
        Ok(Self {
            tier,
            session,
            source,
            user,
            domain,
            permissions,
            original: Map::new(),
            changes: Mutex::default(),
        })
    }

    /// The same session with the current rights and settings.
    pub async fn reload(&self) -> Result<Self> {
        let (session, user) = Session::find(&self.tier, self.session.id.clone()).await?;
        session.check_network(self.source.address)?;
        Self::load(Arc::clone(&self.tier), session, self.source, user, &self.domain.id).await
    }

    /// Whether the session may have run out since it was read. [`Self::reload`] finds out.
    pub fn is_session_due(&self) -> bool {
        self.session.end() <= self.store().now()
    }

    pub fn audit_actor(&self) -> audit::Actor {
        audit::Actor::of(&self.user, self.source.address)
    }

    /// Adds the old and new values of something outside the catalogue to the request's entry in the audit log.
    pub fn note_change(&self, target: Target<'_>, old: &impl Serialize, new: &impl Serialize) {
        self.changes().compare(target, json!(old), json!(new));
    }

    /// What [`Self::note_change`] was given.
    pub fn take_changes(&self) -> Changes {
        std::mem::take(&mut self.changes())
    }

    fn changes(&self) -> MutexGuard<'_, Changes> {
        self.changes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn store(&self) -> &Store {
        &self.tier.store
    }

    /// The store for lists, counts and searches, whose filters can make them slow.
    pub fn lists(&self) -> Store {
        self.store().for_lists(&self.user.account, &self.user.id)
    }

    /// The account's roles and teams.
    pub async fn organisation(&self) -> Result<Organisation> {
        Ok(Organisation::of(self.store(), &self.user.account).await?)
    }

    /// Whether a right is held for any part of the domain.
    pub fn has(&self, right: Right) -> bool {
        self.permissions.has(right)
    }

    pub fn has_everywhere(&self, right: Right) -> bool {
        self.permissions.has_everywhere(right)
    }

    pub fn area(&self, right: Right) -> Area {
        self.permissions.area(right)
    }

    pub fn require(&self, right: Right) -> Result {
        self.require_any(&[right])
    }

    /// Refuses a caller who has none of some rights. An empty list refuses nobody.
    pub fn require_any(&self, rights: &[Right]) -> Result {
        match rights.first() {
            Some(first) if !rights.iter().any(|right| self.has(*right)) => Err(missing_right(*first)),
            _ => Ok(()),
        }
    }

    /// The user's agent in this domain; empty without one, or without the right to use it.
    pub fn agent(&self) -> &str {
        let is_usable = domain_of(&self.user.agent) == self.domain.id && self.has(Right::UseDesk);
        if is_usable { &self.user.agent } else { "" }
    }

    pub fn require_agent(&self) -> Result<&str> {
        Some(self.agent()).filter(|agent| !agent.is_empty()).ok_or_else(|| {
            Problem::forbidden(wording!(
                "no_desk",
                "you have no desk in this workspace: ask an administrator"
            ))
        })
    }

    fn actor(&self, role: token::Role) -> Actor {
        let (name, domain) = (self.user.email.clone(), Some(self.domain.id.clone()));
        Actor { role, name, domain, ..Actor::service(&self.user.account) }
    }

    /// The cluster, with a token of the user's agent.
    pub fn agent_cluster(&self) -> Result<Cluster> {
        let agent = Some(self.require_agent()?.to_owned());
        Ok(self.tier.cluster.acting(Actor { agent, ..self.actor(token::Role::Agent) }))
    }

    /// The cluster, with a supervisor's token. It does not know teams, so the tier alone keeps a lead within them.
    pub fn supervisor_cluster(&self, area: &Area) -> Cluster {
        let queues = if area.teams.is_empty() { area.queues.clone() } else { Vec::new() };
        self.tier.cluster.acting(Actor { queues, ..self.actor(token::Role::Supervisor) })
    }

    /// The cluster, with an administrator's token for the account. Check the caller's right first.
    pub fn admin_cluster(&self) -> Cluster {
        self.tier.cluster.acting(Actor { domain: None, ..self.actor(token::Role::Administrator) })
    }
}

pub fn missing_right(right: Right) -> Problem {
    let what = right.word();
    Problem::forbidden(wording!("needs_right", "this needs the right '{what}': ask an administrator", what))
        .about(what)
}
