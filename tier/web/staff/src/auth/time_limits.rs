//! Tells a page when its session runs out, so that it can warn its user.

use web_base::api::{Nothing, answers};
use web_base::auth::session::Session;
use web_base::{Caller, Result};

answers! {
    /// The times at which a session ends. A call that goes on postpones both.
    pub(crate) struct SessionEnds {
        user: String,
        /// The end if the user does nothing more. It is absent if the account does not limit idle time.
        idle_at: Option<i64>,
        /// The end even if the user stays active.
        last_at: i64,
    }

    /// What a page needs in order to know when to ask for those times.
    pub(crate) struct SessionLimits {
        idle_minutes: Option<i64>,
        /// The end of the longest duration.
        ends_at: i64,
    }
}

impl SessionLimits {
    pub(crate) fn of(Session { times, limits, .. }: &Session) -> Self {
        let without_extension = messages::staff::sessions::Times { kept_until: 0, ..*times };
        Self { idle_minutes: limits.idle_minutes, ends_at: without_extension.last_end(limits) }
    }
}

pub(super) async fn ends(caller: &Caller, _: Nothing) -> Result<SessionEnds> {
    let mut session = caller.session.clone();
    session.refresh(&caller.tier).await?;
    let Session { times, limits, .. } = &session;
    Ok(SessionEnds {
        user: caller.user.id.clone(),
        idle_at: times.idle_end(limits),
        last_at: times.last_end(limits),
    })
}
