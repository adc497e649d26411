//! Notices that a person or a rule has worked on an imported case.

use super::values::Values;
use crate::cases::row::{Case, Removal};
use crate::conversations::conversation::Conversation;
use crate::conversations::threads::Thread;
use crate::thread_cache::access as thread_cache;
use crate::thread_cache::state::ConversationState;
use crate::{Result, Tx};

/// It changes when anybody works on the case: on its values, or with a note, a reply, a merge or its removal.
///
/// The owner, the queue and the priority also change without work, as when the owner leaves. So they are left out, and the
/// case's history tells whether they were chosen.
pub(super) async fn fingerprint(
    tx: &Tx,
    case: &Case,
    thread: &Thread,
    conversation: &Conversation,
    values: &Values,
) -> Result<String> {
    let values = Values { owner: String::new(), queue: String::new(), priority: 0, ..values.clone() };
    let read = |state: &ConversationState| (state.totals.notes, state.row.last_text);
    let messages = thread_cache::read_conversation(tx, &conversation.id, read).await?;
    let is_listed = case.merged_into.is_empty() && case.removal == Removal::None;
    let stored = serde_json::json!([values, messages, case.conversation_count, is_listed, case.reminder_at]);
    Ok(thread.key(tx)?.fingerprint(&stored.to_string()))
}
