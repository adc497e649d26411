//! The tags of conversations, as facts. They come from a domain's list, so they say nothing of a customer by themselves.

use super::changes::{self, Fact};
use crate::conversations::conversation::Conversation;
use crate::{Result, Tx};

/// Updates the facts to match the tags that a conversation has now.
pub(crate) async fn follow(tx: &Tx, conversation: &Conversation) -> Result {
    let Conversation { id, domain, .. } = conversation;
    let sql = "DELETE FROM tagging WHERE conversation = $1 AND name NOT IN (SELECT name FROM tag WHERE conversation = $1)";
    tx.run(sql, args![id]).await?;
    let sql = "INSERT INTO tagging (conversation, name, domain, tagged_at)
        SELECT conversation, name, $2, $3 FROM tag WHERE conversation = $1 ON CONFLICT DO NOTHING";
    tx.run(sql, args![id, domain, tx.now()]).await?;
    changes::note_all_of(tx, &[Fact::Leg], id);
    Ok(())
}
