//! The endpoints that change one conversation in the store alone: tags, snooze, disposition, redaction, block.

use super::conversations::find;
use crate::done;
use messages::content::redaction;
use messages::conversations::{agent_actions, snoozes, tags};
use messages::customers::blocks::{self, Blocked};
use messages::{ContactId, ConversationId, Tx, wording};
use web_base::Caller;
use web_base::api::{Id, Nothing, requests};
use web_base::{Problem, Result};

requests! {
    pub struct TagRequest {
        pub conversation: ConversationId,
        pub add: Vec<String>,
        pub remove: Vec<String>,
    }

    pub(crate) struct SnoozeRequest {
        conversation: ConversationId,
        /// Without it, the snooze ends.
        until: Option<i64>,
    }

    pub(crate) struct DisposeRequest {
        conversation: ConversationId,
        disposition: String,
    }

    pub struct RedactRequest {
        pub conversation: ConversationId,
        pub number: i64,
        /// Without it, the whole message with its files.
        pub passage: String,
    }

    pub(crate) struct BlockRequest {
        conversation: ConversationId,
        /// With 0, until the block is lifted.
        days: u16,
    }
}

/// Starts an action of a conversation's owner or supervisor.
async fn begin(caller: &Caller, id: &ConversationId) -> Result<Tx> {
    let conversation = find(caller, id).await?;
    if !caller.supervises(&conversation) && !caller.is(&conversation.owner) {
        return Err(caller.not_owner(&conversation).await?);
    }
    Ok(caller.store().begin().await?)
}

/// Open also to the last owner, and to the agents of the inbox in which it waits.
pub async fn tag(caller: &Caller, request: TagRequest) -> Result<Nothing> {
    let conversation = find(caller, &request.conversation).await?;
    let is_open = caller.is(&conversation.agent)
        || caller.has_in_inbox(&conversation).await?
        || caller.may_act_through_case(&conversation).await?;
    let mut tx =
        if is_open { caller.store().begin().await? } else { begin(caller, &conversation.id).await? };
    tags::change(&mut tx, &conversation.id, &request.add, &request.remove).await?;
    done(tx).await
}

pub(crate) async fn snooze(caller: &Caller, request: SnoozeRequest) -> Result<Nothing> {
    let mut tx = begin(caller, &request.conversation).await?;
    snoozes::set(&mut tx, &request.conversation, caller.agent(), request.until).await?;
    done(tx).await
}

pub(crate) async fn dispose(caller: &Caller, request: DisposeRequest) -> Result<Nothing> {
    let mut tx = begin(caller, &request.conversation).await?;
    agent_actions::dispose(&mut tx, &request.conversation, caller.agent(), &request.disposition).await?;
    done(tx).await
}

pub async fn redact(caller: &Caller, request: RedactRequest) -> Result<Nothing> {
    let RedactRequest { conversation, number, passage } = request;
    let mut tx = begin(caller, &conversation).await?;
    redaction::redact(&mut tx, &conversation, number, &passage, &caller.user.name).await?;
    done(tx).await
}

pub(crate) async fn block(caller: &Caller, request: BlockRequest) -> Result<Nothing> {
    if find(caller, &request.conversation).await?.origin
        == messages::conversations::conversation::Origin::External
    {
        return Err(Problem::forbidden(wording!(
            "blocked_elsewhere",
            "another service carries this conversation: block the customer there"
        )));
    }
    let mut tx = begin(caller, &request.conversation).await?;
    agent_actions::block(&mut tx, &request.conversation, request.days, &caller.user.name).await?;
    done(tx).await
}

pub(crate) async fn unblock(caller: &Caller, Id { id }: Id<ContactId>) -> Result<Nothing> {
    let contact = caller.contact(&id).await?;
    let tx = caller.store().begin().await?;
    blocks::lift(&tx, &contact.id).await?;
    done(tx).await
}

pub(crate) async fn blocked(caller: &Caller, _: Nothing) -> Result<Vec<Blocked>> {
    Ok(blocks::list(caller.store(), &caller.user.account).await?)
}
