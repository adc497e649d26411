//! A connected party as it is stored. The next release must be able to read it.

use std::net::SocketAddr;
use std::time::SystemTime;

use audio::LocalEndpoint;
use serde::{Deserialize, Serialize};

use crate::sip::dialog::{Dialog, RESTORED_SEQUENCE};
use crate::sip::message::session_timer::SessionTimer;
use crate::sip::offer_answer::SavedSession;
use crate::{SavedDialog, Trunk};

/// No dialog has requests at this rate, at which `CSeq` lasts for 248 days.
const MS_PER_REQUEST: u64 = 10;
/// More requests than a dialer sends in a long call, in case that its successor's clock is behind.
const SEQUENCE_GAP: u64 = 10_000;
const SEQUENCE_MAX: u64 = i32::MAX as u64;

#[derive(Serialize, Deserialize)]
pub struct SavedParty {
    pub id: u64,
    /// In the form of [`Dialog::save`].
    pub dialog: String,
    pub trunk: Trunk,
    pub peer: Option<SocketAddr>,
    pub numbering: Numbering,
    pub media: Option<SavedMedia>,
}

#[derive(Serialize, Deserialize)]
pub struct SavedMedia {
    pub local: LocalEndpoint,
    pub session: SavedSession,
    pub timer: Option<SessionTimer>,
}

/// The `CSeq` with which a dialer began a dialog or took it over, and the time. A successor's start grows with the time
/// since, so it also exceeds that of an earlier successor who died before saving.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Numbering {
    start: u32,
    started_at_ms: u64,
}

impl Numbering {
    pub fn new() -> Self {
        let since_1970 = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
        Self { start: 0, started_at_ms: since_1970.as_millis() as u64 }
    }

    fn of_successor(self) -> Self {
        let now = Self::new();
        let elapsed_ms = now.started_at_ms.saturating_sub(self.started_at_ms);
        let start = u64::from(self.start) + SEQUENCE_GAP + elapsed_ms / MS_PER_REQUEST;
        Self { start: start.min(SEQUENCE_MAX) as u32, ..now }
    }
}

impl SavedParty {
    /// A party that an earlier release could have had keeps the form that that release reads.
    pub fn write(self) -> Option<SavedDialog> {
        if self.media.is_none() && self.trunk == Trunk::First {
            return Some(SavedDialog(self.dialog));
        }
        serde_json::to_string(&self).ok().map(SavedDialog)
    }

    /// The party and its dialog, with the numbering that a successor continues with.
    pub fn read(saved: &SavedDialog) -> Option<(Self, Dialog)> {
        let mut party: Self = serde_json::from_str(&saved.0).ok()?;
        party.numbering = party.numbering.of_successor();
        let mut dialog = Dialog::restore(&party.dialog, party.numbering.start)?;
        dialog.trunk = party.trunk;
        dialog.peer = party.peer;
        Some((party, dialog))
    }
}

/// The dialog in either form.
pub fn dialog_of(saved: &SavedDialog) -> Option<Dialog> {
    SavedParty::read(saved).map(|(_, dialog)| dialog).or_else(|| Dialog::restore(&saved.0, RESTORED_SEQUENCE))
}
