//! The tags of conversations. They are stored in plain text, so they come from a domain's list and are never typed
//! freely.

use crate::accounts::domains;
use crate::base::limits;
use crate::conversations::conversation;
use crate::reporting::facts::taggings;
use crate::{ConversationId, Error, Result, Tx, Write};

/// Adds and removes tags. A tag that is no longer in the domain's list can still be removed.
pub async fn change(tx: &mut Tx, id: &ConversationId, add: &[String], remove: &[String]) -> Result {
    limits::count("tags", add.len().max(remove.len()), limits::TAGS_MAX)?;
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let listed = domains::get(tx, &conversation.domain).await?.settings.0.tags;
    for name in remove {
        tx.run("DELETE FROM tag WHERE conversation = $1 AND name = $2", args![id, name]).await?;
    }
    for name in add {
        if !listed.contains(name) {
            return Err(Error::invalid(wording!(
                "unknown_tag",
                "there is no such tag: an administrator can add it in the settings"
            )));
        }
        Write::insert("tag", values![conversation = id, name]).on_conflict_ignore().run(tx).await?;
    }
    let count: Option<i64> = tx.one("SELECT COUNT(*) FROM tag WHERE conversation = $1", args![id]).await?;
    limits::count("tags", count.unwrap_or(0) as usize, limits::TAGS_MAX)?;
    taggings::follow(tx, &conversation).await?;
    thread.wake(tx);
    conversation.wake(tx);
    Ok(())
}
