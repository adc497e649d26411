//! A controller's handle of one room.

use super::link::{Link, Numbered};
use crate::protocol::{Action, CLIP_BYTES_MAX, ClipName, ControllerId, Request, Snapshot, ToServer};
use crate::state::{Endpoints, Error, RoomAddress, RoomEvent, RoomId, RoomState};
use audio::room::ParticipantId;
use audio::{Clip, Key};
use std::sync::Arc;
use tokio::sync::mpsc;

/// Controls a room. Dropping it leaves the room running for a successor, and [`Room::close`] ends it.
pub struct Room {
    sender: Sender,
    address: RoomAddress,
    events: mpsc::Receiver<Numbered>,
    snapshot: Box<Snapshot>,
    /// False after a request that has failed or was cancelled, since the server may or may not have applied it.
    is_snapshot_current: bool,
    has_ended: bool,
}

#[derive(Clone)]
struct Sender {
    link: Arc<Link>,
    room: RoomId,
    controller: ControllerId,
}

impl Sender {
    fn request(&self, action: Action) -> Request {
        Request { room: self.room, controller: self.controller, id: None, action }
    }

    fn tell(&self, action: Action) {
        // A broken connection is reported as an event.
        let _ = self.link.send(&ToServer::Request(self.request(action)));
    }
}

/// Acknowledges a room's recordings from another task.
#[derive(Clone)]
pub struct Acknowledger(Sender);

impl Acknowledger {
    /// See [`Room::acknowledge`].
    pub fn acknowledge(&self, recording: u64, until: u64) {
        self.0.tell(Action::AcknowledgeRecording { recording, until });
    }
}

impl Room {
    pub(super) async fn open(link: Arc<Link>, id: RoomId, action: Action) -> Result<Self, Error> {
        let controller = ControllerId(crate::random_number());
        let mut room = Self {
            address: RoomAddress { server: link.server.clone(), room: id },
            events: link.subscribe(controller),
            sender: Sender { link, room: id, controller },
            snapshot: Box::default(),
            is_snapshot_current: false,
            has_ended: false,
        };
        room.ask(action).await?;
        Ok(room)
    }

    /// What a successor needs to attach.
    #[must_use]
    pub fn address(&self) -> &RoomAddress {
        &self.address
    }

    /// The state that was applied last, perhaps by a predecessor.
    #[must_use]
    pub fn state(&self) -> &RoomState {
        &self.snapshot.state
    }

    /// The server's ends of the connections in that state.
    #[must_use]
    pub fn endpoints(&self) -> &Endpoints {
        &self.snapshot.endpoints
    }

    /// Returns when the server has applied the state, or at once if it has not changed. The clips that the server
    /// lacks are uploaded in the background.
    ///
    /// # Errors
    /// When the room is lost or taken over, or the state is too large.
    pub async fn apply(&mut self, state: &RoomState, clips: &[Clip]) -> Result<Endpoints, Error> {
        if clips.iter().any(|clip| clip.bytes().len() > CLIP_BYTES_MAX) {
            return Err(Error::TooLarge);
        }
        if !self.is_snapshot_current || self.state() != state {
            self.ask(Action::Apply(state.clone())).await?;
        }
        let Snapshot { account, missing_clips, .. } = &mut *self.snapshot;
        for clip in clips {
            if let Some(position) = missing_clips.iter().position(|id| id == clip.id()) {
                let name = ClipName { account: account.clone(), id: missing_clips.swap_remove(position) };
                self.sender.link.upload(name, clip.clone());
            }
        }
        Ok(self.endpoints().clone())
    }

    /// Waits for the next event. It is cancel-safe, and never returns after `Lost` or `TakenOver`.
    pub async fn next_event(&mut self) -> RoomEvent {
        if self.has_ended {
            return std::future::pending().await;
        }
        let (number, event) = self.events.recv().await.unwrap_or((0, RoomEvent::Lost));
        match event {
            RoomEvent::Lost | RoomEvent::TakenOver => self.has_ended = true,
            RoomEvent::Recorded(_) => {}
            _ => self.sender.tell(Action::AcknowledgeEvents { through: number }),
        }
        event
    }

    /// Presses keys towards a participant.
    pub fn send_keys(&self, to: ParticipantId, keys: &[Key]) {
        self.sender.tell(Action::SendKeys { to, keys: keys.to_vec() });
    }

    /// Lets the server forget the chunks of a recording that begin before the offset `until`.
    pub fn acknowledge(&self, recording: u64, until: u64) {
        self.acknowledger().acknowledge(recording, until);
    }

    /// A handle for the task that stores the recordings.
    #[must_use]
    pub fn acknowledger(&self) -> Acknowledger {
        Acknowledger(self.sender.clone())
    }

    /// Ends the room, unless it was taken over. Returns the remaining events, which include the end of its recording.
    pub async fn close(mut self) -> Vec<RoomEvent> {
        // A room that cannot be reached expires by itself.
        let _ = self.ask(Action::Close {}).await;
        std::iter::from_fn(|| self.events.try_recv().ok()).map(|(_, event)| event).collect()
    }

    async fn ask(&mut self, action: Action) -> Result<(), Error> {
        self.is_snapshot_current = false;
        let result = self.sender.link.ask(self.sender.request(action)).await;
        if matches!(result, Err(Error::Lost)) {
            // This ends the events with `Lost`.
            self.sender.link.unsubscribe(self.sender.controller);
        }
        self.snapshot = result?;
        self.is_snapshot_current = true;
        Ok(())
    }
}

impl Drop for Room {
    fn drop(&mut self) {
        self.sender.link.unsubscribe(self.sender.controller);
        self.sender.tell(Action::Detach {});
    }
}
