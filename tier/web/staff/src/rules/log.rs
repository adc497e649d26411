//! The endpoints for the log of rules' runs.

use messages::automations::rules::log::{self, Filter, Opened, Page};
use messages::automations::rules::retries::{self, Retried, Selection};
use messages::base::limits::PAGE;
use web_base::Caller;
use web_base::Result;
use web_base::api::Id;
use web_base::audit;

pub(crate) async fn list(caller: &Caller, filter: Filter) -> Result<Page> {
    Ok(log::page(caller.store(), &caller.domain.id, &filter, PAGE).await?)
}

/// Its requests hold a customer's words, so the audit log names the conversation.
pub(crate) async fn open(caller: &Caller, Id { id }: Id) -> Result<Opened> {
    let opened = log::open(caller.store(), &caller.domain.id, &id).await?;
    let conversation = &opened.entry.head.conversation;
    if !conversation.is_empty() {
        audit::note_reading(caller, "rules/firing", conversation).await?;
    }
    Ok(opened)
}

pub(crate) async fn retry(caller: &Caller, selection: Selection) -> Result<Retried> {
    Ok(retries::queue(caller.store(), &caller.domain.id, &selection, &caller.tier.url).await?)
}
