//! A room on the server: the mixer of the crate `audio`, with its connections and its controller.

mod journal;
mod participant;
#[cfg(test)]
mod tests;

pub(super) use journal::Controller;

use super::resources::{Admission, Resources};
use super::tick::{TICKS_PER_SECOND, Tick};
use crate::protocol::{ClipName, Snapshot};
use crate::state::{Endpoints, Error, RoomEvent, RoomState};
use audio::Key;
use audio::room::{Event, ParticipantId, Settings};
use journal::Journal;
use participant::Participant;
use std::collections::BTreeMap;
use std::sync::Arc;

const PARTICIPANTS_MAX: usize = 32;
/// How long a room waits for a new controller.
const UNCONTROLLED_TICKS_MAX: u32 = 120 * TICKS_PER_SECOND;
/// The same while two people are still talking, as they may during an outage of the web tier.
const UNCONTROLLED_TALK_TICKS_MAX: u32 = 4 * 3_600 * TICKS_PER_SECOND;

pub(super) struct Room {
    pub journal: Journal,
    account: String,
    state: RoomState,
    endpoints: Endpoints,
    mixer: audio::room::Room,
    participants: BTreeMap<ParticipantId, Participant>,
    missing_clips: Vec<ClipName>,
    uncontrolled_ticks: u32,
    /// The ticks since it last had a controller or two participants that were sending.
    unused_ticks: u32,
    has_told_draining: bool,
    resources: Arc<Resources>,
    _admission: Admission,
}

impl Room {
    pub(super) fn new(resources: &Arc<Resources>, account: &str) -> Result<Self, Error> {
        Ok(Self {
            _admission: resources.admit(account)?,
            journal: Journal::default(),
            account: account.to_owned(),
            state: RoomState::default(),
            endpoints: Endpoints::default(),
            mixer: audio::room::Room::default(),
            participants: BTreeMap::new(),
            missing_clips: Vec::new(),
            uncontrolled_ticks: 0,
            unused_ticks: 0,
            has_told_draining: false,
            resources: Arc::clone(resources),
        })
    }

    pub(super) fn attach(&mut self, controller: Controller) {
        self.journal.attach(controller);
        self.has_told_draining = false;
        for presence in self.participants.values().filter_map(|participant| participant.presence.clone()) {
            self.journal.push(presence, &self.resources);
        }
    }

    pub(super) fn snapshot(&self) -> Box<Snapshot> {
        Box::new(Snapshot {
            account: self.account.clone(),
            state: self.state.clone(),
            endpoints: self.endpoints.clone(),
            missing_clips: self.missing_clips.iter().map(|name| name.id.clone()).collect(),
        })
    }

    pub(super) fn apply(&mut self, state: RoomState) -> Result<(), Error> {
        let mut settings = state.settings.clone();
        for id in state.connections.keys() {
            settings.participants.entry(*id).or_default();
        }
        if settings.participants.len() > PARTICIPANTS_MAX {
            return Err(Error::TooLarge);
        }
        self.measure_those_who_leave(&state);
        self.mixer.apply(settings);
        self.state = state;
        self.update_connections();
        let missing = self.mixer.missing_clips().into_iter();
        self.missing_clips = missing.map(|id| ClipName { account: self.account.clone(), id }).collect();
        self.add_cached_clips();
        // The last chunk of a recording that has ended arrives before the reply.
        self.collect_events();
        self.journal.send();
        Ok(())
    }

    pub(super) fn send_keys(&mut self, to: ParticipantId, keys: &[Key]) {
        self.mixer.send_keys(to, keys);
    }

    pub(super) fn tick(&mut self, tick: &mut Tick<'_>) {
        self.add_cached_clips();
        let mut senders = 0;
        for participant in self.participants.values_mut() {
            if let Some(event) = participant.receive(&mut self.mixer, tick) {
                self.journal.push(event, &self.resources);
            }
            senders += usize::from(participant.is_sending());
        }
        let has_controller = self.journal.has_controller();
        self.uncontrolled_ticks = if has_controller { 0 } else { self.uncontrolled_ticks + 1 };
        self.unused_ticks = if has_controller || senders >= 2 { 0 } else { self.unused_ticks + 1 };

        // If the controller and all peers have left, the call has probably moved. A second stream would disturb it.
        let is_deserted = !has_controller && senders == 0;
        self.mixer.tick(|id, packet| {
            if !is_deserted && let Some(participant) = self.participants.get_mut(&id) {
                participant.send(packet, tick);
            }
        });
        for participant in self.participants.values_mut().filter(|_| !is_deserted) {
            participant.exchange_reports(&self.mixer, tick);
        }
        self.collect_events();
        if tick.is_draining && !self.has_told_draining {
            self.has_told_draining = true;
            self.journal.push(RoomEvent::Draining, &self.resources);
        }
        self.journal.send_unless_busy();
    }

    pub(super) fn has_expired(&self) -> bool {
        self.unused_ticks >= UNCONTROLLED_TICKS_MAX || self.uncontrolled_ticks >= UNCONTROLLED_TALK_TICKS_MAX
    }

    pub(super) fn close(&mut self) {
        self.measure_those_who_leave(&RoomState::default());
        self.mixer.apply(Settings::default());
        self.collect_events();
        self.journal.send();
        self.resources.metrics.room_ended("closed");
    }

    /// Ends a room that was not closed. Its controller, if it has one, moves the call to a new room.
    pub(super) fn abandon(&mut self, reason: &'static str) {
        tracing::warn!(account = self.account, reason, "a call's room has ended without being closed");
        self.journal.send();
        self.journal.dismiss(RoomEvent::Lost);
        self.resources.metrics.room_ended(reason);
    }

    fn measure_those_who_leave(&mut self, next: &RoomState) {
        let leaving = self.participants.iter().filter(|(id, _)| !next.connections.contains_key(id));
        for event in leaving.filter_map(|(_, participant)| participant.measured(&self.mixer)) {
            self.journal.push(event, &self.resources);
        }
    }

    fn update_connections(&mut self) {
        self.participants.retain(|id, _| self.state.connections.contains_key(id));
        self.endpoints = Endpoints::default();
        for (&id, wanted) in &self.state.connections {
            match Participant::connect(id, self.participants.remove(&id), wanted, &self.resources) {
                Ok(mut participant) => {
                    participant.update_format(&mut self.mixer);
                    participant.describe(&mut self.endpoints);
                    self.participants.insert(id, participant);
                }
                Err(error) => {
                    self.endpoints.failed.insert(id, error);
                }
            }
        }
    }

    fn add_cached_clips(&mut self) {
        self.missing_clips.retain(|name| {
            let Some(clip) = crate::lock(&self.resources.clips).get(name) else { return true };
            self.mixer.add_clip(clip);
            false
        });
    }

    fn collect_events(&mut self) {
        for event in self.mixer.take_events() {
            let event = match event {
                Event::Key { from, key } => RoomEvent::Key { from, key },
                Event::Played { to, playback } => RoomEvent::Played { to, playback },
                Event::Recorded(chunk) => RoomEvent::Recorded(chunk),
            };
            self.journal.push(event, &self.resources);
        }
    }
}
