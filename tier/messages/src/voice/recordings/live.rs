//! The recording of a call while it lasts: its state at the desk, its parts, and its end.

pub use crate::voice::call_record::RecordingStatus as Status;

use super::parts::{self, Encoding, Part};
use super::row::{self, Kind, SAMPLES_PER_SECOND, State};
use super::{settings, transcripts, usage};
use crate::accounts::cluster_config;
use crate::base::limits::PAGE;
use crate::base::signals::Topic;
use crate::content::message::{self, Draft};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::{agent_actions, threads};
use crate::voice::call_record;
use crate::{ConversationId, Error, Result, Store, Tx};
use std::time::Duration;

/// For this long after a call's end, its instance may still add the audio that it could not store earlier.
pub const LATE_PARTS_MAX: Duration = Duration::from_secs(600);
const SAMPLES_MAX: i64 = 8 * 3_600 * SAMPLES_PER_SECOND;

/// Who wants a recording paused or resumed.
#[derive(Debug, Clone, Copy)]
pub enum Requester<'a> {
    /// This agent, who must own the call.
    Agent(&'a str),
    /// The API key with this name.
    ApiKey(&'a str),
}

/// Records that the recording is to be paused or resumed. The switchboard follows, and [`report`]s it.
pub async fn request_pause(tx: &Tx, id: &ConversationId, by: Requester<'_>, is_paused: bool) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let key_name = match by {
        Requester::Agent(agent) => {
            agent_actions::check_serves(tx, &thread, &conversation, agent).await.map(|_| "")?
        }
        Requester::ApiKey(name) => name,
    };
    let request = async |status| {
        call_record::change(tx, id, |call| key_name.clone_into(&mut call.recording_asked_by)).await?;
        set_status(tx, &conversation, status).await
    };
    let call = call_record::get(tx, id).await?;
    match (if call.is_over() { Status::Off } else { call.recording }, is_paused) {
        (Status::Recording | Status::Resuming, true) => request(Status::Pausing).await,
        (Status::Paused, false) => request(Status::Resuming).await,
        (Status::Pausing | Status::Paused, true) | (Status::Recording | Status::Resuming, false) => Ok(()),
        // Otherwise the report of this pause could be taken for that of the next one.
        (Status::Pausing, false) => Err(Error::conflict(wording!(
            "recording_is_pausing",
            "the recording is still being paused: try again in a moment"
        ))),
        _ => Err(Error::conflict(wording!("call_not_recorded", "this call is not being recorded"))),
    }
}

/// Stores what the media server does. False if the status has changed since the switchboard read it.
pub async fn report(tx: &mut Tx, id: &ConversationId, former: Status, status: Status) -> Result<bool> {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let call = call_record::get(tx, id).await?;
    if call.recording != former {
        return Ok(false);
    }
    set_status(tx, &conversation, status).await?;
    let event = match status {
        Status::Recording if former == Status::Resuming => "recording_resumed",
        Status::Recording => "recording_started",
        Status::Paused => "recording_paused",
        Status::Stopped => "recording_stopped",
        Status::NoAnnouncement => "recording_no_announcement",
        Status::StorageFull => "recording_storage_full",
        Status::TooLong => "recording_too_long",
        Status::Off | Status::Announcing | Status::Pausing | Status::Resuming => return Ok(true),
    };
    let name = match call.recording_asked_by {
        key_name if !key_name.is_empty() => key_name,
        _ => cluster_config::name(tx, &conversation.owner).await?,
    };
    message::append(tx, &thread, &conversation, Draft::event(message::Kind::Event, event, &name, "")).await?;
    Ok(true)
}

async fn set_status(tx: &Tx, conversation: &Conversation, status: Status) -> Result {
    conversation.wake(tx);
    tx.wake(Topic::Thread(&conversation.thread));
    call_record::change(tx, &conversation.id, |call| call.recording = status).await
}

/// A place in the audio of a track. A call gets a new track at each media server that it moves to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TrackPosition {
    /// The track's id.
    pub track: u64,
    /// The number of the track's samples before it.
    pub offset: u64,
}

/// The outcome of [`add`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Added {
    /// The track is stored up to this offset. A part that repeats stored audio is left out, so its rest must come again.
    Until(u64),
    /// The recording has reached its greatest length.
    TooLong,
    /// The recording is finished, or its conversation was erased.
    Closed,
}

/// Stores the next µ-law audio of a call. It is safe to repeat, also from another instance and with another length.
pub async fn add(
    store: &Store,
    id: &ConversationId,
    kind: Kind,
    start: TrackPosition,
    audio: Vec<u8>,
    encoding: Encoding,
) -> Result<Added> {
    match try_add(store, id, kind, start, audio, encoding).await {
        Err(Error::Unknown(_)) => Ok(Added::Closed),
        outcome => outcome,
    }
}

async fn try_add(
    store: &Store,
    id: &ConversationId,
    kind: Kind,
    start: TrackPosition,
    audio: Vec<u8>,
    encoding: Encoding,
) -> Result<Added> {
    let conversation = conversation::find(store, id).await?.ok_or(Error::Unknown("conversation"))?;
    let key = threads::get(store, &conversation.thread).await?.key(store)?;
    let part = Part::upload(store, kind, audio, encoding).await?;
    let tx = store.begin().await?;
    let mut recording = match row::lock(&tx, id, kind).await? {
        Some(recording) => recording,
        None => {
            let (_, conversation) = conversation::lock(&tx, id).await?;
            row::lock_or_create(&tx, &conversation, kind).await?
        }
    };
    if recording.state != State::Open {
        return Ok(Added::Closed);
    }
    if recording.samples >= SAMPLES_MAX {
        return Ok(Added::TooLong);
    }
    let stored_until = recording.tracks.get(&start.track).copied().unwrap_or(0);
    let Some(gap) = start.offset.checked_sub(stored_until) else { return Ok(Added::Until(stored_until)) };
    let end = start.offset + part.samples as u64;
    recording.lost_samples += gap as i64;
    recording.tracks.0.insert(start.track, end);
    parts::append(&tx, &mut recording, &key, &part).await?;
    recording.save(&tx).await?;
    tx.commit().await?;
    Ok(Added::Until(end))
}

/// Makes a recording ready to play, and queues its transcript. Without an open recording it does nothing.
pub async fn finish(store: &Store, id: &ConversationId, kind: Kind) -> Result {
    let mut tx = store.begin().await?;
    let (thread, conversation) = match conversation::lock(&tx, id).await {
        Err(Error::Unknown(_)) => return Ok(()),
        locked => locked?,
    };
    let recording = row::lock(&tx, id, kind).await?;
    let Some(mut recording) = recording.filter(|recording| recording.state == State::Open) else {
        return Ok(());
    };
    recording.state = State::Finished;
    if kind == Kind::Voicemail || settings::get(&tx, &recording.domain).await?.transcribes_calls {
        transcripts::queue_if_possible(&mut tx, &mut recording).await?;
    }
    recording.save(&tx).await?;
    let event = match kind {
        Kind::Call => "recording_saved",
        Kind::Voicemail => "voicemail_recorded",
    };
    let event = Draft::event(message::Kind::Event, event, "", "");
    message::append(&mut tx, &thread, &conversation, event).await?;
    usage::add(&tx, &recording.account, recording.bytes()).await?;
    tx.commit().await
}

/// Finishes a page of the recordings whose instance was lost at the end of their call. True if there may be more.
pub async fn finish_orphans(store: &Store, domain: &str) -> Result<bool> {
    let sql = format!(
        "SELECT r.conversation, r.kind FROM recording r JOIN call k ON k.conversation = r.conversation
        WHERE r.domain = $1 AND r.state = 'open' AND k.ended_at < $2 LIMIT {PAGE}"
    );
    let before = store.now() - LATE_PARTS_MAX.as_millis() as i64;
    let orphans: Vec<(ConversationId, Kind)> = store.all(&sql, args![domain, before]).await?;
    for (id, kind) in &orphans {
        finish(store, id, *kind).await?;
    }
    Ok(orphans.len() == PAGE)
}
