//! Starts a session, or records why it was refused.

use messages::accounts::audit;
use messages::staff::people::{self, Language};
use messages::staff::users::User;
use messages::staff::{sessions, sign_in_limits};
use messages::{DAY_MS, Tx};
use tonic::Code;
use web_base::auth::networks;
use web_base::auth::session::COOKIE;
use web_base::http::{self, Rate, Request};
use web_base::{Problem, Result};

pub(crate) const PER_USER: Rate = Rate(10, "attempts for this user");
/// A whole shift signs in from one address.
pub(crate) const PER_CLIENT: Rate = Rate(600, "attempts from this address");

/// The reason that a disabled user is refused with.
pub(crate) const DISABLED: &str = "DISABLED";

/// The header that sets a session's cookie.
pub(crate) type SetCookie = (&'static str, String);

/// A way to sign in.
#[derive(Clone, Copy)]
pub(crate) enum Way {
    Password,
    Link,
    Sso,
    Invitation,
    Reset,
}

impl Way {
    /// Its name in the audit log.
    pub(super) fn action(self) -> &'static str {
        match self {
            Self::Password => "sign-in/password",
            Self::Link => "sign-in/link",
            Self::Sso => "sign-in/sso",
            Self::Invitation => "sign-in/invitation",
            Self::Reset => "sign-in/reset",
        }
    }
}

/// The language of a request's page.
pub(crate) fn language(request: &Request) -> Language {
    Language::from_code(http::page::language(request)).unwrap_or_default()
}

/// Commits a new session together with its entry in the audit log.
pub(crate) async fn start_session(request: &Request, tx: Tx, user: &User, way: Way) -> Result<SetCookie> {
    if user.disabled {
        let problem =
            Problem::new(Code::Unauthenticated, DISABLED, "this user is disabled: ask an administrator");
        return Err(refuse(request, tx, user, way, problem).await);
    }
    let actor = request.audit_actor(user);
    let session = sessions::begin(&tx, &user.id, request.header("user-agent"), &actor.client).await?;
    people::note_sign_in(&tx, &user.id, language(request)).await?;
    audit::add(&tx, &actor, way.action(), &actor.client, "OK").await?;
    tx.commit().await?;
    // The cookie outlasts the longest session, which a call may extend.
    Ok(request.set_secret(COOKIE, &session, (sessions::SESSION_MS + DAY_MS) / 1_000))
}

/// Refuses a user who is outside the account's networks. Call it before the sign-in changes or spends anything.
pub(crate) async fn check_network(request: &Request, user: &User, way: Way) -> Result {
    let store = &request.tier.store;
    match networks::check_staff(&sign_in_limits::networks(store, &user.account).await?, request.address()) {
        Ok(()) => Ok(()),
        Err(refusal) => Err(refuse(request, store.begin().await?, user, way, refusal).await),
    }
}

/// Commits a failed sign-in's entry in the audit log. Returns the refusal, or the store's failure.
pub(crate) async fn refuse(request: &Request, tx: Tx, user: &User, way: Way, refusal: Problem) -> Problem {
    let record = async {
        audit::add_failed_sign_in(&tx, &request.audit_actor(user), way.action(), &refusal.reason).await?;
        tx.commit().await
    };
    record.await.map_or_else(Problem::from, |()| refusal)
}
