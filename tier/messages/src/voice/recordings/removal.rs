//! The deletion of audio: by a user, by age, or with its conversation.

use super::row::{self, Kind, Recording, State, TranscriptState};
use super::{parts, usage};
use crate::base::limits::PAGE;
use crate::content::message::{self, Draft};
use crate::conversations::conversation;
use crate::sql::Value;
use crate::{ConversationId, Error, Result, Store, Tx};

/// Deletes a recording's audio. `by` is the user's name.
pub async fn delete(tx: &mut Tx, id: &ConversationId, kind: Kind, by: &str) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let recording = row::lock(tx, id, kind).await?.ok_or(Error::Unknown("recording"))?;
    match recording.state {
        State::Open => Err(Error::conflict(wording!(
            "recording_is_open",
            "this call is still being recorded: delete the recording once the call has ended"
        ))),
        State::Deleted => Ok(()),
        State::Finished | State::Expired => {
            tx.purges = true;
            let event = Draft::event(message::Kind::Event, "recording_deleted", by, "");
            message::append(tx, &thread, &conversation, event).await?;
            remove_audio(tx, recording, State::Deleted).await
        }
    }
}

/// Deletes the audio of a page of calls that were recorded before a time. True if there may be more.
pub async fn expire(store: &Store, domain: &str, before: i64) -> Result<bool> {
    let sql = format!(
        "SELECT conversation FROM recording
        WHERE domain = $1 AND kind = 'call' AND state = 'finished' AND started_at < $2 LIMIT {PAGE}"
    );
    let expired: Vec<ConversationId> = store.all(&sql, args![domain, before]).await?;
    for id in &expired {
        let mut tx = store.begin().await?;
        // One purge serves the whole page.
        tx.purges = expired.last() == Some(id);
        let recording = row::lock(&tx, id, Kind::Call).await?;
        if let Some(recording) = recording.filter(|recording| recording.state == State::Finished) {
            remove_audio(&tx, recording, State::Expired).await?;
        }
        tx.commit().await?;
    }
    Ok(expired.len() == PAGE)
}

/// Deletes the audio of conversations that are being erased. It waits for a part that is being added.
pub(crate) async fn release(tx: &Tx, ids: &[ConversationId]) -> Result {
    let sql = format!(
        "SELECT {} FROM recording r WHERE conversation {} {}",
        Recording::columns("r"),
        tx.dialect.is_in("$1"),
        tx.dialect.locking("FOR UPDATE")
    );
    for recording in tx.all(&sql, vec![Value::array(ids)]).await? {
        remove_audio(tx, recording, State::Deleted).await?;
    }
    Ok(())
}

async fn remove_audio(tx: &Tx, mut recording: Recording, state: State) -> Result {
    parts::delete(tx, &recording).await?;
    if recording.state == State::Finished {
        usage::add(tx, &recording.account, -recording.bytes()).await?;
    }
    if recording.transcript != TranscriptState::Done {
        recording.transcript = TranscriptState::None;
        recording.failure.0 = None;
    }
    recording.state = state;
    recording.save(tx).await
}
