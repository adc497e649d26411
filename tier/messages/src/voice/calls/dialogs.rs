//! The SIP dialogs of a call that would stay up if its instance died, such as that of the music.

use crate::base::limits::PAGE;
use crate::conversations::{conversation, threads};
use crate::voice::call_record;
use crate::{ConversationId, Db, Result, Tx, Write};

/// The dialogs of a call whose switchboard is gone.
#[derive(Debug, Clone)]
pub struct Orphan {
    /// The call.
    pub conversation: ConversationId,
    /// Its dialogs, as the dialer wrote them.
    pub dialogs: Vec<String>,
}

/// Replaces a call's dialogs. They contain the customer's number, so they are encrypted with the contact's key.
pub async fn save(tx: &Tx, id: &ConversationId, dialogs: &[String]) -> Result {
    let encrypted = if dialogs.is_empty() {
        Vec::new()
    } else {
        let (thread, _) = conversation::lock(tx, id).await?;
        call_record::change(tx, id, |call| call.has_audio = false).await?;
        thread.key(tx)?.encrypt_json(&place(id), &dialogs)
    };
    write(id, encrypted).run(tx).await
}

/// The state of the call's thread does not keep this column.
pub(super) fn write(id: &ConversationId, dialogs: Vec<u8>) -> Write {
    Write::update("call", values![conversation = id], values![dialogs]).uncached()
}

/// A page of a touchpoint's calls whose dialogs another switchboard than `holder` has left.
pub async fn orphans(db: &Db, touchpoint: &str, holder: &str) -> Result<Vec<Orphan>> {
    let sql = format!(
        "SELECT conversation, dialogs FROM call
        WHERE touchpoint = $1 AND LENGTH(dialogs) > 0 AND has_audio = 0 AND holder <> $2 LIMIT {PAGE}"
    );
    let mut orphans = Vec::new();
    for (id, encrypted) in db.all::<(ConversationId, Vec<u8>)>(&sql, args![touchpoint, holder]).await? {
        let thread = threads::get(db, &conversation::get(db, &id).await?.thread).await?;
        // One row that cannot be decrypted must not hold up the others.
        let dialogs =
            thread.key(db).and_then(|key| key.decrypt_json(&place(&id), encrypted)).unwrap_or_default();
        orphans.push(Orphan { conversation: id, dialogs });
    }
    Ok(orphans)
}

fn place(id: &ConversationId) -> String {
    format!("dialogs {id}")
}
