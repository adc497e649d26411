//! The endpoints for users, passwords and sessions.

use crate::auth::session;
use messages::accounts::audit;
use messages::accounts::domains::{self, Domain};
use messages::base::limits;
use messages::organisation::api_requests::{self, Request as IdempotentRequest};
use messages::organisation::rights::Right;
use messages::sql::Json;
use messages::staff::people::{self, Language};
use messages::staff::phones::{self, Phone};
use messages::staff::users::{self, User};
use messages::staff::{oidc_subjects, second_factor, sessions};
use messages::wording;
use std::collections::HashSet;
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::cluster::domain_of;
use web_base::{Problem, Result};
use web_services::people::sign_out::hand_back;
use web_services::people::user_checks::check_change;

/// A supervisor's queues must fit in a token.
const QUEUES_MAX: usize = 200;

requests! {
    pub struct SaveUser {
        user: User,
        /// Empty: an existing user's stays.
        password: String,
        /// Unbinds the user from the identity provider.
        reset_sso: bool,
    }

    pub(crate) struct ChangePassword {
        current: String,
        password: String,
    }
}

answers! {
    pub struct ListedUser {
        #[serde(flatten)]
        user: User,
        /// Whether the user is bound to a person at the identity provider.
        sso: bool,
    }

    pub struct Sessions {
        current: String,
        sessions: Vec<sessions::Session>,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ListedUser>> {
    let (store, account) = (caller.store(), &caller.user.account);
    let bound: HashSet<String> = oidc_subjects::bound_users(store, account).await?.into_iter().collect();
    let mut users = users::list(store, account).await?;
    let own = caller.permissions.grants();
    if !own.has_for_account(Right::ManagePeople) && !own.has_for_account(Right::ViewAuditLog) {
        let organisation = caller.organisation().await?;
        users.retain(|user| organisation.has_domain(user, &caller.domain.id));
    }
    Ok(users.into_iter().map(|user| ListedUser { sso: bound.contains(&user.id), user }).collect())
}

/// Replaces all fields that earlier releases know.
pub(crate) async fn save(caller: &Caller, request: SaveUser) -> Result<Id> {
    let id = former(caller, &request.user.id).await?.id;
    let given = within_account(caller, &own_domains(caller).await?, request.user)?;
    let password_hash = match request.password.as_str() {
        "" if !id.is_empty() => None,
        password => Some(users::hash_password(&caller.user.account, password).await?),
    };
    let replace = |stored: User| -> Result<User> {
        Ok(User { assignments: stored.assignments, team: stored.team, ..given.clone() })
    };
    let extras = Extras { password_hash, reset_sso: request.reset_sso, ..Extras::default() };
    Ok(Id { id: store(caller, &id, &replace, extras).await? })
}

/// The stored user that a request is about. For a new one, which has no id, it is empty.
pub(crate) async fn former(caller: &Caller, id: &str) -> Result<User> {
    if id.is_empty() {
        return Ok(User::default());
    }
    Ok(users::get(caller.store(), &caller.user.account, id).await?)
}

/// The domains of the caller's account.
pub(crate) async fn own_domains(caller: &Caller) -> Result<Vec<Domain>> {
    Ok(domains::list(caller.store(), &caller.user.account).await?)
}

/// A user from a request, with at least one domain. Domains and queues of other accounts are refused.
pub(crate) fn within_account(caller: &Caller, own: &[Domain], given: User) -> Result<User> {
    let mut user = User { account: caller.user.account.clone(), ..given };
    if !user.agent.is_empty() && !user.domains.contains(&domain_of(&user.agent)) {
        user.domains.0.push(domain_of(&user.agent));
    }
    if user.domains.is_empty() {
        user.domains.0.push(caller.domain.id.clone());
    }
    if !user.domains.iter().all(|id| own.iter().any(|domain| domain.id == *id)) {
        return Err(Problem::unknown("domain"));
    }
    user.set_role(user.role);
    limits::count("queues", user.queues.len(), QUEUES_MAX)?;
    if !user
        .queues
        .iter()
        .all(|id| id.starts_with("queue_") && own.iter().any(|domain| domain.id == domain_of(id)))
    {
        return Err(Problem::unknown("queue"));
    }
    Ok(user)
}

/// The changes that are stored together with a user.
#[derive(Default)]
pub struct Extras {
    pub password_hash: Option<String>,
    pub reset_sso: bool,
    pub language: Option<Language>,
    pub phone: Option<Phone>,
    /// The request of the REST API whose result is this user.
    pub idempotent: Option<IdempotentRequest>,
}

/// Only provisioning changes the roles that groups give.
fn with_roles_from_groups(user: User, stored: &User) -> User {
    let manual = user.assignments.iter().filter(|assignment| !assignment.is_from_group);
    let from_groups = stored.assignments.iter().filter(|assignment| assignment.is_from_group);
    let assignments = Json(manual.chain(from_groups).cloned().collect());
    User { assignments, ..user }
}

/// Makes the changed user from the stored one.
pub type UserChange<'a> = &'a (dyn Fn(User) -> Result<User> + Sync);

/// Changes a user, or creates one if the id is empty. It ends the sessions that the change outdates, and returns the id.
///
/// The change is applied to the locked user, so it undoes no other change that was made since the request began.
pub(crate) async fn store(
    caller: &Caller,
    id: &str,
    change: UserChange<'_>,
    extras: Extras,
) -> Result<String> {
    let organisation = caller.organisation().await?;
    let mut tx = caller.store().begin().await?;
    let former = users::lock_or_new(&tx, &caller.user.account, id).await?;
    let user = &with_roles_from_groups(change(former.clone())?, &former);
    check_change(caller, &organisation, &former, user)?;
    let id = users::save_locked(&mut tx, &former, user).await?;
    if let Some(hash) = &extras.password_hash {
        users::set_password(&tx, &id, hash).await?;
    }
    if let Some(language) = extras.language {
        people::set_language(&tx, &id, language).await?;
    }
    if let Some(phone) = &extras.phone {
        phones::set(&mut tx, &id, phone).await?;
    }
    if extras.reset_sso {
        oidc_subjects::forget(&tx, &id).await?;
        audit::add(&tx, &caller.audit_actor(), "users/reset-sso", &id, "OK").await?;
    }
    if let Some(request) = &extras.idempotent {
        api_requests::finish(&tx, request, &id).await?;
    }
    if extras.password_hash.is_some() || user.disabled || extras.reset_sso {
        sessions::end_others(&mut tx, &id, &caller.session.id).await?;
    }
    if former.disabled && !user.disabled {
        // The caller's notice of keys that were left behind may end.
        tx.wake(messages::base::signals::Topic::User(&caller.user.id));
    }
    tx.commit().await?;
    if user.disabled {
        hand_back(caller, user).await;
    }
    Ok(id)
}

pub(crate) async fn manageable(caller: &Caller, id: &str) -> Result<User> {
    let user = users::get(caller.store(), &caller.user.account, id).await?;
    caller.check_may_manage(&caller.organisation().await?, &user)?;
    Ok(user)
}

/// For a user who has lost the app and the recovery codes. The user's sessions end, as the phone may have had one.
pub(crate) async fn reset_second_factor(caller: &Caller, request: Id) -> Result<Nothing> {
    let user = manageable(caller, &request.id).await?;
    let mut tx = caller.store().begin().await?;
    second_factor::remove(&tx, &user.id).await?;
    sessions::end_others(&mut tx, &user.id, &caller.session.id).await?;
    crate::done(tx).await
}

pub(crate) async fn sign_out(caller: &Caller, request: Id) -> Result<Nothing> {
    let user = manageable(caller, &request.id).await?;
    let mut tx = caller.store().begin().await?;
    sessions::end_others(&mut tx, &user.id, "").await?;
    tx.commit().await?;
    hand_back(caller, &user).await;
    Ok(Nothing {})
}

pub(crate) async fn change_password(caller: &Caller, request: ChangePassword) -> Result<Nothing> {
    caller.tier.limiter.take(session::PER_USER, &caller.user.email)?;
    if users::verify(caller.store(), &caller.user.account, &caller.user.email, &request.current)
        .await?
        .is_none()
    {
        return Err(Problem::wrong(wording!("wrong_current_password", "the current password is wrong")));
    }
    let hash = users::hash_password(&caller.user.account, &request.password).await?;
    let mut tx = caller.store().begin().await?;
    users::set_password(&tx, &caller.user.id, &hash).await?;
    sessions::end_others(&mut tx, &caller.user.id, &caller.session.id).await?;
    crate::done(tx).await
}

pub(crate) async fn sessions(caller: &Caller, _: Nothing) -> Result<Sessions> {
    let sessions = sessions::list(caller.store(), &caller.user.id).await?;
    Ok(Sessions { current: caller.session.id.clone(), sessions })
}

/// Without an id, the caller's own.
pub(crate) async fn end_session(caller: &Caller, request: Id) -> Result<Nothing> {
    let id = Some(&request.id).filter(|id| !id.is_empty()).unwrap_or(&caller.session.id);
    let mut tx = caller.store().begin().await?;
    sessions::end(&mut tx, &caller.user.id, id).await?;
    crate::done(tx).await
}

requests! {
    pub(crate) struct Signature {
        html: String,
    }
}

pub(crate) async fn save_signature(caller: &Caller, request: Signature) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    messages::staff::signatures::save(&tx, &caller.user.id, &request.html).await?;
    tx.wake(messages::base::signals::Topic::User(&caller.user.id));
    crate::done(tx).await
}
