//! The recordings of a call, for archives, speech analytics and payment systems.

use super::conversations::{changeable, readable};
use crate::call::Call;
use crate::operation::{Download, NoContent};
use crate::paging::{Page, Paging, Unfiltered};
use crate::values::{NoInput, Time, choices, inputs, outputs};
use messages::base::signals::Topic;
use messages::voice::calls;
use messages::voice::recordings::live::{self, Requester, Status};
use messages::voice::recordings::{self, Kind, Recording as StoredRecording, State, to_ms};
use std::time::Duration;
use web_base::http::Client;
use web_base::{Problem, Result};
use web_staff::calls::recordings::wav_file::WavFile;
use web_staff::calls::recordings::{access, download};

/// The time for the media server to confirm a pause or its end.
const CONFIRMATION_MAX: Duration = Duration::from_secs(10);

choices! {
    /// `open`: it is still being stored. `finished`: it can be downloaded. `expired`, `deleted`: its audio is gone.
    enum RecordingState { Open, Finished, Expired, Deleted }
}

inputs! {
    pub(crate) struct RecordingChanges {
        /// Both channels are silent during a pause.
        is_paused: bool,
    }
}

outputs! {
    pub(crate) struct Recording {
        /// `call` or `voicemail`. More may come.
        id: &'static str,
        conversation_id: String,
        state: RecordingState,
        /// The first has what the customer said, and the second what the customer heard.
        channels: usize,
        duration_ms: i64,
        /// When its first part was stored.
        created_at: Time,
    }
}

impl From<StoredRecording> for Recording {
    fn from(stored: StoredRecording) -> Self {
        Self {
            id: stored.kind.word(),
            conversation_id: stored.conversation.to_string(),
            state: match stored.state {
                State::Open => RecordingState::Open,
                State::Finished => RecordingState::Finished,
                State::Expired => RecordingState::Expired,
                State::Deleted => RecordingState::Deleted,
            },
            channels: stored.kind.channels(),
            duration_ms: to_ms(stored.samples),
            created_at: Time(stored.started_at),
        }
    }
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<Page<Recording>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let conversation = readable(call, call.id()).await?.conversation;
    let stored = recordings::list(call.store(), &conversation.id).await?;
    Ok(paging.page_of_all(stored.into_iter().map(Recording::from), |recording| recording.id.to_owned()))
}

pub(crate) async fn audio(call: &Call, _: NoInput) -> Result<Download> {
    let conversation = readable(call, call.id()).await?.conversation;
    let kind = call.path_values.get(1).and_then(|id| Kind::from_word(id));
    let kind = kind.ok_or_else(|| Problem::unknown("recording"))?;
    let recording = access::playable(&call.caller, &conversation.id, kind).await?;
    call.note_reading(&conversation).await?;
    let reader = Client::app(&call.key.account, &call.key.id);
    let whole = 0..WavFile::of(&recording).size();
    Ok(Download(download::bytes(&call.caller, &reader, &recording, whole).await?))
}

/// A payment system asks for the card number when this succeeds, so it waits for the media server.
pub(crate) async fn update(
    call: &Call,
    RecordingChanges { is_paused }: RecordingChanges,
) -> Result<NoContent> {
    let conversation = changeable(call).await?;
    let tx = call.store().begin().await?;
    live::request_pause(&tx, &conversation.id, Requester::ApiKey(&call.caller.user.name), is_paused).await?;
    tx.commit().await?;
    let wanted = if is_paused { Status::Paused } else { Status::Recording };
    let mut signals = call.store().subscribe(Topic::Thread(&conversation.thread));
    let confirmation = async {
        while calls::get(call.store(), &conversation.id).await?.recording != wanted {
            signals.changed().await;
        }
        Ok(NoContent)
    };
    let unconfirmed =
        |_| Problem::unavailable("the media server has not confirmed the change: send the request again");
    tokio::time::timeout(CONFIRMATION_MAX, confirmation).await.map_err(unconfirmed)?
}
