//! A call as its switchboard reads it.

use super::start::DIALLED;
use crate::conversations::conversation::{Conversation, Stage};
use crate::customers::contacts::labels;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::voice::call_record::Call;
use crate::{ConversationId, Error, Result, Store, ThreadId};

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
    /// The number at our end: the one that the caller has dialled, or that an agent's call shows. It may be empty.
    pub own_number: String,
    /// Whether an agent calls an emergency number.
    pub is_emergency: bool,
    /// The cluster's id; empty before its arrival there.
    pub routing: String,
    /// The domain that has it now.
    pub domain: String,
    /// The queues in which it waits or has waited.
    pub queues: Vec<String>,
    /// The one of them that has offered it to an agent, or else the first.
    pub queue: String,
}

/// Reads a call's state. Call and conversation are of one moment. It needs no query if the store's handle reads cached rows.
pub async fn call_state(store: &Store, id: &ConversationId) -> Result<CallState> {
    let state = match thread_cache::at_hand(store, Key::Conversation(id)).await? {
        Some(cached) => Some(cached),
        None => thread_cache::get_current(store, Key::Conversation(id)).await?,
    };
    let thread = state.ok_or(Error::Unknown("call"))?;
    let own = thread.conversation(id).ok_or(Error::Unknown("call"))?;
    let (call, conversation) = (own.call.clone().ok_or(Error::Unknown("call"))?, own.row.clone());
    let details = thread.thread.details(store)?;
    let name = labels::of(store, &conversation.contact).await?.name;
    let is_nameless = name.is_empty() || name == details.reply_to;
    let name = if is_nameless { details.unverified_name() } else { name };
    let Conversation { thread, stage, owner, routing, domain, queues, queue, .. } = conversation;
    Ok(CallState {
        is_open: !call.is_over(),
        own_number: details.data.get(DIALLED).cloned().unwrap_or(details.caller_id),
        is_emergency: details.is_emergency,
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
