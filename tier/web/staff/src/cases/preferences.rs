//! The endpoints for a user's notices by e-mail, absence and deputy.

use crate::done;
use messages::cases::notices::{self, NoticeKind};
use messages::organisation::rights::Right;
use messages::staff::absences::{self, Absence};
use messages::staff::users::{self, User};
use web_base::api::{Nothing, answers, requests};
use web_base::auth::access::outside_area;
use web_base::{Caller, Result};

requests! {
    pub(crate) struct MuteNotices {
        muted: Vec<NoticeKind>,
    }

    pub(crate) struct AbsenceRequest {
        /// Empty for the caller.
        user: String,
    }

    pub(crate) struct SaveAbsence {
        /// Empty for the caller.
        user: String,
        absence: Absence,
    }
}

answers! {
    pub(crate) struct NoticeSettings {
        muted: Vec<NoticeKind>,
        /// Whether this installation can send e-mails.
        has_mailer: bool,
    }
}

pub(crate) async fn notices(caller: &Caller, _: Nothing) -> Result<NoticeSettings> {
    let muted = notices::muted(caller.store(), &caller.user.id).await?;
    Ok(NoticeSettings { muted, has_mailer: caller.tier.config.smtp.is_some() })
}

pub(crate) async fn mute(caller: &Caller, MuteNotices { muted }: MuteNotices) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    notices::mute(&tx, &caller.user.id, muted).await?;
    done(tx).await
}

/// The caller, or someone whose cases the caller may pass on. A person who is ill does not sign in to say so.
async fn person(caller: &Caller, id: &str) -> Result<User> {
    if id.is_empty() || id == caller.user.id {
        return Ok(caller.user.clone());
    }
    let user = users::get(caller.store(), &caller.user.account, id).await?;
    caller.require_any(&[Right::ManageConversations])?;
    if user.agent.is_empty() {
        return Err(outside_area());
    }
    caller.check_id(&user.agent)?;
    caller.check_within(Right::ManageConversations, &user.agent).await.map(|()| user)
}

pub(crate) async fn absence(caller: &Caller, AbsenceRequest { user }: AbsenceRequest) -> Result<Absence> {
    Ok(absences::get(caller.store(), &person(caller, &user).await?.id).await?)
}

pub(crate) async fn save_absence(
    caller: &Caller,
    SaveAbsence { user, absence }: SaveAbsence,
) -> Result<Nothing> {
    let user = person(caller, &user).await?;
    let tx = caller.store().begin().await?;
    absences::save(&tx, &user, absence).await?;
    done(tx).await
}
