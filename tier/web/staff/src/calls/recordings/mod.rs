//! The endpoints of recordings and their transcripts.

pub mod access;
pub mod download;
mod settings;
pub mod wav_file;

use crate::done;
use crate::feature::Feature;
use crate::feature::endpoints;
use crate::quality::access::readable_or_reviewed;
use messages::ConversationId;
use messages::content::redaction;
use messages::conversations::conversation::{self, Conversation};
use messages::organisation::rights::Right::{ManageCustomerData, ManageRouting, UseDesk, ViewConversations};
use messages::voice::recordings::{
    self, Kind, Recording, State, TranscriptState, live, parts, removal, to_ms, transcripts,
};
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::{Problem, Result};

const WAVEFORM_WIDTH: usize = 300;

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk]:
            "recordings/pause" => pause,
            "recordings/resume" => resume;
        [UseDesk, ViewConversations]:
            "recordings" => list,
            "recordings/transcribe" => transcribe;
        [ManageCustomerData]:
            "recordings/delete" => delete;
        [ManageRouting]:
            "recordings/settings" => settings::read,
            "recordings/save-settings" => settings::save,
            "recordings/retry-transcripts" => settings::retry_transcripts;
    },
    not_audited: &["recordings", "recordings/settings"],
    audit_subjects: &[("recordings/save-settings", "/queues")],
    with_large_body: &[],
};

requests! {
    pub(crate) struct RecordedConversation {
        conversation: ConversationId,
    }

    pub(crate) struct WhichRecording {
        conversation: ConversationId,
        kind: Kind,
    }
}

answers! {
    pub(crate) struct RecordingList {
        recordings: Vec<RecordingView>,
    }

    pub(crate) struct RecordingView {
        kind: Kind,
        state: State,
        duration_ms: i64,
        /// The audio that is missing because the store was unavailable.
        lost_ms: i64,
        /// The address of its WAV file, if it has audio that the caller may play.
        url: Option<String>,
        /// Levels from 0 to 127 for each channel, under the same condition.
        waveform: Vec<Vec<u8>>,
        transcript: TranscriptState,
        /// Why the transcript is delayed or has failed.
        failure: Option<bots::Failure>,
        may_transcribe: bool,
        may_read_transcript: bool,
    }
}

async fn list(caller: &Caller, request: RecordedConversation) -> Result<RecordingList> {
    let conversation = readable_or_reviewed(caller, &request.conversation).await?.conversation;
    let mut views = Vec::new();
    for recording in recordings::list(caller.store(), &conversation.id).await? {
        views.push(view(caller, &conversation, recording).await?);
    }
    Ok(RecordingList { recordings: views })
}

async fn view(caller: &Caller, conversation: &Conversation, recording: Recording) -> Result<RecordingView> {
    let store = caller.store();
    let Recording { kind, state, transcript, .. } = recording;
    let is_playable = state == State::Finished && access::may_play(caller, conversation, kind).await?;
    let lacks_transcript = matches!(transcript, TranscriptState::None | TranscriptState::Failed);
    Ok(RecordingView {
        kind,
        state,
        duration_ms: to_ms(recording.samples),
        lost_ms: to_ms(recording.lost_samples),
        url: is_playable.then(|| format!("/api/recording-audio/{}/{}", conversation.id, kind.word())),
        waveform: if is_playable {
            parts::waveform(store, &recording, WAVEFORM_WIDTH).await?
        } else {
            Vec::new()
        },
        transcript,
        may_transcribe: is_playable
            && lacks_transcript
            && transcripts::has_server(store, &recording.domain).await?,
        may_read_transcript: kind == Kind::Voicemail || caller.reads_transcript(conversation),
        failure: recording.failure.0,
    })
}

async fn pause(caller: &Caller, request: RecordedConversation) -> Result<Nothing> {
    request_pause(caller, &request.conversation, true).await
}

async fn resume(caller: &Caller, request: RecordedConversation) -> Result<Nothing> {
    request_pause(caller, &request.conversation, false).await
}

async fn request_pause(caller: &Caller, id: &ConversationId, is_paused: bool) -> Result<Nothing> {
    caller.check_knows_owner(&in_workspace(caller, id).await?).await?;
    let tx = caller.store().begin().await?;
    live::request_pause(&tx, id, live::Requester::Agent(caller.agent()), is_paused).await?;
    done(tx).await
}

async fn transcribe(
    caller: &Caller,
    WhichRecording { conversation, kind }: WhichRecording,
) -> Result<Nothing> {
    access::playable(caller, &conversation, kind).await?;
    transcripts::request(caller.store(), &conversation, kind).await?;
    Ok(Nothing {})
}

/// Deletes the audio and the transcript.
async fn delete(caller: &Caller, WhichRecording { conversation, kind }: WhichRecording) -> Result<Nothing> {
    in_workspace(caller, &conversation).await?;
    let mut tx = caller.store().begin().await?;
    removal::delete(&mut tx, &conversation, kind, &caller.user.name).await?;
    redaction::redact_transcript(&mut tx, &conversation, kind == Kind::Voicemail, &caller.user.name).await?;
    done(tx).await
}

async fn in_workspace(caller: &Caller, id: &ConversationId) -> Result<conversation::Conversation> {
    match conversation::find(caller.store(), id).await? {
        Some(conversation) if conversation.domain == caller.domain.id => Ok(conversation),
        _ => Err(Problem::unknown("conversation")),
    }
}
