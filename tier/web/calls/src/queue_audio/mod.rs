//! What a caller hears in a queue and on hold: music, announcements, and the offer of a callback.

mod announcer;
mod caller;
mod requests;
mod wait;

pub(super) use announcer::Wanted;

use super::shared::Shared;
use super::situation::Situation;
use announcer::{Announcer, Event};
use caller::Caller;
use futures::FutureExt;
use media::RoomEvent;
use messages::ConversationId;
use std::sync::Arc;
use tokio::sync::{mpsc, watch};
use tokio_util::sync::{CancellationToken, DropGuard};

/// Events beyond this are dropped while the announcer is busy with a request.
const EVENTS_MAX: usize = 32;

/// The call's handle on its announcer, whose task ends when this is dropped.
pub(super) struct QueueAudio {
    caller: watch::Sender<Option<Caller>>,
    events: mpsc::Sender<Event>,
    wanted: watch::Receiver<Wanted>,
    _stop: DropGuard,
}

impl QueueAudio {
    pub(super) fn start(shared: &Arc<Shared>, id: &ConversationId) -> Self {
        let (caller, callers) = watch::channel(None);
        let (events, received_events) = mpsc::channel(EVENTS_MAX);
        let (wanted_sender, wanted) = watch::channel(Wanted::default());
        let announcer = Announcer {
            shared: Arc::clone(shared),
            id: id.clone(),
            events: received_events,
            wanted: wanted_sender,
        };
        let stop = CancellationToken::new();
        shared.tier.spawn(stop.clone().run_until_cancelled_owned(announcer.run(callers)).map(drop));
        Self { caller, events, wanted, _stop: stop.drop_guard() }
    }

    pub(super) fn follow(&mut self, situation: &Situation) {
        let caller = Caller::of(situation);
        if *self.caller.borrow() != caller {
            self.caller.send_replace(caller);
        }
    }

    pub(super) fn note(&mut self, event: &RoomEvent) {
        let event = match event {
            RoomEvent::Key { key, .. } => Event::Key(*key),
            RoomEvent::Played { playback, .. } => Event::Played(*playback),
            _ => return,
        };
        let _ = self.events.try_send(event);
    }

    pub(super) async fn changed(&mut self) {
        if self.wanted.changed().await.is_err() {
            std::future::pending().await
        }
    }

    pub(super) fn wanted(&self) -> Wanted {
        self.wanted.borrow().clone()
    }
}
