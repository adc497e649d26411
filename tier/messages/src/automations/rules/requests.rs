//! Builds the request of an action, for real attempts and for the editor's test alike.

use super::occurrence;
use crate::automations::connections;
use crate::automations::trigger_event::TriggerEvent;
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads;
use crate::customers::contacts;
use crate::{Db, Result};
use automations::occurrence::Occurrence;
use automations::{Connection, Request, RequestContext, VerifiedAddresses};
use flows::action::Action;
use flows::rule::Context;
use outside::Fault;

/// Builds the request of the action run with an id.
pub async fn build(
    db: &Db,
    connection: &Connection,
    action: &Action,
    context: &Context,
    trigger_event: &TriggerEvent,
    action_run: &str,
) -> Result<std::result::Result<Request, Fault>> {
    let found = conversation::find(db, &trigger_event.conversation).await?;
    let (verified, claimed_email) = match &found {
        Some(found) => (connections::verified(db, found).await?, claimed_email(db, found).await?),
        None => (VerifiedAddresses::default(), String::new()),
    };
    // Salesforce finds its record by this id. A case has that of its first conversation.
    let conversation: &str = match &found {
        Some(found) if matches!(action, Action::Case(_)) && !found.case_id.is_empty() => &found.case_id,
        _ => &trigger_event.conversation,
    };
    let occurrence = &match action {
        Action::Call(call) if call.body.is_empty() => {
            occurrence::read(db, trigger_event, found.as_ref()).await?
        }
        _ => Occurrence::default(),
    };
    let subject = RequestContext {
        conversation,
        action_run,
        verified: &verified,
        claimed_email: &claimed_email,
        occurrence,
    };
    Ok(automations::prepare(connection, action, context, subject))
}

/// The sender of an e-mail, or the address in a visitor's form; optional.
async fn claimed_email(db: &Db, conversation: &Conversation) -> Result<String> {
    let thread = threads::get(db, &conversation.thread).await?;
    let sender = conversation.details(db, &thread)?.reply_to;
    let typed = contacts::get(db, &conversation.contact).await?.unverified_addresses.0;
    Ok([sender].into_iter().chain(typed).find(|address| address.contains('@')).unwrap_or_default())
}
