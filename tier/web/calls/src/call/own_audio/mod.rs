//! What a call does differently on a line that carries its audio: its parties meet in a [room](crate::room).

mod adoption;
mod ending;
mod guests;
mod planning;
mod saving;
mod silent_phone;

use super::Call;
use crate::browser::{self, Purpose};
use crate::conference::Conference;
use crate::records::Record;
use crate::room::{self, CallRoom, Members, OPENING_WAIT_MAX};
use crate::shared::with_timeout;
use media::Room;
use saving::SavedCall;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;
use voice::decision::{Line, Role};
use voice::{Event, Party, Reason, Refusal, Ring};
use web_base::Result;

pub(super) struct OwnAudio {
    room: CallRoom,
    conference: Conference,
    /// The lines of consulted colleagues, supervisors and outside numbers, by the ids that the conference gives them.
    guests: BTreeMap<String, Line>,
    /// What the store has, without the dialogs. `None` if that is unknown or outdated.
    saved: Option<SavedCall>,
    /// Increases when a dialog changes.
    dialog_changes: u64,
    /// False until the store and the cluster have both answered. An adopted call would seem to have no owner.
    is_informed: bool,
    /// The time at which the conversation ended, if the customer is still connected.
    ending_since: Option<Instant>,
    /// While no audio comes from the agent's SIP phone: the next time to look whether the desk is gone too.
    desk_check_at: Option<Instant>,
}

impl OwnAudio {
    pub(super) fn note(&mut self, event: &Event) {
        self.room.note(event);
        self.note_guest_event(event);
        if matches!(event, Event::Media { .. }) {
            self.saved = None;
            self.dialog_changes += 1;
        }
    }

    /// Waits until the room or the conference has changed. A call without audio waits for ever.
    pub(super) async fn changed(audio: Option<&mut Self>) {
        let Some(Self { room, conference, .. }) = audio else { return std::future::pending().await };
        tokio::select! {
            () = room.changed() => {}
            () = conference.changed() => {}
        }
    }
}

impl Call {
    /// Opens a room if the call needs one, and answers a caller. False if no media server takes the call.
    pub(super) async fn open_room(&mut self) -> bool {
        if self.audio.is_some() || !self.shared.touchpoint().settings.carries_audio {
            return true;
        }
        let Some(room) = room::open(&self.shared, OPENING_WAIT_MAX).await else { return false };
        let audio = self.start_audio(room, Members::default());
        if let Some(Line { party: Ok(caller), is_answered, .. }) = &mut self.party_states.customer {
            *is_answered = true;
            audio.room.add(*caller);
            if self.shared.is_simulated {
                audio.room.browsers.attach_simulated(*caller);
            }
        }
        self.audio = Some(audio);
        true
    }

    fn start_audio(&self, room: Room, members: Members) -> OwnAudio {
        OwnAudio {
            room: CallRoom::start(&self.shared, &self.id, room, members, self.address.clone()),
            conference: Conference::start(&self.shared, &self.id),
            guests: BTreeMap::new(),
            saved: None,
            dialog_changes: 0,
            is_informed: false,
            ending_since: None,
            desk_check_at: None,
        }
    }

    /// The line of an agent who need not be dialled: one who is in the call as a guest, or who uses the browser.
    pub(super) async fn line_without_dialling(&mut self, role: &Role) -> Result<Option<Line>> {
        let (Some(audio), Role::Phone(agent)) = (&mut self.audio, role) else { return Ok(None) };
        if let Some(line) = audio.take_guest_line(agent) {
            return Ok(Some(line));
        }
        let shared = Arc::clone(&self.shared);
        let user = self.meanwhile(with_timeout(browser::user_of_agent(&shared, agent))).await.transpose()?;
        let Some(party) = user.flatten().and_then(|user| self.ring_browser(&user, Purpose::Call, "")) else {
            return Ok(None);
        };
        self.measure_first_ring();
        Ok(Some(Line::new(Ok(party), None, Instant::now())))
    }

    fn ring_browser(&self, user: &str, purpose: Purpose, colleague: &str) -> Option<Party> {
        let room = &self.audio.as_ref()?.room;
        let party = room.browsers.ring_from(user, purpose, colleague);
        room.add(party);
        self.shared.parties.follow(party, &self.address);
        Some(party)
    }

    pub(super) async fn ring_phone(&self, role: &Role, ring: Ring) -> std::result::Result<Party, Refusal> {
        let Some(OwnAudio { room, .. }) = &self.audio else { return self.shared.dialer.ring(ring).await };
        // The media server converts between codecs, so the phones need not agree.
        let party = room.ring(Ring { with: None, ..ring }).await?;
        if self.shared.is_simulated && *role == Role::Customer {
            room.browsers.attach_simulated(party);
        }
        Ok(party)
    }

    /// Whether the desk has yet to learn that a side's audio is missing, or is back.
    pub(super) fn has_unreported_audio(&self) -> bool {
        let call = &self.known.call_state.call;
        let differs = |audio: &OwnAudio| audio.room.status().side_without_audio != call.side_without_audio;
        !call.is_over() && self.audio.as_ref().is_some_and(differs)
    }

    pub(super) async fn report_audio(&mut self) -> Result {
        let Some(side) = self.audio.as_ref().map(|audio| audio.room.status().side_without_audio) else {
            return Ok(());
        };
        let shared = Arc::clone(&self.shared);
        let id = self.id.clone();
        let record = Record { shared: &shared, id: &id };
        self.meanwhile(with_timeout(record.note_missing_audio(side))).await.transpose()?;
        self.known.call_state.call.side_without_audio = side;
        Ok(())
    }

    pub(super) async fn hang_up_party(&self, party: Party, reason: Reason) {
        if let Some(audio) = &self.audio {
            audio.room.browsers.hang_up(party);
        }
        if !browser::is_browser(party) {
            self.shared.dialer.hang_up(party, reason).await;
        }
    }
}
