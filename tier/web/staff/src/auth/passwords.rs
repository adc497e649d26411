//! Invitations and forgotten passwords: the endpoints that give out a link, and those that use it.

use super::second_factor::Need;
use super::sign_in::{self, SetCookie, Way};
use crate::people::bulk::{has_no_sign_in, look_up};
use crate::people::person::UserOrAgent;
use futures::future::join_all;
use messages::accounts::audit;
use messages::staff::people::password_links::{self, LinkPurpose};
use messages::staff::people::{self, Language};
use messages::staff::{sessions, users};
use messages::wording;
use std::collections::BTreeSet;
use std::sync::Arc;
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::http::{Rate, Request};
use web_base::problem::Refusal;
use web_base::{Problem, Result, Tier};
use web_services::people::mails::{self, Mail};

/// People of one request. Their e-mails leave at once, and servers limit a client's connections.
const RECIPIENTS_MAX: usize = 10;
const MAILS_PER_ACCOUNT: Rate = Rate(1_200, "e-mails of this account");
const FORGOTTEN_PER_CLIENT: Rate = Rate(10, "requests for a new password from this address");

requests! {
    pub(crate) struct Recipients {
        /// Their ids in the list.
        people: BTreeSet<String>,
        /// For those whose own is not known.
        language: Language,
    }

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
    /// The outcome for one person. With neither a link nor a refusal, the e-mail has left.
    #[derive(Default)]
    pub(crate) struct GivenLink {
        name: String,
        email: String,
        /// For the administrator to pass on, if no e-mail has left.
        link: String,
        refusal: Option<Refusal>,
    }

    /// The user of a link.
    pub(crate) struct Holder {
        name: String,
        email: String,
        is_invited: bool,
    }
}

/// Those who have signed in before are passed over.
pub(crate) async fn invite(caller: &Caller, request: Recipients) -> Result<Vec<GivenLink>> {
    give_links(caller, request, LinkPurpose::Invitation).await
}

pub(crate) async fn reset(caller: &Caller, request: Recipients) -> Result<Vec<GivenLink>> {
    give_links(caller, request, LinkPurpose::Reset).await
}

async fn give_links(caller: &Caller, request: Recipients, purpose: LinkPurpose) -> Result<Vec<GivenLink>> {
    let mut givings = Vec::new();
    for user_or_agent in look_up(caller, &request.people, RECIPIENTS_MAX).await? {
        givings.push(give_link(caller, user_or_agent, purpose, request.language));
    }
    join_all(givings).await.into_iter().filter_map(Result::transpose).collect()
}

async fn give_link(
    caller: &Caller,
    user_or_agent: UserOrAgent,
    purpose: LinkPurpose,
    usual: Language,
) -> Result<Option<GivenLink>> {
    let tier = &caller.tier;
    let mut given = GivenLink { name: user_or_agent.name().to_owned(), ..GivenLink::default() };
    let UserOrAgent::User(user) = user_or_agent else {
        return Ok(Some(GivenLink { refusal: Some(has_no_sign_in().refusal()), ..given }));
    };
    given.email.clone_from(&user.email);
    if let Err(problem) = caller.check_may_manage(&caller.organisation().await?, &user) {
        return Ok(Some(GivenLink { refusal: Some(problem.refusal()), ..given }));
    }
    let profile = people::profile(&tier.store, &user.id).await?;
    if purpose == LinkPurpose::Invitation && profile.signed_in_at.is_some() {
        return Ok(None);
    }
    if user.disabled {
        let problem =
            Problem::wrong(wording!("person_disabled", "this person is disabled: enable them first"));
        return Ok(Some(GivenLink { refusal: Some(problem.refusal()), ..given }));
    }
    let tx = tier.store.begin().await?;
    let secret = password_links::give(&tx, &user.id, purpose).await?;
    tx.commit().await?;

    let language = profile.language().unwrap_or(usual);
    let link = mails::address(&tier.url, &secret, language);
    let Some(mailer) = &tier.config.smtp else { return Ok(Some(GivenLink { link, ..given })) };
    let mail = Mail { to: &user, purpose, language, company: &caller.domain.name, link: &link };
    let sent = match tier.limiter.take(MAILS_PER_ACCOUNT, &user.account) {
        Ok(()) => mail.send(mailer).await,
        refused => refused,
    };
    Ok(Some(match sent {
        Ok(()) => given,
        Err(problem) => GivenLink { link, refusal: Some(problem.refusal()), ..given },
    }))
}

/// Responds before it looks at the address, so neither the response nor its timing shows who has a user.
pub(crate) fn forgot(request: &Request, Forgotten { email }: Forgotten) -> Result<Nothing> {
    let (tier, client, language) = (Arc::clone(&request.tier), request.client(), sign_in::language(request));
    tier.limiter.take(FORGOTTEN_PER_CLIENT, &client)?;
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
    audit::add(&tx, &user, "sign-in/forgot", client, "OK").await?;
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
    request.tier.limiter.take(sign_in::PER_USER, &user.email)?;
    let need = Need::of(&request.tier, &user).await?;
    if let Some(need @ Need::SingleSignOn) = need {
        return Err(need.refusal());
    }
    let is_invited = people::profile(store, &user.id).await?.signed_in_at.is_none();
    let hash = users::hash_password(&request.client(), &given.password).await?;
    let mut tx = store.begin().await?;
    password_links::spend(&tx, &given.link).await?;
    users::set_password(&tx, &user.id, &hash).await?;
    sessions::end_others(&mut tx, &user.id, "").await?;
    let way = if is_invited { Way::Invitation } else { Way::Reset };
    match need {
        Some(need) => Err(sign_in::refuse(request, tx, &user, way, need.refusal()).await),
        None => sign_in::start_session(request, tx, &user, way).await,
    }
}
