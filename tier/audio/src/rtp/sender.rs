//! The stream that we send a participant. Its SSRC, sequence and timestamp run on across prompts, music and voices.

use super::{Packet, key_events};
use crate::codec::Encoder;
use crate::{FRAME_SAMPLES, Format, Frame, Key, SAMPLE_RATE, SILENCE, tones};
use std::collections::VecDeque;

/// A key is held for 120 ms.
const PRESSED_TICKS: u32 = 6;
/// Its last packet is sent three times (RFC 4733, section 2.5.1.4).
const EVENT_TICKS: u32 = PRESSED_TICKS + 2;
/// With the pause before the next key.
const KEY_TICKS: u32 = 11;
/// The echo of a key that we have sent may arrive so much later.
const ECHO_TICKS: u32 = 25;
const WAITING_KEYS_MAX: usize = 64;

pub(crate) struct Sender {
    format: Format,
    encoder: Encoder,
    ssrc: u32,
    sequence: u16,
    timestamp: u32,
    has_started: bool,
    keys: VecDeque<Key>,
    /// The ticks since the first of `keys` was pressed.
    key_ticks: u32,
    echo_ticks_left: u32,
}

impl Sender {
    pub(crate) fn new(format: Format, seed: u64) -> Self {
        Self {
            format,
            encoder: Encoder::new(format.codec),
            ssrc: seed as u32,
            // An SRTP receiver must see a packet before the number first wraps (RFC 4568, section 6.4).
            sequence: (seed >> 49) as u16,
            timestamp: (seed >> 24) as u32,
            has_started: false,
            keys: VecDeque::new(),
            key_ticks: 0,
            echo_ticks_left: 0,
        }
    }

    pub(crate) fn format(&self) -> Format {
        self.format
    }

    pub(crate) fn set_format(&mut self, format: Format) {
        if format.codec != self.format.codec {
            self.encoder = Encoder::new(format.codec);
        }
        self.format = format;
    }

    pub(crate) fn press(&mut self, keys: &[Key]) {
        self.keys.extend(keys.iter().take(WAITING_KEYS_MAX - self.keys.len()));
    }

    /// Whether tones from the participant may be the echo of our own keys.
    pub(crate) fn expects_echo(&self) -> bool {
        self.echo_ticks_left > 0
    }

    /// Sends one packet: the frame, or a part of a key press in its place.
    pub(crate) fn tick(&mut self, frame: &Frame, send: impl FnOnce(&Packet<'_>)) {
        let frame_time = FRAME_SAMPLES as u32 * self.format.codec.clock_rate() / SAMPLE_RATE;
        let mut header = Packet {
            marker: !self.has_started,
            payload_type: self.format.payload_type,
            sequence: self.sequence,
            timestamp: self.timestamp,
            ssrc: self.ssrc,
            payload: &[],
        };
        let payload = match (self.advance_key(), self.format.key_payload_type) {
            (Some((key, ticks @ ..EVENT_TICKS)), Some(payload_type)) => {
                header.marker = ticks == 0;
                header.payload_type = payload_type;
                header.timestamp = self.timestamp.wrapping_sub(ticks * frame_time);
                let pressed_ticks = PRESSED_TICKS.min(ticks + 1);
                key_events::payload(key, (pressed_ticks * frame_time) as u16, pressed_ticks == PRESSED_TICKS)
            }
            (Some((key, ticks @ ..PRESSED_TICKS)), None) => {
                let start = ticks as usize * FRAME_SAMPLES;
                self.encoder.encode(&std::array::from_fn(|index| tones::key_sample(key, start + index)))
            }
            (Some(_), _) => self.encoder.encode(&SILENCE),
            (None, _) => self.encoder.encode(frame),
        };
        send(&Packet { payload: &payload, ..header });
        self.has_started = true;
        self.sequence = self.sequence.wrapping_add(1);
        self.timestamp = self.timestamp.wrapping_add(frame_time);
    }

    /// The key that is being sent, with the ticks since its start.
    fn advance_key(&mut self) -> Option<(Key, u32)> {
        self.echo_ticks_left = self.echo_ticks_left.saturating_sub(1);
        let current = (*self.keys.front()?, self.key_ticks);
        self.echo_ticks_left = ECHO_TICKS;
        self.key_ticks += 1;
        if self.key_ticks == KEY_TICKS {
            self.key_ticks = 0;
            self.keys.pop_front();
        }
        Some(current)
    }
}
