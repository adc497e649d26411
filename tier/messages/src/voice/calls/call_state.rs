//! A call as its switchboard reads it.

use crate::conversations::activity;
use crate::conversations::conversation::{Conversation, Stage};
use crate::conversations::threads;
use crate::customers::contacts;
use crate::voice::call_record::Call;
use crate::{ConversationId, Db, Error, Result, ThreadId};

/// The customer of a call.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Customer {
    /// The number, in its normal form if it has one; empty if it is withheld.
    pub number: String,
    /// The contact's name, or else the caller's; optional.
    pub name: String,
}

/// A call and its conversation at one moment.
#[derive(Debug, Clone, Default, PartialEq)]
#[allow(missing_docs)]
pub struct CallState {
    /// The call. `is_booked` marks a callback whose customer has not been reached yet.
    pub call: Call,
    /// Its thread, which is signalled at each change.
    pub thread: ThreadId,
    /// The conversation's stage.
    pub stage: Stage,
    /// The agent who owns it; empty: nobody.
    pub owner: String,
    /// Whether the contact with the customer continues.
    pub is_open: bool,
    pub customer: Customer,
    /// The cluster's id; empty before its arrival there.
    pub routing: String,
    /// The domain that has it now.
    pub domain: String,
    /// The queues in which it waits or has waited.
    pub queues: Vec<String>,
    /// The one of them that has offered it to an agent, or else the first.
    pub queue: String,
}

/// Reads a call's state. Call and conversation are of one moment.
pub async fn call_state(db: &Db, id: &ConversationId) -> Result<CallState> {
    let sql = format!(
        "SELECT {}, {} FROM call k JOIN conversation c ON c.id = k.conversation WHERE k.conversation = $1",
        Call::columns("k"),
        activity::conversation_columns()
    );
    let (call, conversation): (Call, Conversation) =
        db.one(&sql, args![id]).await?.ok_or(Error::Unknown("call"))?;
    let details = threads::get(db, &conversation.thread).await?.details(db)?;
    let name = contacts::whole(db, &conversation.contact).await?.name;
    let is_nameless = name.is_empty() || name == details.reply_to;
    let name = if is_nameless { details.unverified_name() } else { name };
    let Conversation { thread, stage, owner, routing, domain, queues, queue, .. } = conversation;
    Ok(CallState {
        is_open: !call.is_over(),
        customer: Customer { number: details.reply_to, name },
        call,
        thread,
        stage,
        owner,
        routing,
        domain,
        queues: queues.0,
        queue,
    })
}
