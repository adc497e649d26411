//! The stream that a participant sends us.

use super::Packet;
use super::key_events::KeyDetector;
use super::quality::{Counts, Quality};
use super::source::Source;
use crate::key_tones::ToneDetector;
use crate::{Codec, Format, Frame, Key, SILENCE, mix};
use std::time::Duration;

/// The static payload types (RFC 3551, section 6).
const PCMU: u8 = 0;
const PCMA: u8 = 8;
const COMFORT_NOISE: u8 = 13;
/// Nothing tells which of two sources is the wanted one, so both are played. Keys may have a source of their own.
const SOURCES_MAX: usize = 3;
/// A marker after so long without packets starts the speech after a pause (RFC 3551, section 4.1).
const PAUSE_TICKS: u32 = 10;

/// One tick of a participant's audio.
pub(crate) struct Voice {
    /// It is silent during a key press.
    pub(crate) frame: Frame,
    /// Whether a key is being pressed. The start of its tones may have been in the previous frames.
    pub(crate) has_key: bool,
    /// A press that was recognised by its tones.
    pub(crate) key_of_tones: Option<Key>,
}

#[derive(Default)]
pub(crate) struct Receiver {
    sources: Vec<Source>,
    /// Of the sources that were replaced.
    former_counts: Counts,
    events: KeyDetector,
    tones: ToneDetector,
    suppresses_silence: bool,
}

impl Receiver {
    /// Gives a key if the packet is the first of its press.
    pub(crate) fn receive(&mut self, format: Format, packet: &Packet<'_>, arrival: Duration) -> Option<Key> {
        let is_event = Some(packet.payload_type) == format.key_payload_type;
        let codec = match packet.payload_type {
            _ if is_event => None,
            kind if kind == format.payload_type => Some(format.codec),
            PCMU => Some(Codec::Pcmu),
            PCMA => Some(Codec::Pcma),
            _ => None,
        };
        let source = self.source(packet.ssrc);
        let ends_pause = codec.is_some() && packet.marker && source.idle_ticks >= PAUSE_TICKS;
        source.receive(codec, packet, arrival);
        self.suppresses_silence |= ends_pause || packet.payload_type == COMFORT_NOISE;
        if is_event { self.events.receive(packet) } else { None }
    }

    /// Moves a source to the end of the list, and adds it if it is new.
    fn source(&mut self, ssrc: u32) -> &mut Source {
        match self.sources.iter().position(|source| source.ssrc == ssrc) {
            Some(place) => self.sources[place..].rotate_left(1),
            None => self.sources.push(Source::new(ssrc)),
        }
        if self.sources.len() > SOURCES_MAX {
            self.former_counts = self.former_counts + self.sources.remove(0).counts();
        }
        self.sources.last_mut().expect("it was just added")
    }

    pub(crate) fn tick(&mut self) -> Voice {
        self.events.tick();
        let mut frame = SILENCE;
        for source in &mut self.sources {
            mix(&mut frame, &source.tick());
        }
        let key_of_tones = self.tones.listen(&frame);
        // Gateways often leave some of a key's tones in the audio, also when they send its events.
        let has_key = self.tones.hears_key() || self.events.may_hear_tones();
        Voice { frame: if has_key { SILENCE } else { frame }, has_key, key_of_tones }
    }

    /// Forgets the audio that has arrived and was not played yet.
    pub(crate) fn discard_audio(&mut self) {
        self.sources.iter_mut().for_each(Source::discard_audio);
    }

    pub(crate) fn quality(&self) -> Quality {
        Quality {
            counts: self.sources.iter().fold(self.former_counts, |sum, source| sum + source.counts()),
            reception: self.sources.last().map(Source::reception),
            suppresses_silence: self.suppresses_silence,
        }
    }
}
