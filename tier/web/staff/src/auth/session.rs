//! Starts a session, or records why it was refused.

use messages::Tx;
use messages::accounts::audit;
use messages::staff::people::{self, Language};
use messages::staff::sessions;
use messages::staff::users::User;
use tonic::Code;
use web_base::auth::caller::COOKIE;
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
    let session = sessions::begin(&tx, &user.id, request.header("user-agent")).await?;
    people::note_sign_in(&tx, &user.id, language(request)).await?;
    audit::add(&tx, user, way.action(), &request.client(), "OK").await?;
    tx.commit().await?;
    Ok(request.set_secret(COOKIE, &session, sessions::SESSION_MS / 1_000))
}

/// Commits a failed sign-in's entry in the audit log. Returns the refusal, or the store's failure.
pub(crate) async fn refuse(request: &Request, tx: Tx, user: &User, way: Way, refusal: Problem) -> Problem {
    let record = async {
        audit::add_failed_sign_in(&tx, user, way.action(), &request.client(), &refusal.reason).await?;
        tx.commit().await
    };
    record.await.map_or_else(Problem::from, |()| refusal)
}
