//! The stored state of a call whose audio is on a media server. With it, a successor continues the call.
//!
//! It takes the place of the call's [`dialogs`](super::dialogs), and is encrypted with the contact's key like them.

use super::dialogs;
use crate::base::limits::PAGE;
use crate::conversations::conversation;
use crate::voice::call_record;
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
    if call_record::get(tx, id).await?.holder != holder {
        return Ok(());
    }
    call_record::change(tx, id, |call| call.has_audio = true).await?;
    dialogs::write(id, thread.key(tx)?.encrypt_json(&place(id), state)).run(tx).await
}

/// Removes the state of a call whose parties have been hung up, unless another switchboard has the call by now.
pub async fn clear(tx: &Tx, id: &ConversationId, holder: &str) -> Result {
    dialogs::write(id, Vec::new()).only_if("holder IN ($holder, '')").bind(values![holder]).run(tx).await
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
    let sql = "SELECT dialogs FROM call WHERE conversation = $1 AND LENGTH(dialogs) > 0";
    let Some(encrypted) = tx.one::<Vec<u8>>(sql, args![id]).await? else { return Ok(None) };
    call_record::change(tx, id, |call| holder.clone_into(&mut call.holder)).await?;
    let state = thread.key(tx).and_then(|key| key.decrypt_json(&place(id), encrypted)).ok();
    Ok(Some(Adopted { thread: conversation.thread, state }))
}

fn place(id: &ConversationId) -> String {
    format!("room {id}")
}
