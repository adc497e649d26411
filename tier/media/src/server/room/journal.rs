//! A room's events. They are kept until the controller acknowledges them, so that a successor misses none.

use crate::protocol::{ControllerId, ToClient};
use crate::server::outbox::Outbox;
use crate::server::resources::Resources;
use crate::state::RoomEvent;
use std::collections::VecDeque;
use std::sync::Arc;
use tokio::sync::OwnedSemaphorePermit;

/// Every room may hold so many seconds of recordings.
const OWN_CHUNKS: usize = 60;
/// While the server has memory to spare, a room may hold a whole voicemail.
const CHUNKS_MAX: usize = 360;
const OTHER_EVENTS_MAX: usize = 256;

pub(in crate::server) struct Controller {
    pub id: ControllerId,
    pub outbox: Outbox,
}

impl Controller {
    fn send(&self, number: u64, event: RoomEvent) {
        self.outbox.send(ToClient::Event { controller: self.id, number, event });
    }
}

#[derive(Default)]
pub(in crate::server) struct Journal {
    controller: Option<Controller>,
    events: VecDeque<(u64, RoomEvent)>,
    last_number: u64,
    sent_through: u64,
    /// One for each chunk beyond the room's own.
    spare_chunks: Vec<OwnedSemaphorePermit>,
}

impl Journal {
    pub(super) fn attach(&mut self, controller: Controller) {
        self.dismiss(RoomEvent::TakenOver);
        self.controller = Some(controller);
        self.sent_through = 0;
        // The room tells the present state.
        self.events.retain(|(_, event)| !describes_state(event));
    }

    pub(in crate::server) fn detach(&mut self) {
        self.controller = None;
    }

    /// Sends the controller its last event.
    pub(super) fn dismiss(&mut self, event: RoomEvent) {
        if let Some(controller) = self.controller.take() {
            controller.send(self.last_number, event);
        }
    }

    pub(in crate::server) fn is_controller(&self, id: ControllerId) -> bool {
        self.controller.as_ref().is_some_and(|controller| controller.id == id)
    }

    pub(super) fn has_controller(&self) -> bool {
        self.controller.as_ref().is_some_and(|controller| !controller.outbox.is_closed())
    }

    /// If there is no space, the oldest event of the same kind is dropped.
    pub(super) fn push(&mut self, event: RoomEvent, resources: &Resources) {
        if describes_state(&event) && !self.has_controller() {
            return;
        }
        let has_space = if is_chunk(&event) {
            self.reserve_chunk(resources)
        } else {
            self.events.len() - self.chunks() < OTHER_EVENTS_MAX
        };
        if !has_space
            && let Some(oldest) = self.events.iter().position(|(_, kept)| is_chunk(kept) == is_chunk(&event))
        {
            self.events.remove(oldest);
            resources.metrics.dropped_chunks.add(is_chunk(&event).into(), &[]);
        }
        self.last_number += 1;
        self.events.push_back((self.last_number, event));
    }

    pub(in crate::server) fn acknowledge_events(&mut self, through: u64) {
        self.events.retain(|(number, event)| *number > through || is_chunk(event));
    }

    pub(in crate::server) fn acknowledge_recording(&mut self, recording: u64, until: u64) {
        self.events.retain(|(_, event)| match event {
            RoomEvent::Recorded(chunk) => chunk.recording != recording || chunk.offset >= until,
            _ => true,
        });
        self.spare_chunks.truncate(self.chunks().saturating_sub(OWN_CHUNKS));
    }

    pub(super) fn send_unless_busy(&mut self) {
        let has_news = self.sent_through < self.last_number;
        if has_news && self.controller.as_ref().is_some_and(|controller| !controller.outbox.is_busy()) {
            self.send();
        }
    }

    pub(super) fn send(&mut self) {
        let Some(controller) = &self.controller else { return };
        for (number, event) in self.events.iter().filter(|(number, _)| *number > self.sent_through) {
            controller.send(*number, event.clone());
        }
        self.sent_through = self.last_number;
    }

    pub(super) fn chunks(&self) -> usize {
        self.events.iter().filter(|(_, event)| is_chunk(event)).count()
    }

    fn reserve_chunk(&mut self, resources: &Resources) -> bool {
        let chunks = self.chunks();
        if (OWN_CHUNKS..CHUNKS_MAX).contains(&chunks) {
            self.spare_chunks.extend(Arc::clone(&resources.spare_chunks).try_acquire_owned());
        }
        chunks < OWN_CHUNKS + self.spare_chunks.len()
    }
}

fn is_chunk(event: &RoomEvent) -> bool {
    matches!(event, RoomEvent::Recorded(_))
}

/// Such an event is of no use to a successor, and must not take the place of a key.
fn describes_state(event: &RoomEvent) -> bool {
    !matches!(event, RoomEvent::Key { .. } | RoomEvent::Played { .. } | RoomEvent::Recorded(_))
}
