//! The wanted state of a room. Hold, consultation, conference, listening and whispering are all values of it.

use crate::clip::ClipId;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// One end of a call. Ids are unique within a room.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ParticipantId(pub u64);

/// Who hears whom, and what is recorded. Applying the same settings twice changes nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Settings {
    /// A participant that is missing here leaves the room.
    pub participants: BTreeMap<ParticipantId, Listening>,
    /// `None` records nothing.
    pub recording: Option<Recording>,
}

/// What one participant hears.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Listening {
    /// The participants whose voices it hears. For an echo test, this is its own id.
    pub hears: BTreeSet<ParticipantId>,
    /// A prompt, which is mixed with the voices.
    pub prompt: Option<Playback>,
    /// Music or a tone. It repeats, and pauses during a prompt.
    pub music: Option<Sound>,
    /// While true, nobody hears this participant and its recording is silent. Its keys are still reported.
    pub is_secret: bool,
}

/// Sounds that are played once, one after another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Playback {
    /// A playback starts when its id differs from the previous one's.
    pub id: u64,
    /// Its parts.
    pub sounds: Vec<Sound>,
    /// Whether the listener's first key ends it.
    pub stops_at_key: bool,
}

/// Something to play.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sound {
    /// Recorded audio. Playing waits until the room has it.
    Clip(ClipId),
    /// One cycle of the tone of a ringing phone.
    Ringback,
    /// The tone before a voicemail.
    Beep,
    /// A quiet melody, for queues without music of their own.
    Melody,
    /// A pause of so many milliseconds.
    Silence(u32),
}

/// A recording has what one participant says in its first channel, and what that participant hears in its second. So a
/// whisper or a consultation is never in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recording {
    /// A new id starts a new recording.
    pub id: u64,
    /// Usually the customer.
    pub participant: ParticipantId,
    /// A pause writes silence.
    pub is_paused: bool,
    /// Whether it also writes silence while the participant hears nobody, as on hold.
    #[serde(default)]
    pub skips_hold: bool,
}

impl Settings {
    /// The clips that it plays. One may occur several times.
    pub fn clips(&self) -> impl Iterator<Item = &ClipId> {
        self.participants.values().flat_map(Listening::clips)
    }
}

impl Listening {
    pub(super) fn clips(&self) -> impl Iterator<Item = &ClipId> {
        let sounds = self.prompt.iter().flat_map(|prompt| &prompt.sounds).chain(&self.music);
        sounds.filter_map(|sound| match sound {
            Sound::Clip(id) => Some(id),
            _ => None,
        })
    }
}
