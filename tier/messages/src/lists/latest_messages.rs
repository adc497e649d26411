//! What a list shows of its conversations' messages: the unread ones, and the last text. Messages may be on other
//! servers than conversations, so a page reads them with a statement of its own.

use crate::conversations::conversation::{Conversation, Stage};
use crate::sql::Value;
use crate::{ConversationId, Db, Result};
use std::collections::HashMap;

/// The SQL for the read mark of the conversation `c`: its owner's, or in an inbox the furthest of its previous owners.
pub(super) const READ_MARK: &str =
    "COALESCE((SELECT seen_number FROM thread WHERE id = c.thread AND conversation = c.id),
    (SELECT MAX(number) FROM seen WHERE conversation = c.id AND c.owner IN ('', agent)), 0)";

record! {
    /// The messages of one conversation.
    pub struct Latest { pub unread_texts: i64, pub unread_notes: i64, pub last_body: Vec<u8> }
}

/// Reads them for conversations with their read marks. One that has nothing to show is left out.
pub(super) async fn read(
    db: &Db,
    conversations: &[(&Conversation, i64)],
) -> Result<HashMap<ConversationId, Latest>> {
    if conversations.is_empty() {
        return Ok(HashMap::new());
    }
    let rows = || conversations.iter().map(|(row, _)| row);
    let can_be_unread = |row: &Conversation| !row.owner.is_empty() || row.stage == Stage::Inbox;
    let marks = conversations.iter().map(|(row, mark)| if can_be_unread(row) { *mark } else { i64::MAX });
    let parameters = vec![
        Value::array(rows().map(|row| &row.thread)),
        Value::array(rows().map(|row| &row.id)),
        Value::array(marks),
        Value::array(rows().map(|row| row.last_text)),
    ];
    let own = db.dialect.join_batch("message", "thread", parameters.len());
    let sql = format!(
        "SELECT batch.value2, COUNT(*) FILTER (WHERE author = 'customer' AND kind = 'text'),
            COUNT(*) FILTER (WHERE kind = 'note'), NULL
        FROM {own} AND number > batch.value3 AND conversation = batch.value2 GROUP BY batch.value2
        UNION ALL SELECT batch.value2, 0, 0, body FROM {own} AND number = batch.value4"
    );
    let mut all: HashMap<ConversationId, Latest> = HashMap::new();
    for (id, part) in db.all::<(ConversationId, Latest)>(&sql, parameters).await? {
        let latest = all.entry(id).or_default();
        latest.unread_texts += part.unread_texts;
        latest.unread_notes += part.unread_notes;
        latest.last_body.extend(part.last_body);
    }
    Ok(all)
}
