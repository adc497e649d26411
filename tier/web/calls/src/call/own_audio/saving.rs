//! The stored form of a call with a room. The next release reads it during an upgrade, so new fields need defaults.

use crate::browser::is_browser;
use crate::call::Call;
use crate::records::Record;
use crate::shared::with_timeout;
use audio::room::ParticipantId;
use media::RoomAddress;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use voice::Party;
use voice::decision::Line;
use web_base::Result;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedCall {
    pub(super) room: RoomAddress,
    pub(super) lines: Vec<SavedLine>,
    pub(super) is_incoming: bool,
    pub(super) has_talked: bool,
    /// The agent whom the customer hears.
    pub(super) talker: Option<String>,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct SavedLine {
    pub(super) role: SavedRole,
    pub(super) party: u64,
    pub(super) participant: ParticipantId,
    /// Browsers and simulated phones have none.
    pub(super) dialog: Option<String>,
    pub(super) offer: Option<String>,
    pub(super) is_answered: bool,
    pub(super) was_joined: bool,
    pub(super) is_held: bool,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum SavedRole {
    Customer,
    Agent(String),
    Guest(String),
}

impl Call {
    /// The present state, without the dialogs. A SIP phone that still rings cannot be adopted, and is dialled again.
    fn state_to_save(&self) -> Option<SavedCall> {
        let audio = self.audio.as_ref()?;
        let status = audio.room.status();
        let states = &self.party_states;
        let customer = states.customer.iter().map(|line| (SavedRole::Customer, line));
        let agents = states.phones.iter().map(|(agent, line)| (SavedRole::Agent(agent.clone()), line));
        let guests = audio.guests.iter().map(|(id, line)| (SavedRole::Guest(id.clone()), line));
        let saved_line = |(role, line): (SavedRole, &Line)| {
            let party = line.party.ok().filter(|party| line.is_answered || is_browser(*party))?;
            Some(SavedLine {
                role,
                party: party.0,
                participant: *status.participants.get(&party)?,
                dialog: None,
                offer: line.offer.clone(),
                is_answered: line.is_answered,
                was_joined: line.was_joined,
                is_held: line.is_held,
            })
        };
        Some(SavedCall {
            lines: customer.chain(agents).chain(guests).filter_map(saved_line).collect(),
            room: status.address,
            is_incoming: states.is_incoming,
            has_talked: states.has_talked,
            talker: states.talker().map(str::to_owned),
        })
    }

    pub(in crate::call) fn has_unsaved_room(&self) -> bool {
        self.audio.as_ref().is_some_and(|audio| audio.saved != self.state_to_save())
    }

    pub(in crate::call) async fn save_room(&mut self) -> Result {
        let Some((state, audio)) = self.state_to_save().zip(self.audio.as_mut()) else { return Ok(()) };
        audio.saved = None;
        let dialog_changes = audio.dialog_changes;
        let mut with_dialogs = state.clone();
        for line in &mut with_dialogs.lines {
            line.dialog = self.shared.dialer.save(Party(line.party)).await.map(|dialog| dialog.0);
        }
        let shared = Arc::clone(&self.shared);
        let id = self.id.clone();
        let record = Record { shared: &shared, id: &id };
        self.meanwhile(with_timeout(record.save_room(&with_dialogs))).await.transpose()?;
        // A dialog that has changed during the write is saved again.
        if let Some(audio) = self.audio.as_mut().filter(|audio| audio.dialog_changes == dialog_changes) {
            audio.saved = Some(state);
        }
        Ok(())
    }
}
