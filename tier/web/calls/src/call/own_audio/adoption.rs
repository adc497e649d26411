//! Continues a call that a previous switchboard has left with its parties connected.

use super::saving::{SavedCall, SavedLine, SavedRole};
use crate::Metrics;
use crate::browser::{Browsers, is_browser};
use crate::call::Call;
use crate::recording::Recorder;
use crate::records::Record;
use crate::room::{self, MOVING_WAIT_MAX, Member, Members};
use crate::shared::with_timeout;
use media::{Connection, Room};
use messages::ConversationId;
use messages::voice::calls::rooms::Adopted;
use std::collections::BTreeMap;
use std::time::Instant;
use voice::decision::{Cause, Ending, Line, Outcome, Role, Side};
use voice::{Party, SavedDialog};

impl SavedCall {
    /// False if the customer was connected and cannot be adopted. They must not be dialled instead.
    fn can_continue(&self) -> bool {
        match self.lines.iter().find(|line| line.role == SavedRole::Customer) {
            Some(customer) => customer.dialog.is_some(),
            None => !self.is_incoming && !self.has_talked,
        }
    }
}

impl Call {
    pub(crate) async fn resume(mut self, id: ConversationId, adopted: Adopted<SavedCall>) {
        self.id = id.clone();
        let Some(saved) = adopted.state else { return self.interrupt(Vec::new(), None).await };
        let Some(room) = self.shared.stop.run_until_cancelled(self.find_room(&saved)).await else { return };
        match room {
            Some(room) if saved.can_continue() => {
                self.restore(saved, room).await;
                self.shared.tier.state::<Metrics>().adopted();
                self.run(id, &adopted.thread).await;
            }
            room => self.interrupt(saved.lines, room).await,
        }
    }

    async fn find_room(&self, saved: &SavedCall) -> Option<Room> {
        match self.shared.tier.media.attach(&saved.room).await {
            Ok(room) => Some(room),
            Err(_) => room::open(&self.shared, MOVING_WAIT_MAX).await,
        }
    }

    async fn restore(&mut self, saved: SavedCall, room: Room) {
        let mut members = Members::default();
        let mut guests = BTreeMap::new();
        for saved_line in saved.lines {
            let party = self.adopt_party(&saved_line, &room, &mut members).await;
            let SavedLine { role, offer, is_answered, was_joined, is_held, .. } = saved_line;
            let line = Line {
                is_answered,
                was_joined,
                is_held,
                has_rung: true,
                ..Line::new(party, offer, Instant::now())
            };
            match role {
                SavedRole::Customer => self.party_states.add(Role::Customer, line),
                SavedRole::Agent(agent) => self.party_states.add(Role::Phone(agent), line),
                SavedRole::Guest(id) => drop(guests.insert(id, line)),
            }
        }
        let states = &mut self.party_states;
        states.is_incoming = saved.is_incoming;
        states.has_talked = saved.has_talked;
        states.joined = saved.talker.map(Role::Phone).filter(|role| states.party(role).is_some());
        // It counts towards the line's limit, but is not ended by it.
        self.slot = Some(self.shared.slots.token());

        let has_moved = *room.address() != saved.room;
        let mut audio = self.start_audio(room, members);
        audio.guests = guests;
        if has_moved {
            audio.room.browsers.reconnect();
        }
        self.audio = Some(audio);
    }

    async fn adopt_party(
        &self,
        line: &SavedLine,
        room: &Room,
        members: &mut Members,
    ) -> Result<Party, Cause> {
        let party = Party(line.party);
        if is_browser(party) {
            let connection = room.state().connections.get(&line.participant).cloned();
            members.by_party.insert(party, Member::new(line.participant, connection));
            self.shared.parties.follow(party, &self.address);
            return Ok(party);
        }
        let dialog = SavedDialog(line.dialog.clone().ok_or(Cause::Failed)?);
        let adopted = self.shared.dialer.adopt(dialog).await.or(Err(Cause::Failed))?;
        self.shared.parties.follow(party, &self.address);
        let connection = Connection::Rtp { remote: adopted.remote };
        members.by_party.insert(party, Member::new(line.participant, Some(connection)));
        Ok(party)
    }

    /// Hangs up the parties of a call that cannot continue, and keeps what was recorded.
    async fn interrupt(mut self, lines: Vec<SavedLine>, room: Option<Room>) {
        let (browsers, _requests) = Browsers::start(&self.shared, &self.id);
        for SavedLine { party, dialog, .. } in lines {
            if let Some(dialog) = dialog {
                self.shared.dialer.hang_up_saved(SavedDialog(dialog)).await;
            } else if is_browser(Party(party)) {
                self.shared.parties.follow(Party(party), &self.address);
                browsers.adopt(Party(party));
            }
        }
        browsers.finish();
        let mut recorder = Recorder::start(&self.shared, &self.id);
        if let Some(room) = room {
            room.close().await.iter().for_each(|event| recorder.note(event));
        }
        self.read().await;
        self.finish(Some(Ending::Here(Outcome::Interrupted, Side::System))).await;
        recorder.finish().await;
        // If this fails, the next switchboard sends a needless BYE.
        let _ = with_timeout(Record { shared: &self.shared, id: &self.id }.clear_room(&[])).await;
    }
}
