//! The endpoints for a user's draft in a case.

use crate::done;
use messages::CaseId;
use messages::cases::drafts::{self, CaseDraft};
use messages::staff::users;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Caller, Result};

requests! {
    pub(crate) struct SaveCaseDraft {
        id: CaseId,
        /// Without one, the stored draft is deleted.
        draft: Option<CaseDraft>,
    }
}

answers! {
    pub(crate) struct CaseDrafts {
        own: Option<CaseDraft>,
        /// The names of the colleagues who have one.
        others: Vec<String>,
    }
}

pub(crate) async fn get(caller: &Caller, Id { id }: Id<CaseId>) -> Result<CaseDrafts> {
    let (store, user) = (caller.store(), &caller.user.id);
    let case = super::find(caller, &id).await?;
    let authors = drafts::authors(store, &id).await?;
    let own = if authors.contains(user) { drafts::get(store, &id, user).await? } else { None };
    let others = Vec::from_iter(authors.iter().filter(|author| *author != user));
    let others = if others.is_empty() || !caller.knows_case(&case, &caller.queues().await?) {
        Vec::new()
    } else {
        users::names(store, &others).await?.into_values().collect()
    };
    Ok(CaseDrafts { own, others })
}

/// An author keeps writing in a draft of a case that has passed to a colleague.
pub(crate) async fn save(caller: &Caller, SaveCaseDraft { id, draft }: SaveCaseDraft) -> Result<Nothing> {
    let case = match super::readable(caller, &id).await {
        Ok(case) => case,
        Err(_)
            if draft.is_none() || drafts::authors(caller.store(), &id).await?.contains(&caller.user.id) =>
        {
            super::find(caller, &id).await?
        }
        Err(refusal) => return Err(refusal),
    };
    let tx = caller.store().begin().await?;
    drafts::save(&tx, &case, &caller.user.id, draft.as_ref()).await?;
    done(tx).await
}
