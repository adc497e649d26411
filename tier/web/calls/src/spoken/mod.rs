//! A call's flow as the caller hears it: prompts, keys and voicemail.
//!
//! The run in the store says what to play. So a successor continues a call by repeating its current step.

mod dialogue;
mod turn;

use super::prompts::Speech;
use super::shared::Shared;
use super::situation::Situation;
use dialogue::{Dialogue, Heard};
use media::RoomEvent;
use messages::ConversationId;
use messages::voice::calls::Direction;
use std::sync::Arc;
use tokio::sync::{mpsc, watch};
use tokio_util::sync::{CancellationToken, DropGuard};

/// Keys and ends of prompts that may wait while the store is slow.
const WAITING_EVENTS_MAX: usize = 256;

/// What the flow wants of the call's room.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Wanted {
    pub speech: Option<Speech>,
    pub is_secret: bool,
    /// Whether the flow may still say something, which a hang-up waits for.
    pub is_busy: bool,
    /// Whether the caller is to hear no music.
    pub(crate) is_quiet: bool,
    /// The id under which the room records the caller. The call's recorder stores that audio.
    pub(crate) voicemail: Option<u64>,
}

pub(crate) struct Spoken {
    shared: Arc<Shared>,
    id: ConversationId,
    wanted: watch::Sender<Wanted>,
    changes: watch::Receiver<Wanted>,
    is_listening: watch::Sender<bool>,
    heard: mpsc::Sender<Heard>,
    /// The other end of `heard`, until the call is known and its dialogue starts.
    unstarted: Option<mpsc::Receiver<Heard>>,
    dialogue: Option<DropGuard>,
    room_generation: u32,
}

impl Spoken {
    pub(crate) fn start(shared: &Arc<Shared>, id: &ConversationId) -> Self {
        let (wanted, changes) = watch::channel(Wanted::default());
        let (heard, unstarted) = mpsc::channel(WAITING_EVENTS_MAX);
        Self {
            room_generation: 0,
            shared: Arc::clone(shared),
            id: id.clone(),
            wanted,
            changes,
            is_listening: watch::Sender::new(false),
            heard,
            unstarted: Some(unstarted),
            dialogue: None,
        }
    }

    pub(crate) fn follow(&mut self, situation: &Situation) {
        let is_listening = situation.is_customer_listening;
        self.is_listening.send_if_modified(|known| std::mem::replace(known, is_listening) != is_listening);
        // Another room counts its offsets from zero, so it records under another id.
        if std::mem::replace(&mut self.room_generation, situation.room_generation)
            != situation.room_generation
        {
            self.wanted.send_modify(|wanted| wanted.voicemail = wanted.voicemail.map(|_| new_voicemail_id()));
        }

        let state = &situation.call_state;
        let Some(heard) = self.unstarted.take_if(|_| !state.thread.is_empty()) else { return };
        if state.call.direction != Direction::Inbound || state.call.answered_at.is_some() {
            return;
        }
        let is_quiet = state.routing.is_empty();
        self.wanted.send_modify(|wanted| (wanted.is_busy, wanted.is_quiet) = (true, is_quiet));
        let dialogue = Dialogue {
            shared: Arc::clone(&self.shared),
            id: self.id.clone(),
            thread: state.thread.clone(),
            wanted: self.wanted.clone(),
            is_listening: self.is_listening.subscribe(),
            heard,
        };
        let stop = CancellationToken::new();
        self.dialogue = Some(stop.clone().drop_guard());
        tokio::spawn(stop.run_until_cancelled_owned(dialogue.run()));
    }

    pub(crate) fn note(&mut self, event: &RoomEvent) {
        let heard = match event {
            RoomEvent::Key { key, .. } => Heard::Key(*key, self.shared.tier.store.now()),
            RoomEvent::Played { playback, .. } => Heard::End(*playback),
            _ => return,
        };
        // Nothing listens after the run's end.
        let _ = self.heard.try_send(heard);
    }

    pub(crate) async fn changed(&mut self) {
        // This cannot fail, because `self` keeps a sender.
        let _ = self.changes.changed().await;
    }

    pub(crate) fn wanted(&self) -> Wanted {
        self.changes.borrow().clone()
    }
}

fn new_voicemail_id() -> u64 {
    u32::from_le_bytes(messages::encryption::random()).into()
}
