//! The stream that a participant sends us.

use super::Packet;
use super::jitter_buffer::JitterBuffer;
use super::key_events::KeyDetector;
use super::sequence::{Order, Sequence};
use crate::{Codec, Format, Frame, Key, SILENCE, samples_in};

/// The static payload types (RFC 3551, section 6).
const PCMU: u8 = 0;
const PCMA: u8 = 8;
const PAYLOAD_MAX: usize = 1_500;

/// The counts of a participant's packets since it joined.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Quality {
    /// Duplicates are not counted.
    pub received: u64,
    /// The gaps in its sequence numbers. This falls again when a missing packet arrives.
    pub lost: u64,
    /// Those that were received too late to be played.
    pub late: u64,
    /// The audio that waits in the jitter buffer now.
    pub delay_ms: u32,
}

#[derive(Default)]
pub(crate) struct Receiver {
    sequence: Sequence,
    keys: KeyDetector,
    buffer: Option<JitterBuffer>,
    late: u64,
}

impl Receiver {
    /// Gives a key if the packet is the first of its press.
    pub(crate) fn receive(&mut self, format: Format, packet: &Packet<'_>) -> Option<Key> {
        let order = self.sequence.note(packet.ssrc, packet.sequence);
        let codec = match packet.payload_type {
            kind if Some(kind) == format.key_payload_type => return self.keys.receive(packet),
            kind if kind == format.payload_type => format.codec,
            PCMU => Codec::Pcmu,
            PCMA => Codec::Pcma,
            _ => return None,
        };
        if order != Order::Duplicate && (1..=PAYLOAD_MAX).contains(&packet.payload.len()) {
            self.buffer.take_if(|buffer| !buffer.is_continued_by(codec, packet, order));
            let buffer = self.buffer.get_or_insert_with(|| JitterBuffer::new(codec, packet));
            self.late += u64::from(!buffer.insert(packet));
        }
        None
    }

    /// The next frame. It is silent around a key press, since gateways often leave some of its tones in the audio.
    pub(crate) fn tick(&mut self) -> Frame {
        self.keys.tick();
        let frame = self.buffer.as_mut().map_or(SILENCE, JitterBuffer::tick);
        if self.keys.may_hear_tones() { SILENCE } else { frame }
    }

    /// Forgets the audio that has arrived and was not played yet.
    pub(crate) fn discard_audio(&mut self) {
        self.buffer = None;
    }

    pub(crate) fn quality(&self) -> Quality {
        let delay = self.buffer.as_ref().map_or(0, JitterBuffer::delay);
        Quality {
            received: self.sequence.received,
            lost: self.sequence.lost,
            late: self.late,
            delay_ms: (delay as usize / samples_in(1)) as u32,
        }
    }
}
