//! What happens to cases when conversations are erased or expire. A case goes with its last conversation.

use crate::base::ids::CaseId;
use crate::cases::row::Case;
use crate::cases::state::State;
use crate::cases::{changes, inboxes, locking};
use crate::conversations::conversation::{self, Conversation};
use crate::sql::Value;
use crate::{ContactId, ConversationId, Result, Tx};

/// The SQL for a conversation `c` that retention must keep, because its case is unsolved and has been so since then.
pub(crate) const IS_UNSOLVED: &str = "EXISTS (SELECT 1 FROM support_case k
    WHERE k.id = c.case_id AND k.state IN ('open', 'pending', 'on_hold')
    AND (k.conversation = c.id OR c.is_side = 1 OR c.ending IN ('pending', 'on_hold', 'imported')))";

/// Call it before the conversations are deleted, with their threads locked.
pub(crate) async fn release(tx: &Tx, deleted: &[ConversationId]) -> Result {
    if deleted.is_empty() {
        return Ok(());
    }
    let sql = format!(
        "SELECT DISTINCT case_id FROM conversation WHERE id {} AND case_id <> ''",
        tx.dialect.is_in("$1")
    );
    let ids: Vec<CaseId> = tx.all(&sql, vec![Value::array(deleted)]).await?;
    // A merged case has no conversations of its own, and goes with the one that it was named after.
    let sql =
        format!("SELECT id FROM support_case WHERE id {} AND merged_into <> ''", tx.dialect.is_in("$1"));
    let mut gone: Vec<CaseId> = tx.all(&sql, vec![Value::array(deleted)]).await?;
    for mut case in locking::several(tx, &ids).await? {
        let mut kept = if case.conversation_count > 1 {
            locking::conversations(tx, &case.id).await?
        } else {
            Vec::new()
        };
        kept.retain(|conversation| !deleted.contains(&conversation.id));
        match kept.iter().rfind(|conversation| !conversation.is_side).or(kept.last()) {
            Some(latest) => keep(tx, &case.id, latest, &kept).await?,
            None => {
                inboxes::set(tx, &mut case, Vec::new());
                gone.push(case.id);
            }
        }
    }
    if gone.is_empty() {
        return Ok(());
    }
    let (is_listed, gone) = (tx.dialect.is_in("$1"), vec![Value::array(&gone)]);
    let sql = format!(
        "DELETE FROM case_link WHERE case_id IN (SELECT other FROM case_link WHERE case_id {is_listed}) AND other {is_listed}"
    );
    tx.run(&sql, gone.clone()).await?;
    tx.run(&format!("DELETE FROM case_link WHERE case_id {is_listed}"), gone.clone()).await?;
    tx.run(&format!("DELETE FROM case_draft WHERE case_id {is_listed}"), gone.clone()).await?;
    tx.run(&format!("DELETE FROM support_case WHERE id {is_listed}"), gone).await
}

/// A case that was merged from two customers' passes to the one who remains, without the other's texts.
async fn keep(tx: &Tx, id: &CaseId, latest: &Conversation, kept: &[Conversation]) -> Result {
    conversation::lock(tx, &latest.id).await?;
    let mut case: Case = locking::lock(tx, id).await?;
    let is_own = |contact: &ContactId| *contact == case.contact;
    if !kept.iter().any(|conversation| is_own(&conversation.contact)) {
        case.contact = latest.contact.clone();
        case.content.clear();
    }
    if latest.is_side {
        case.state = State::Closed;
    }
    case.point_at(latest);
    case.conversation_count = kept.len() as i64;
    changes::refresh(tx, &mut case).await
}
