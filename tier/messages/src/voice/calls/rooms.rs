//! The stored state of a call whose audio is on a media server. With it, a successor continues the call.
//!
//! It takes the place of the call's [`dialogs`](super::dialogs), and is encrypted with the contact's key like them.

use crate::base::limits::PAGE;
use crate::conversations::conversation;
use crate::{ConversationId, Db, Result, ThreadId, Tx};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A call that a switchboard has taken from its predecessor.
#[derive(Debug)]
pub struct Adopted<T> {
    /// The call's thread.
    pub thread: ThreadId,
    /// `None` if it cannot be read.
    pub state: Option<T>,
}

/// Replaces the state, unless another switchboard has the call by now.
pub async fn save(tx: &Tx, id: &ConversationId, holder: &str, state: &(impl Serialize + Sync)) -> Result {
    let (thread, _) = conversation::lock(tx, id).await?;
    let encrypted = thread.key(tx)?.encrypt_json(&place(id), state);
    let sql = "UPDATE call SET dialogs = $3, has_audio = 1 WHERE conversation = $1 AND holder = $2";
    tx.run(sql, args![id, holder, encrypted]).await
}

/// Removes the state of a call whose parties have been hung up, unless another switchboard has the call by now.
pub async fn clear(tx: &Tx, id: &ConversationId, holder: &str) -> Result {
    let sql = "UPDATE call SET dialogs = $3 WHERE conversation = $1 AND holder IN ($2, '')";
    tx.run(sql, args![id, holder, Vec::<u8>::new()]).await
}

/// A page of the calls that previous switchboards have left at a touchpoint. Calls that have ended since then are
/// included, because their parties are still connected.
pub async fn left_behind(db: &Db, touchpoint: &str, holder: &str) -> Result<Vec<ConversationId>> {
    let sql = format!(
        "SELECT conversation FROM call
        WHERE touchpoint = $1 AND LENGTH(dialogs) > 0 AND has_audio = 1 AND holder NOT IN ($2, '') LIMIT {PAGE}"
    );
    db.all(&sql, args![touchpoint, holder]).await
}

/// Gives a call to the switchboard that has the touchpoint's lease. `None` if its parties have been hung up meanwhile.
pub async fn adopt<T: DeserializeOwned>(
    tx: &Tx,
    id: &ConversationId,
    holder: &str,
) -> Result<Option<Adopted<T>>> {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let sql = "UPDATE call SET holder = $2 WHERE conversation = $1 AND LENGTH(dialogs) > 0 RETURNING dialogs";
    let Some(encrypted) = tx.one::<Vec<u8>>(sql, args![id, holder]).await? else { return Ok(None) };
    let state = thread.key(tx).and_then(|key| key.decrypt_json(&place(id), encrypted)).ok();
    Ok(Some(Adopted { thread: conversation.thread, state }))
}

fn place(id: &ConversationId) -> String {
    format!("room {id}")
}
