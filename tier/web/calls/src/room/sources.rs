//! The flow, the queue and the recorder of a call, which all follow the same situation and events.

use super::audio_check::AudioCheck;
use super::mix::Mix;
use super::{Members, Plan};
use crate::queue_audio::QueueAudio;
use crate::recording::Recorder;
use crate::shared::Shared;
use crate::situation::Situation;
use crate::spoken::Spoken;
use media::{Room, RoomEvent};
use messages::ConversationId;
use std::sync::Arc;

pub(super) struct Sources {
    flow: Spoken,
    queue: QueueAudio,
    recorder: Recorder,
    /// The recordings and offsets that the server was last told are stored.
    acknowledged: Vec<(u64, u64)>,
}

impl Sources {
    pub(super) fn start(shared: &Arc<Shared>, id: &ConversationId, room: &Room) -> Self {
        let mut recorder = Recorder::start(shared, id);
        recorder.confirm(room.state().settings.recording);
        Self {
            flow: Spoken::start(shared, id),
            queue: QueueAudio::start(shared, id),
            recorder,
            acknowledged: Vec::new(),
        }
    }

    pub(super) fn follow(&mut self, situation: &Situation) {
        self.flow.follow(situation);
        self.queue.follow(situation);
        self.recorder.follow(situation);
    }

    /// Takes an event of the customer or of a recording.
    pub(super) fn note(&mut self, event: &RoomEvent) {
        self.flow.note(event);
        self.queue.note(event);
        self.recorder.note(event);
    }

    pub(super) async fn changed(&mut self) {
        tokio::select! {
            () = self.flow.changed() => {}
            () = self.queue.changed() => {}
            () = self.recorder.changed() => {}
        }
    }

    pub(super) fn mix<'a>(&self, plan: &'a Plan, members: &'a Members) -> Mix<'a> {
        Mix {
            plan,
            members,
            flow: self.flow.wanted(),
            queue: self.queue.wanted(),
            recorder: self.recorder.wanted(),
        }
    }

    pub(super) fn has_more_to_say(&self) -> bool {
        self.flow.wanted().is_busy || self.queue.wanted().is_busy
    }

    /// Tells the recorder what the server records, and the server what is stored.
    pub(super) fn confirm(&mut self, room: &Room) {
        self.recorder.confirm(room.state().settings.recording);
        let stored = self.recorder.wanted().acknowledged;
        for (recording, until) in stored.iter().filter(|part| !self.acknowledged.contains(part)) {
            room.acknowledge(*recording, *until);
        }
        self.acknowledged = stored;
    }

    /// Closes a room, and takes the last chunks of its recording and its measurements.
    pub(super) async fn close(&mut self, room: Room, audio_check: &mut AudioCheck) {
        for event in room.close().await {
            match event {
                RoomEvent::Recorded(_) => self.note(&event),
                RoomEvent::Measured { of, measurement } => audio_check.add(of, measurement),
                _ => {}
            }
        }
    }

    pub(super) async fn finish(self) {
        self.recorder.finish().await;
    }

    pub(super) async fn hand_over(self) {
        self.recorder.hand_over().await;
    }
}
