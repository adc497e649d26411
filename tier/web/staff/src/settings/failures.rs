//! The endpoints for jobs that keep failing or were given up.

use crate::done;
use messages::ConversationId;
use messages::automations::rules::log_counts;
use messages::base::jobs::failures::{self, Failure, PAGE, Selection, Trouble};
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use messages::maintenance::restore_notice::{self, RestoreNotice};
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};

requests! {
    /// The domain's jobs; optionally those of a touchpoint, or one.
    pub(crate) struct Jobs {
        touchpoint: String,
        id: String,
        /// For the list: `next` of the previous page.
        before: String,
    }
}

answers! {
    pub(crate) struct Failures {
        troubles: Vec<Trouble>,
        /// The action runs of rules and flows, which have a log of their own.
        connections: Vec<log_counts::Trouble>,
        rows: Vec<Failure>,
        /// The rows' conversations, unless they have moved to another domain.
        conversations: Vec<Summary>,
        next: Option<String>,
        /// The last restore, until an administrator has dealt with it.
        restore: Option<RestoreNotice>,
    }

    pub(crate) struct Count {
        count: usize,
    }
}

impl Jobs {
    fn of<'a>(&'a self, caller: &'a Caller) -> Selection<'a> {
        Selection { domain: &caller.domain.id, destination: &self.touchpoint, id: &self.id }
    }
}

pub(crate) async fn list(caller: &Caller, jobs: Jobs) -> Result<Failures> {
    let rows = failures::page(caller.store(), jobs.of(caller), &jobs.before).await?;
    let next = rows.get(PAGE - 1).map(|last| last.id.clone());
    let mut conversations = Vec::new();
    for id in rows.iter().map(|row| ConversationId::from(row.subject.clone())).collect::<BTreeSet<_>>() {
        conversations.extend(
            conversation_lists::page(caller.store(), Scope::One(&id), &Filter::default()).await?.rows,
        );
    }
    conversations.retain(|one| one.conversation.domain == caller.domain.id);
    let troubles = failures::troubles(caller.store(), jobs.of(caller)).await?;
    let connections = log_counts::troubles(caller.store(), &caller.domain.id).await?;
    let restore = restore_notice::find(caller.store(), &caller.user.account).await?;
    Ok(Failures { troubles, connections, rows, conversations, next, restore })
}

pub(crate) async fn retry(caller: &Caller, jobs: Jobs) -> Result<Count> {
    Ok(Count { count: failures::retry(caller.store(), jobs.of(caller)).await? })
}

pub(crate) async fn dismiss(caller: &Caller, jobs: Jobs) -> Result<Count> {
    Ok(Count { count: failures::dismiss(caller.store(), jobs.of(caller)).await? })
}

pub(crate) async fn dismiss_restore(caller: &Caller, _: Nothing) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    restore_notice::dismiss(&tx, &caller.user.account).await?;
    done(tx).await
}
