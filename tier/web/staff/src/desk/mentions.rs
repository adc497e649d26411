//! The endpoints for mentions, and the colleagues that a note can name.

use crate::done;
use messages::ConversationId;
use messages::base::limits;
use messages::conversations::mentions::{self, Mention};
use messages::lists::conversation_lists::{self, Summary};
use messages::organisation::permissions::Organisation;
use messages::staff::users::{self, User};
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::auth::access::READING_RIGHTS;
use web_base::{Problem, Result};

const COLLEAGUES_MAX: usize = 20;

requests! {
    pub(crate) struct ColleagueSearch {
        query: String,
    }

    pub(crate) struct SeeMentions {
        conversation: ConversationId,
    }
}

answers! {
    pub(crate) struct Colleague {
        id: String,
        name: String,
    }

    pub(crate) struct ListedMention {
        #[serde(flatten)]
        mention: Mention,
        summary: Summary,
    }
}

fn is_colleague(caller: &Caller, organisation: &Organisation, user: &User) -> bool {
    let grants = organisation.grants(user);
    let reads = READING_RIGHTS.iter().any(|right| grants.has(*right, &caller.domain.id));
    user.id != caller.user.id && !user.disabled && reads
}

pub(crate) async fn colleagues(caller: &Caller, request: ColleagueSearch) -> Result<Vec<Colleague>> {
    let query = limits::name("search", &request.query)?;
    let all = users::list(caller.store(), &caller.user.account).await?.into_iter();
    let organisation = caller.organisation().await?;
    let others = all.filter(|user| is_colleague(caller, &organisation, user));
    let found = others.filter(|user| mentions::is_named(user, &query)).take(COLLEAGUES_MAX);
    Ok(found.map(|user| Colleague { id: user.id, name: user.name }).collect())
}

/// Refuses users that a note cannot name. Its author is one of them, since a mention gives access to the conversation.
pub(crate) async fn check(caller: &Caller, ids: &[String]) -> Result {
    limits::count("mentions", ids.len(), mentions::USERS_MAX)?;
    for id in ids {
        if !is_colleague(
            caller,
            &caller.organisation().await?,
            &users::get(caller.store(), &caller.user.account, id).await?,
        ) {
            return Err(Problem::unknown("user"));
        }
    }
    Ok(())
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ListedMention>> {
    let mut listed = Vec::new();
    for mention in mentions::list(caller.store(), &caller.domain.id, &caller.user.id).await? {
        listed.push(ListedMention {
            summary: conversation_lists::summary(caller.store(), &mention.conversation).await?,
            mention,
        });
    }
    Ok(listed)
}

pub(crate) async fn see(caller: &Caller, request: SeeMentions) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    mentions::see(&mut tx, &request.conversation, &caller.user.id).await?;
    done(tx).await
}
