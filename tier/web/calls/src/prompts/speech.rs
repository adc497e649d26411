//! Something to say to a caller.

use audio::Clip;
use audio::room::{Playback, Sound};
use messages::encryption::random;

/// The pause between two sentences.
const PAUSE_MS: u32 = 300;

/// A playback, with the clips that the room needs for it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Speech {
    pub(crate) playback: Playback,
    pub clips: Vec<Clip>,
}

impl Speech {
    /// The id is random, so that it differs from those of other speakers and of a call's previous holder.
    pub fn of(clips: Vec<Clip>, stops_at_key: bool) -> Self {
        let after_pause = |clip: &Clip| [Sound::Silence(PAUSE_MS), Sound::Clip(clip.id().clone())];
        let sounds = clips.iter().flat_map(after_pause).skip(1).collect();
        Self { playback: Playback { id: u64::from_le_bytes(random()), sounds, stops_at_key }, clips }
    }

    pub(crate) fn followed_by(mut self, sound: Sound) -> Self {
        self.playback.sounds.push(sound);
        self
    }
}
