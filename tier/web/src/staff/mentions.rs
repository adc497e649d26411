//! Calls about mentions, and the colleagues that a note can name.

use super::{Caller, access, done};
use crate::api::{Nothing, answers, requests};
use crate::{Problem, Result};
use messages::lists::{self, Summary};
use messages::mentions::{self, Mention};
use messages::users::{self, User};
use messages::{ConversationId, limits};

const COLLEAGUES_MAX: usize = 20;

requests! {
    pub(super) struct ColleagueSearch {
        query: String,
    }

    pub(super) struct SeeMentions {
        conversation: ConversationId,
    }
}

answers! {
    pub(super) struct Colleague {
        id: String,
        name: String,
    }

    pub(super) struct ListedMention {
        #[serde(flatten)]
        mention: Mention,
        summary: Summary,
    }
}

fn is_colleague(caller: &Caller, user: &User) -> bool {
    user.id != caller.user.id && !user.disabled && access::has_domain(user, &caller.domain)
}

pub(super) async fn colleagues(caller: &Caller, request: ColleagueSearch) -> Result<Vec<Colleague>> {
    let query = limits::name("search", &request.query)?;
    let all = users::list(caller.store(), &caller.user.account).await?.into_iter();
    let others = all.filter(|user| is_colleague(caller, user));
    let found = others.filter(|user| mentions::is_named(user, &query)).take(COLLEAGUES_MAX);
    Ok(found.map(|user| Colleague { id: user.id, name: user.name }).collect())
}

/// Refuses users that a note cannot name. Its author is one of them, since a mention gives access to the conversation.
pub(super) async fn check(caller: &Caller, ids: &[String]) -> Result {
    limits::count("mentions", ids.len(), mentions::USERS_MAX)?;
    for id in ids {
        if !is_colleague(caller, &users::get(caller.store(), &caller.user.account, id).await?) {
            return Err(Problem::unknown("user"));
        }
    }
    Ok(())
}

pub(super) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ListedMention>> {
    let mut listed = Vec::new();
    for mention in mentions::list(caller.store(), &caller.domain.id, &caller.user.id).await? {
        listed.push(ListedMention {
            summary: lists::summary(caller.store(), &mention.conversation).await?,
            mention,
        });
    }
    Ok(listed)
}

pub(super) async fn see(caller: &Caller, request: SeeMentions) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    mentions::see(&mut tx, &request.conversation, &caller.user.id).await?;
    done(tx).await
}
