//! Replies and notes that another system of the company adds to a case, whether or not it has a live conversation.
//! The case keeps its state and its owner. Callers have checked the right.

use crate::cases::row::Removal;
use crate::cases::{actions, locking};
use crate::content::message::Draft;
use crate::conversations::{agent_actions, conversation};
use crate::{CaseId, ConversationId, Error, Result, Tx};

/// Replies in an unsolved case's latest conversation, and returns that with the message's number.
pub async fn reply(tx: &mut Tx, id: &CaseId, name: &str, draft: Draft) -> Result<(ConversationId, i64)> {
    let case = locking::lock(tx, id).await?;
    actions::check_not_closed(tx, &case)?;
    if case.state.is_finished() || case.removal != Removal::None {
        return Err(Error::conflict("this case is solved or removed: open it again first, or write a note"));
    }
    let (thread, latest) = conversation::lock(tx, &case.conversation).await?;
    let number = agent_actions::add_company_reply(tx, &thread, &latest, name, draft).await?;
    Ok((latest.id, number))
}

/// The same for a note, which a case takes in any state.
pub async fn note(tx: &mut Tx, id: &CaseId, name: &str, draft: Draft) -> Result<(ConversationId, i64)> {
    let case = locking::lock(tx, id).await?;
    let number = agent_actions::note(tx, &case.conversation, name, draft).await?;
    Ok((case.conversation, number))
}
