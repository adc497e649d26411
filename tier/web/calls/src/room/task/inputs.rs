//! What a room's task does with the call's commands, and with the events of phones, browsers and the server.

use super::RoomTask;
use crate::browser::{Request, is_browser};
use crate::room::key_copies::KeyPath;
use crate::room::{Member, placement};
use audio::room::ParticipantId;
use audio::{Key, LocalEndpoint};
use media::{Connection, MissingAudio, RoomEvent};
use tokio::time::Instant;
use voice::{Event, Party, Refusal, Ring};

impl RoomTask {
    pub(super) fn add(&mut self, party: Party) {
        let member = if is_browser(party) { Member::browser() } else { Member::phone() };
        self.members.by_party.insert(party, member);
    }

    pub(super) async fn ring(&mut self, ring: Ring) -> Result<Party, Refusal> {
        let mut member = Member::phone();
        let mut reserved = self.reserve_port(member.id).await;
        if let Err(error) = reserved {
            // The server may have failed just now, which is not to cost the agent the call.
            self.note_error(error);
            self.move_if_due().await;
            reserved = self.reserve_port(member.id).await;
        }
        let local =
            reserved.inspect_err(|error| placement::report(&self.shared, *error)).or(Err(Refusal::Full))?;
        let party = self.shared.dialer.ring_with_media(ring, local).await?;
        member.advertised = Some(local);
        self.members.by_party.insert(party, member);
        Ok(party)
    }

    async fn reserve_port(&mut self, id: ParticipantId) -> Result<LocalEndpoint, media::Error> {
        let mut state = self.room.state().clone();
        state.connections.insert(id, Connection::Rtp { remote: None });
        let clips = self.plan.as_ref().map(|plan| self.sources.mix(plan, &self.members).clips());
        let endpoints = self.room.apply(&state, &clips.unwrap_or_default()).await?;
        endpoints.rtp.get(&id).copied().ok_or(media::Error::NoPort)
    }

    pub(super) fn note_party_event(&mut self, event: &Event) {
        match *event {
            Event::Media { party, remote } => self.members.set_remote(party, remote),
            Event::Key { party, key } => self.note_key(party, key, KeyPath::Signalling),
            Event::Ended { party, .. } => drop(self.members.by_party.remove(&party)),
            _ => {}
        }
    }

    pub(super) fn note_request(&mut self, request: Request) {
        match request {
            Request::Connect { party, offer, reply } => {
                if let Some(member) = self.members.by_party.get_mut(&party) {
                    member.connection = Some(Connection::WebRtc { offer });
                    member.reply = Some(reply);
                }
            }
            Request::Keys { party, keys } => self.note_keys(party, &keys),
        }
    }

    pub(super) fn note_room_event(&mut self, event: &RoomEvent) {
        match *event {
            RoomEvent::Key { from, key } => {
                if let Some((party, _)) = self.members.find(from) {
                    self.note_key(party, key, KeyPath::Audio);
                }
            }
            RoomEvent::Played { to, .. } if self.customer_id() != Some(to) => {}
            RoomEvent::Played { .. } | RoomEvent::Recorded(_) => self.sources.note(event),
            RoomEvent::Connected(id) => self.note_connection(id, true),
            // A muted phone may send nothing, so this ends no call.
            RoomEvent::AudioMissing { from, cause } => {
                if let Some((_, member)) = self.members.find(from) {
                    member.note_missing_audio(cause);
                }
            }
            RoomEvent::Measured { of, measurement } => self.audio_check.add(of, measurement),
            RoomEvent::Disconnected(id) => self.note_connection(id, false),
            RoomEvent::Draining => self.note_error(media::Error::Draining),
            RoomEvent::Lost => self.note_error(media::Error::Lost),
            RoomEvent::TakenOver => self.note_error(media::Error::TakenOver),
        }
    }

    fn customer_id(&self) -> Option<ParticipantId> {
        self.members.id_of(self.plan.as_ref()?.customer?)
    }

    fn note_connection(&mut self, id: ParticipantId, is_connected: bool) {
        let Some((party, member)) = self.members.find(id) else { return };
        if is_connected {
            member.has_sent_audio = true;
            member.missing_audio = None;
        } else {
            member.note_missing_audio(MissingAudio::Stopped);
        }
        self.browsers.set_connected(party, is_connected);
    }

    fn note_key(&mut self, sender: Party, key: Key, path: KeyPath) {
        let member = self.members.by_party.get_mut(&sender);
        if member.is_some_and(|member| member.keys.is_new(key, path, Instant::now())) {
            self.note_keys(sender, &[key]);
        }
    }

    fn note_keys(&mut self, sender: Party, keys: &[Key]) {
        let (Some(plan), Some(from)) = (&self.plan, self.members.id_of(sender)) else { return };
        if plan.customer == Some(sender) {
            keys.iter().for_each(|key| self.sources.note(&RoomEvent::Key { from, key: *key }));
        }
        for receiver in plan.key_receivers(sender).into_iter().filter_map(|party| self.members.id_of(party)) {
            self.room.send_keys(receiver, keys);
        }
    }
}
