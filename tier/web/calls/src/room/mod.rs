//! A call's room on a media server.
//!
//! The call says who is to hear whom, in a [`Plan`]. A separate task adds prompts, music and recording, and moves the room
//! when its server fails. That task never reads the store or the cluster, so their outages do not touch the audio.

mod audio_check;
mod key_copies;
mod members;
mod mix;
mod placement;
mod plan;
mod sources;
mod task;

pub(super) use members::{Member, Members};
pub(super) use placement::{MOVING_WAIT_MAX, OPENING_WAIT_MAX, open};
pub(super) use plan::Plan;

use super::browser::Browsers;
use super::shared::Shared;
use audio::room::ParticipantId;
use audio_check::AudioCheck;
use media::{Room, RoomAddress};
use messages::ConversationId;
use messages::voice::calls::{AudioQuality, AudioSide};
use sources::Sources;
use std::collections::BTreeMap;
use std::sync::Arc;
use task::RoomTask;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinHandle;
use voice::{Event, Party, Refusal, Ring};

enum Command {
    Follow(Box<Plan>),
    Add(Party),
    Ring(Ring, oneshot::Sender<Result<Party, Refusal>>),
    Note(Event),
    Close,
}

/// What a call needs to know of its room.
#[derive(Clone, PartialEq)]
pub(super) struct Status {
    pub(super) address: RoomAddress,
    pub(super) participants: BTreeMap<Party, ParticipantId>,
    /// The call is ending, and its flow has nothing more to say.
    pub(super) has_said_goodbye: bool,
    pub(super) side_without_audio: AudioSide,
    pub(super) loss: Option<Loss>,
}

/// The reason why a call has no room any more.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Loss {
    /// Its server has failed, and no other has taken it.
    NoServer,
    /// A successor has adopted the call.
    TakenOver,
}

/// The call's handle of the room's task.
pub(super) struct CallRoom {
    pub(super) browsers: Browsers,
    commands: mpsc::UnboundedSender<Command>,
    status: watch::Receiver<Status>,
    plan: Option<Plan>,
    task: JoinHandle<Vec<AudioQuality>>,
}

impl CallRoom {
    /// `call` is told of the parties whose audio cannot be carried.
    pub(super) fn start(
        shared: &Arc<Shared>,
        id: &ConversationId,
        room: Room,
        members: Members,
        call: mpsc::UnboundedSender<Event>,
    ) -> Self {
        let (browsers, requests) = Browsers::start(shared, id);
        let (commands, received_commands) = mpsc::unbounded_channel();
        let (status_sender, status) = watch::channel(Status {
            address: room.address().clone(),
            participants: members.participants(),
            has_said_goodbye: false,
            side_without_audio: AudioSide::None,
            loss: None,
        });
        // This comes before the task starts, which reports the browsers that are connected.
        members.browsers().for_each(|party| browsers.adopt(party));
        let task = RoomTask {
            shared: Arc::clone(shared),
            sources: Sources::start(shared, id, &room),
            room,
            members,
            audio_check: AudioCheck::default(),
            browsers: browsers.clone(),
            call,
            status: status_sender,
            plan: None,
            generation: 0,
            planned_move: None,
        };
        let task = tokio::spawn(task.run(received_commands, requests));
        Self { browsers, commands, status, plan: None, task }
    }

    fn send(&self, command: Command) {
        // The task outlives this handle.
        let _ = self.commands.send(command);
    }

    pub(super) fn follow(&mut self, plan: Plan) {
        if self.plan.as_ref() != Some(&plan) {
            self.send(Command::Follow(Box::new(plan.clone())));
            self.plan = Some(plan);
        }
    }

    /// Adds a browser that rings, or a caller, who is then answered.
    pub(super) fn add(&self, party: Party) {
        self.send(Command::Add(party));
    }

    /// Rings a phone whose audio goes to the room.
    pub(super) async fn ring(&self, ring: Ring) -> Result<Party, Refusal> {
        let (reply, party) = oneshot::channel();
        self.send(Command::Ring(ring, reply));
        party.await.unwrap_or(Err(Refusal::Gone))
    }

    pub(super) fn note(&self, event: &Event) {
        self.send(Command::Note(event.clone()));
    }

    pub(super) fn status(&self) -> Status {
        self.status.borrow().clone()
    }

    /// Waits for another status.
    pub(super) async fn changed(&mut self) {
        if self.status.changed().await.is_err() {
            std::future::pending().await
        }
    }

    /// Returns what was measured, when the rest of the recording is stored.
    pub(super) async fn close(self) -> Vec<AudioQuality> {
        self.browsers.finish();
        self.send(Command::Close);
        self.task.await.unwrap_or_default()
    }

    /// Leaves the room and its parties to a successor.
    pub(super) async fn hand_over(self) {
        drop(self.commands);
        let _ = self.task.await;
    }
}
