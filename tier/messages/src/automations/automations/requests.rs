//! The request of an action. A real try and the editor's *Try* build it alike.

use crate::automations::connections;
use crate::conversations::conversations::{self, Conversation};
use crate::conversations::threads;
use crate::customers::contacts;
use crate::{ConversationId, Db, Result};
use automations::{Connection, Proven, Request, Subject};
use channels::Fault;
use flows::action::Action;
use flows::rule::Context;

/// Builds the request of the deed with an id. The conversation's id is empty for a queue's trigger.
pub async fn build(
    db: &Db,
    connection: &Connection,
    action: &Action,
    context: &Context,
    conversation: &ConversationId,
    deed: &str,
) -> Result<std::result::Result<Request, Fault>> {
    let (proven, claimed_email) = match conversations::find(db, conversation).await? {
        Some(found) => (connections::proven(db, &found).await?, claimed_email(db, &found).await?),
        None => (Proven::default(), String::new()),
    };
    let subject = Subject { conversation, deed, proven: &proven, claimed_email: &claimed_email };
    Ok(automations::prepare(connection, action, context, subject))
}

/// The sender of a mail, or the address in a visitor's form; optional.
async fn claimed_email(db: &Db, conversation: &Conversation) -> Result<String> {
    let thread = threads::get(db, &conversation.thread).await?;
    let sender = conversation.details(db, &thread)?.reply_to;
    let typed = contacts::get(db, &conversation.contact).await?.unverified_addresses.0;
    Ok([sender].into_iter().chain(typed).find(|address| address.contains('@')).unwrap_or_default())
}
