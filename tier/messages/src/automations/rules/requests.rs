//! Builds the request of an action, for real attempts and for the editor's test alike.

use crate::automations::connections;
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads;
use crate::customers::contacts;
use crate::{ConversationId, Db, Result};
use automations::{Connection, Request, RequestContext, VerifiedAddresses};
use flows::action::Action;
use flows::rule::Context;
use outside::Fault;

/// Builds the request of the action run with an id. The conversation's id is empty for a queue's trigger.
pub async fn build(
    db: &Db,
    connection: &Connection,
    action: &Action,
    context: &Context,
    conversation: &ConversationId,
    action_run: &str,
) -> Result<std::result::Result<Request, Fault>> {
    let found = conversation::find(db, conversation).await?;
    let (verified, claimed_email) = match &found {
        Some(found) => (connections::verified(db, found).await?, claimed_email(db, found).await?),
        None => (VerifiedAddresses::default(), String::new()),
    };
    // Salesforce finds its record by this id. A case has that of its first conversation.
    let conversation: &str = match &found {
        Some(found) if matches!(action, Action::Case(_)) && !found.case_id.is_empty() => &found.case_id,
        _ => conversation,
    };
    let subject =
        RequestContext { conversation, action_run, verified: &verified, claimed_email: &claimed_email };
    Ok(automations::prepare(connection, action, context, subject))
}

/// The sender of an e-mail, or the address in a visitor's form; optional.
async fn claimed_email(db: &Db, conversation: &Conversation) -> Result<String> {
    let thread = threads::get(db, &conversation.thread).await?;
    let sender = conversation.details(db, &thread)?.reply_to;
    let typed = contacts::get(db, &conversation.contact).await?.unverified_addresses.0;
    Ok([sender].into_iter().chain(typed).find(|address| address.contains('@')).unwrap_or_default())
}
