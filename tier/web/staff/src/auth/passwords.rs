//! Invitations and forgotten passwords: the endpoints that give out a link, and those that use it.

use super::second_factor::Need;
use super::session::{self, SetCookie, Way};
use messages::accounts::audit::{self, Actor};
use messages::staff::people::password_links::{self, LinkPurpose};
use messages::staff::people::{self, Language};
use messages::staff::{sessions, users};
use std::sync::Arc;
use web_base::api::{Nothing, answers, requests};
use web_base::http::{Rate, Request};
use web_base::{Result, Tier};
use web_services::people::mails::{self, Mail};

const FORGOTTEN_PER_CLIENT: Rate = Rate(10, "requests for a new password from this address");

requests! {
    pub(crate) struct Forgotten {
        email: String,
    }

    pub(crate) struct PasswordLink {
        /// The link's secret.
        link: String,
    }

    pub(crate) struct NewPassword {
        link: String,
        password: String,
    }
}

answers! {
    /// The user of a link.
    pub(crate) struct Holder {
        name: String,
        email: String,
        is_invited: bool,
    }
}

/// Responds before it looks at the address, so neither the response nor its timing shows who has a user.
pub(crate) fn forgot(request: &Request, Forgotten { email }: Forgotten) -> Result<Nothing> {
    let (tier, client, language) =
        (Arc::clone(&request.tier), request.address().to_string(), session::language(request));
    tier.limiter.take(FORGOTTEN_PER_CLIENT, &request.client())?;
    request.tier.spawn(async move {
        if let Err(problem) = mail_reset(&tier, &email, &client, language).await {
            tracing::warn!(%problem, "the link for a forgotten password was not sent");
        }
    });
    Ok(Nothing {})
}

async fn mail_reset(tier: &Tier, email: &str, client: &str, usual: Language) -> Result {
    let Some(mailer) = &tier.config.smtp else { return Ok(()) };
    let user = match users::find(&tier.store, email).await {
        Ok(Some(user)) if !user.disabled => user,
        Ok(_) | Err(messages::Error::Invalid(_)) => return Ok(()),
        Err(failure) => return Err(failure.into()),
    };
    let language = people::profile(&tier.store, &user.id).await?.language().unwrap_or(usual);
    let tx = tier.store.begin().await?;
    let Some(secret) = password_links::request(&tx, &user.id).await? else { return Ok(()) };
    audit::add(&tx, &Actor::of(&user, client), "sign-in/forgot", client, "OK").await?;
    tx.commit().await?;
    let link = mails::address(&tier.url, &secret, language);
    Mail { to: &user, purpose: LinkPurpose::Reset, language, company: "", link: &link }.send(mailer).await
}

/// Reading a link does not use it up: e-mail scanners open links.
pub(crate) async fn holder(tier: &Tier, PasswordLink { link }: PasswordLink) -> Result<Holder> {
    let user = password_links::user(&tier.store, &link).await?;
    let is_invited = people::profile(&tier.store, &user.id).await?.signed_in_at.is_none();
    Ok(Holder { name: user.name, email: user.email, is_invited })
}

/// Sets the password and ends the user's sessions. A new one starts unless the user needs a second factor: a mailbox
/// must not be a way around that. The page then goes on as after any right password.
pub(crate) async fn choose(request: &Request, given: NewPassword) -> Result<SetCookie> {
    let store = &request.tier.store;
    let user = password_links::user(store, &given.link).await?;
    request.tier.limiter.take(session::PER_USER, &user.email)?;
    let need = Need::of(&request.tier, &user).await?;
    if let Some(need @ Need::SingleSignOn) = need {
        return Err(need.refusal());
    }
    let is_invited = people::profile(store, &user.id).await?.signed_in_at.is_none();
    let way = if is_invited { Way::Invitation } else { Way::Reset };
    session::check_network(request, &user, way).await?;
    let hash = users::hash_password(&request.client(), &given.password).await?;
    let mut tx = store.begin().await?;
    password_links::spend(&tx, &given.link).await?;
    users::set_password(&tx, &user.id, &hash).await?;
    sessions::end_others(&mut tx, &user.id, "").await?;
    match need {
        Some(need) => Err(session::refuse(request, tx, &user, way, need.refusal()).await),
        None => session::start_session(request, tx, &user, way).await,
    }
}
