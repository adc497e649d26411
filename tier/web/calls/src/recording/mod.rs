//! The recording of one call, and the storage of its voicemail.
//!
//! [`progress`] decides what the media server should do. Separate tasks read the [`rule`], store the [`status`] for the
//! desk, and write the audio to [`storage`], so the call never waits for the store.

mod backlog;
mod metrics;
mod progress;
mod rule;
mod status;
mod storage;

pub(super) use metrics::start_counting;

use super::prompts::Speech;
use super::shared::Shared;
use super::situation::Situation;
use futures::future::OptionFuture;
use media::RoomEvent;
use messages::ConversationId;
use messages::voice::recordings::Kind;
use progress::{Progress, Track};
use std::sync::Arc;
use storage::Storage;
use tokio::time::sleep_until;

/// What the recorder asks of the call's room.
#[derive(Clone, Default)]
pub(super) struct Wanted {
    pub(super) recording: Option<Track>,
    pub(super) records_hold: bool,
    pub(super) announcement: Option<Speech>,
    /// While true, the customer and the agent do not hear each other.
    pub(super) delays_join: bool,
    /// The id of each track, and the offset up to which it is stored.
    pub(super) acknowledged: Vec<(u64, u64)>,
}

pub(super) struct Recorder {
    progress: Progress,
    rule: rule::Reader,
    /// As the last rule that records has said.
    records_hold: bool,
    status: status::Reporter,
    call: Storage,
    voicemail: Storage,
}

impl Recorder {
    pub(super) fn start(shared: &Arc<Shared>, id: &ConversationId) -> Self {
        let tier = &shared.tier;
        Self {
            progress: Progress::default(),
            rule: rule::Reader::new(tier, id),
            records_hold: false,
            status: status::Reporter::start(tier, id),
            call: Storage::new(tier, id, Kind::Call),
            voicemail: Storage::new(tier, id, Kind::Voicemail),
        }
    }

    pub(super) fn follow(&mut self, situation: &Situation) {
        // A predecessor may have stored the whole voicemail, which must still be finished.
        if situation.call_state.call.outcome == messages::voice::calls::Outcome::Voicemail {
            self.voicemail.start();
        }
        self.rule.follow(situation);
        self.progress.follow(situation);
        self.advance();
    }

    /// Takes what the media server is known to record.
    pub(super) fn confirm(&mut self, recording: Option<audio::room::Recording>) {
        self.progress.confirm(recording.map(|one| Track { id: one.id, is_paused: one.is_paused }));
        self.status.report(self.progress.status_change());
    }

    pub(super) fn note(&mut self, event: &RoomEvent) {
        match event {
            RoomEvent::Recorded(chunk) if Track::is_of_call(chunk.recording) => self.call.add(chunk),
            RoomEvent::Recorded(chunk) => self.voicemail.add(chunk),
            RoomEvent::Played { playback, .. } => self.progress.note_played(*playback),
            _ => {}
        }
        self.advance();
    }

    /// Stored parts need no wake-up, since the next chunk comes within a second.
    pub(super) async fn changed(&mut self) {
        let timer = OptionFuture::from(self.progress.deadline().map(sleep_until));
        tokio::select! {
            () = self.rule.changed() => {}
            Some(()) = timer => self.progress.time_out(),
        }
        self.advance();
    }

    fn advance(&mut self) {
        if self.call.is_too_long() {
            self.progress.stop_at_limit();
        }
        if let Some(rule::Rule::Recorded { records_hold, .. }) = self.rule.current() {
            self.records_hold = *records_hold;
        }
        self.progress.apply(self.rule.current());
        self.call.set_stopped(self.progress.track().is_none());
        self.status.report(self.progress.status_change());
    }

    pub(super) fn wanted(&self) -> Wanted {
        Wanted {
            recording: self.progress.track(),
            records_hold: self.records_hold,
            announcement: self.progress.announcement().cloned(),
            delays_join: self.progress.delays_join(),
            acknowledged: [self.call.stored(), self.voicemail.stored()].concat(),
        }
    }

    /// Stores the rest, and makes the recordings ready to play.
    pub(super) async fn finish(mut self) {
        // A predecessor may have stored all of the audio, and the call may have ended before its state was read.
        let is_unknown = !self.progress.is_informed();
        if is_unknown || self.progress.has_recorded() {
            self.call.start();
        }
        if is_unknown {
            self.voicemail.start();
        }
        tokio::join!(self.call.finish(), self.voicemail.finish());
    }

    /// Stores the rest, and leaves the recordings open for a successor.
    pub(super) async fn hand_over(self) {
        tokio::join!(self.call.hand_over(), self.voicemail.hand_over());
    }
}
