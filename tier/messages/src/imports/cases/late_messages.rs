//! Shows an agent what a customer has written in the other system, although the case no longer follows that system.

use super::given::ImportedCase;
use super::messages::Prepared;
use super::values::Values;
use crate::cases::row::{CONVERSATIONS_MAX, Case, Removal};
use crate::cases::state::State;
use crate::cases::{locking, reopening};
use crate::content::message::{Draft, Kind};
use crate::conversations::conversation::{self, Conversation, Ending, Origin, Stage};
use crate::conversations::threads::{self, Thread};
use crate::thread_cache::access as thread_cache;
use crate::thread_cache::state::ConversationState;
use crate::{Result, Tx, Wording};

/// A case that now awaits a reply.
pub(super) struct Opened {
    number: i64,
    /// The conversation to which the new messages are to be added.
    pub(super) conversation: Conversation,
}

/// Opens a locked case, or the one into which it was merged, if the customer who wrote `messages` still awaits an answer.
/// `first` is the conversation that the first import has made in `thread`.
pub(super) async fn open_case(
    tx: &mut Tx,
    thread: &mut Thread,
    first: &Conversation,
    given: &ImportedCase,
    messages: &[Prepared<'_>],
) -> Result<Option<Opened>> {
    let last_public = messages.iter().rfind(|message| !message.given.is_note);
    let is_unanswered = last_public.is_some_and(|last| last.given.is_customers());
    // The released imports of single cases and of files leave the state of such a case alone.
    if !given.is_complete || !(is_unanswered || given.state == State::Open) {
        return Ok(None);
    }
    let mut case = locking::lock(tx, &first.case_id).await?;
    if case.removal != Removal::None {
        return Ok(None);
    }
    let last = conversation::get(tx, &thread.conversation).await?;
    // The messages belong after the answers that were given here, unless the thread has passed to another case.
    let conversation = if last.case_id != case.id {
        first.clone()
    } else if thread.open
        || last.ending == Ending::Imported && last.id == case.conversation
        || case.conversation_count >= CONVERSATIONS_MAX
    {
        last
    } else {
        add_conversation(tx, thread, &mut case).await?
    };
    let number = case.number;
    reopening::open_quietly(tx, case, Draft::event(Kind::Event, "import_late_message", "", "")).await?;
    Ok(Some(Opened { number, conversation }))
}

/// Gives a case a further imported conversation, which takes over its tags. The caller saves the case.
async fn add_conversation(tx: &mut Tx, thread: &mut Thread, case: &mut Case) -> Result<Conversation> {
    let read = |state: &ConversationState| (state.tags.iter().cloned().collect(), state.row.replied_at);
    let (tags, replied_at) = thread_cache::read_conversation(tx, &case.conversation, read).await?;
    let channel = conversation::get(tx, &thread.conversation).await?.channel;
    let mut added =
        conversation::insert(tx, thread, &case.domain, channel, Origin::Inbound, tx.now()).await?;
    threads::change(tx, &thread.id, |row| row.open = false).await?;
    added.case_id = case.id.clone();
    conversation::change(tx, &added.id, |row| (row.case_id, row.replied_at) = (case.id.clone(), replied_at))
        .await?;
    added.queue.clone_from(&case.queue);
    (added.stage, added.ending, added.ended_at) = (Stage::Ended, Ending::Imported, Some(tx.now()));
    added.save(tx).await?;
    Values { tags, ..Values::default() }.set_tags(tx, &added, &Values::default()).await?;
    case.point_at(&added);
    case.conversation_count += 1;
    Ok(added)
}

/// Tells the person who imports what has become of such messages.
pub(super) fn warning(opened: Option<&Opened>) -> Wording {
    match opened {
        Some(Opened { number, .. }) => {
            format!("the customer has written there, so case {number} is open for an agent").into()
        }
        None => wording!(
            "import_unseen_message",
            "the customer has written there since the case was changed here, and no agent is told: look at the case"
        ),
    }
}
