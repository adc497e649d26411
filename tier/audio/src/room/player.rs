//! Plays one participant's prompt and music.

use super::settings::{Listening, Sound};
use crate::{Clip, ClipId, FRAME_SAMPLES, Frame, SILENCE, g711, samples_in, tones};
use std::collections::BTreeMap;

pub(super) type Clips = BTreeMap<ClipId, Clip>;

#[derive(Default)]
pub(super) struct Player {
    /// The prompt's current sound, and the position within it.
    sound_index: usize,
    position: usize,
    has_ended: bool,
    music_position: usize,
}

impl Player {
    /// Rewinds what has changed.
    pub(super) fn change(&mut self, previous: &Listening, next: &Listening) {
        let prompt_id = |listening: &Listening| listening.prompt.as_ref().map(|prompt| prompt.id);
        if prompt_id(previous) != prompt_id(next) {
            *self = Self { music_position: self.music_position, ..Self::default() };
        }
        if previous.music != next.music {
            self.music_position = 0;
        }
    }

    /// Skips the rest of a prompt that a key may interrupt.
    pub(super) fn note_key(&mut self, listening: &Listening) {
        if let Some(prompt) = listening.prompt.as_ref().filter(|prompt| prompt.stops_at_key) {
            self.sound_index = prompt.sounds.len();
        }
    }

    /// Gives the prompt's id once, when it has ended.
    pub(super) fn take_ended(&mut self, listening: &Listening) -> Option<u64> {
        let prompt = listening.prompt.as_ref().filter(|_| !self.has_ended)?;
        self.has_ended = self.sound_index >= prompt.sounds.len();
        self.has_ended.then_some(prompt.id)
    }

    pub(super) fn tick(&mut self, listening: &Listening, clips: &Clips) -> Frame {
        let mut frame = SILENCE;
        if let Some(sound) = listening.prompt.as_ref().and_then(|prompt| prompt.sounds.get(self.sound_index))
        {
            if play(sound, clips, &mut self.position, &mut frame) {
                self.sound_index += 1;
            }
        } else if let Some(music) = &listening.music {
            play(music, clips, &mut self.music_position, &mut frame);
        }
        frame
    }
}

/// Writes a sound's next frame. At its end, this rewinds it and returns true.
fn play(sound: &Sound, clips: &Clips, position: &mut usize, frame: &mut Frame) -> bool {
    let bytes = match sound {
        Sound::Clip(id) => match clips.get(id) {
            Some(clip) => clip.bytes(),
            None => return false,
        },
        Sound::Ringback => &tones::RINGBACK,
        Sound::Beep => &tones::BEEP,
        Sound::Melody => &tones::MELODY,
        Sound::Silence(milliseconds) => return advance(position, samples_in(*milliseconds)),
    };
    let rest = bytes.get(*position..).unwrap_or_default();
    let count = rest.len().min(FRAME_SAMPLES);
    frame[..count].copy_from_slice(&g711::decode(&rest[..count]));
    advance(position, bytes.len())
}

fn advance(position: &mut usize, length: usize) -> bool {
    let has_ended = *position + FRAME_SAMPLES >= length;
    *position = if has_ended { 0 } else { *position + FRAME_SAMPLES };
    has_ended
}
