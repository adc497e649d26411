//! Gives people a link with which they choose a password.

use crate::people::bulk::{has_no_sign_in, look_up};
use crate::people::person::UserOrAgent;
use futures::future::join_all;
use messages::staff::people::password_links::{self, LinkPurpose};
use messages::staff::people::{self, Language};
use messages::wording;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::http::Rate;
use web_base::problem::Refusal;
use web_base::{Problem, Result};
use web_services::people::mails::{self, Mail};

/// People of one request. Their e-mails leave at once, and servers limit a client's connections.
const RECIPIENTS_MAX: usize = 10;
const MAILS_PER_ACCOUNT: Rate = Rate(1_200, "e-mails of this account");

requests! {
    pub(crate) struct Recipients {
        /// Their ids in the list.
        people: BTreeSet<String>,
        /// For those whose own is not known.
        language: Language,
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
