//! Whether a person or a rule has worked on an imported case, and how a late message reaches an agent after that.

use super::given::{ImportedCase, ImportedMessage};
use super::values::Values;
use crate::cases::row::{Case, Removal};
use crate::cases::state::State;
use crate::cases::{check, locking, reopening};
use crate::content::message::{Draft, Kind};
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

/// Opens a case that no longer follows the other system, if the customer of its new messages still awaits an answer there.
/// True if an agent will see them.
pub(super) async fn open_for_agent(
    tx: &mut Tx,
    case: &Case,
    given: &ImportedCase,
    added: &[&ImportedMessage],
) -> Result<bool> {
    let is_answered = added.iter().rfind(|message| !message.is_note).is_none_or(|last| !last.is_customers());
    // The released imports of single cases and of files leave the state of such a case alone.
    if !given.is_complete || is_answered && given.state != State::Open {
        return Ok(false);
    }
    let id = if case.merged_into.is_empty() { &case.id } else { &case.merged_into };
    let case = locking::lock(tx, id).await?;
    if case.removal != Removal::None {
        return Ok(false);
    }
    check::request_if_queue_is_deleted(tx, &case).await?;
    reopening::open_quietly(tx, case, Draft::event(Kind::Event, "import_late_message", "", "")).await?;
    Ok(true)
}
