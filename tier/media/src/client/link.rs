//! One connection to a server. When it ends, all its rooms are lost.

use crate::lock;
use crate::protocol::frames::{self, Binary, FRAME_BYTES_MAX, Stream};
use crate::protocol::{ClipName, ControllerId, Request, Snapshot, Status, ToClient, ToServer};
use crate::state::{Error, RoomEvent, ServerAddress};
use audio::Clip;
use std::collections::{BTreeMap, HashMap};
use std::io;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, BufReader};
use tokio::sync::{Notify, mpsc, oneshot};
use tokio_util::sync::CancellationToken;

const HEARTBEAT_EVERY: Duration = Duration::from_millis(250);
const UNANSWERED_HEARTBEATS_MAX: u32 = 7;
/// For a server that answers heartbeats, although the room's thread is stuck.
const REPLY_MAX: Duration = Duration::from_secs(30);
const QUEUED_FRAMES_MAX: usize = 16_384;
/// More than a room replays to a successor.
const QUEUED_EVENTS_MAX: usize = 1_024;
const CLIP_PART_BYTES: usize = 32 << 10;

/// An event and its number.
pub(super) type Numbered = (u64, RoomEvent);

pub(super) struct Link {
    pub server: Option<ServerAddress>,
    frames: mpsc::Sender<Vec<u8>>,
    state: Mutex<State>,
    upload_added: Notify,
    closed: CancellationToken,
}

#[derive(Default)]
struct State {
    status: Status,
    unanswered_heartbeats: u32,
    replies: HashMap<u64, oneshot::Sender<Result<Box<Snapshot>, Error>>>,
    rooms: HashMap<ControllerId, mpsc::Sender<Numbered>>,
    /// A clip that many rooms miss at the same time is sent once.
    uploads: BTreeMap<ClipName, Clip>,
}

impl Link {
    pub(super) fn start(
        stream: Box<dyn Stream>,
        server: Option<ServerAddress>,
        stop: &CancellationToken,
    ) -> Arc<Self> {
        let (frames, queued) = mpsc::channel(QUEUED_FRAMES_MAX);
        let closed = stop.child_token();
        let link =
            Arc::new(Self { server, frames, state: Mutex::default(), upload_added: Notify::new(), closed });
        tokio::spawn(Arc::clone(&link).run(stream, queued));
        link
    }

    pub(super) fn is_closed(&self) -> bool {
        self.closed.is_cancelled()
    }

    pub(super) fn is_draining(&self) -> bool {
        lock(&self.state).status.is_draining
    }

    /// The server with the lowest rank is asked for a room first.
    pub(super) fn rank(&self) -> (bool, bool, u64) {
        let State { status, unanswered_heartbeats, .. } = *lock(&self.state);
        let is_slow = unanswered_heartbeats > 2;
        let load_ppm = u64::from(status.rooms) * 1_000_000 / u64::from(status.rooms_max.max(1));
        (status.is_draining, is_slow, load_ppm)
    }

    /// Spreads the rooms that are created between two heartbeats.
    pub(super) fn count_new_room(&self) {
        let status = &mut lock(&self.state).status;
        status.rooms = status.rooms.saturating_add(1);
    }

    pub(super) fn subscribe(&self, controller: ControllerId) -> mpsc::Receiver<Numbered> {
        let (sender, events) = mpsc::channel(QUEUED_EVENTS_MAX);
        lock(&self.state).rooms.insert(controller, sender);
        events
    }

    pub(super) fn unsubscribe(&self, controller: ControllerId) {
        lock(&self.state).rooms.remove(&controller);
    }

    pub(super) fn upload(&self, name: ClipName, clip: Clip) {
        lock(&self.state).uploads.insert(name, clip);
        self.upload_added.notify_one();
    }

    pub(super) fn send(&self, message: &ToServer) -> Result<(), Error> {
        let frame = frames::encode(message);
        // The reply repeats the state and adds the answers to it, and must fit in a frame too.
        if frame.len() > FRAME_BYTES_MAX / 4 {
            return Err(Error::TooLarge);
        }
        self.frames.try_send(frame).map_err(|_| {
            self.closed.cancel();
            Error::Lost
        })
    }

    pub(super) async fn ask(&self, request: Request) -> Result<Box<Snapshot>, Error> {
        let id = crate::random_number();
        let (sender, reply) = oneshot::channel();
        lock(&self.state).replies.insert(id, sender);
        let result = match self.send(&ToServer::Request(Request { id: Some(id), ..request })) {
            Ok(()) => tokio::select! {
                biased;
                result = reply => result.unwrap_or(Err(Error::Lost)),
                () = self.closed.cancelled() => Err(Error::Lost),
                () = tokio::time::sleep(REPLY_MAX) => Err(Error::Lost),
            },
            Err(error) => Err(error),
        };
        lock(&self.state).replies.remove(&id);
        result
    }

    async fn run(self: Arc<Self>, stream: Box<dyn Stream>, queued: mpsc::Receiver<Vec<u8>>) {
        let (reader, writer) = tokio::io::split(stream);
        let (parts, queued_parts) = mpsc::channel(1);
        let outcome = tokio::select! {
            outcome = self.read(BufReader::new(reader)) => outcome,
            outcome = write(writer, queued, queued_parts) => outcome,
            outcome = self.split_uploads(parts) => outcome,
            outcome = self.send_heartbeats(), if self.server.is_some() => outcome,
            () = self.closed.cancelled() => Ok(()),
        };
        self.closed.cancel();
        let rooms = std::mem::take(&mut *lock(&self.state)).rooms.len();
        if let (Err(error), Some(server), 1..) = (outcome, &self.server, rooms) {
            tracing::warn!(server = %server.socket, %error, rooms, "a media server was lost");
        }
    }

    /// Counts heartbeats instead of time, so that a stall of this process is not blamed on the server.
    async fn send_heartbeats(&self) -> io::Result<()> {
        while lock(&self.state).unanswered_heartbeats < UNANSWERED_HEARTBEATS_MAX {
            lock(&self.state).unanswered_heartbeats += 1;
            self.send(&ToServer::Heartbeat {}).map_err(io::Error::other)?;
            tokio::time::sleep(HEARTBEAT_EVERY).await;
        }
        Err(io::Error::other("it does not answer heartbeats"))
    }

    async fn split_uploads(&self, frames: mpsc::Sender<Vec<u8>>) -> io::Result<()> {
        loop {
            let next =
                lock(&self.state).uploads.first_key_value().map(|(name, clip)| (name.clone(), clip.clone()));
            let Some((name, clip)) = next else {
                self.upload_added.notified().await;
                continue;
            };
            let mut rest = clip.bytes();
            let mut is_last = false;
            while !is_last {
                let (part, after) = rest.split_at(rest.len().min(CLIP_PART_BYTES));
                rest = after;
                is_last = rest.is_empty();
                let message =
                    ToServer::ClipPart { name: name.clone(), audio: Binary(part.to_vec()), is_last };
                frames.send(frames::encode(&message)).await.map_err(io::Error::other)?;
            }
            lock(&self.state).uploads.remove(&name);
        }
    }

    async fn read(&self, mut reader: impl AsyncRead + Unpin) -> io::Result<()> {
        loop {
            let json = frames::read(&mut reader, FRAME_BYTES_MAX).await?;
            let message = frames::decode(&json);
            lock(&self.state).receive(message);
        }
    }
}

impl State {
    fn receive(&mut self, message: Option<ToClient>) {
        self.unanswered_heartbeats = 0;
        match message {
            Some(ToClient::Status(status)) => self.status = status,
            Some(ToClient::Reply { id, result }) => {
                if let Some(waiting) = self.replies.remove(&id) {
                    let _ = waiting.send(result);
                }
            }
            Some(ToClient::Event { controller, number, event }) => {
                self.status.is_draining |= event == RoomEvent::Draining;
                // A controller that takes no events loses its room, and does not hold up the others.
                if self.rooms.get(&controller).is_some_and(|room| room.try_send((number, event)).is_err()) {
                    self.rooms.remove(&controller);
                }
            }
            None => tracing::debug!("skipped an unknown message from a media server"),
        }
    }
}

/// Requests overtake the parts of clips.
async fn write(
    mut writer: impl AsyncWrite + Unpin,
    mut requests: mpsc::Receiver<Vec<u8>>,
    mut parts: mpsc::Receiver<Vec<u8>>,
) -> io::Result<()> {
    loop {
        let frame = tokio::select! {
            biased;
            Some(frame) = requests.recv() => frame,
            Some(frame) = parts.recv() => frame,
            else => return Ok(()),
        };
        frames::write(&mut writer, &frame).await?;
    }
}
