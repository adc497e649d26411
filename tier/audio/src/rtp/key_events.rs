//! Keypad events (RFC 4733). One press is many packets, which should all have the timestamp of its start.
//!
//! Some trunks give the repeated ends of a press later timestamps, and others give all presses the same one.

use super::Packet;
use crate::Key;
use std::collections::VecDeque;

const HAS_ENDED: u8 = 0x80;
/// In decibels below the reference level.
const VOLUME: u8 = 10;
/// A press is forgotten this long after its last packet, since a sender that replays a capture repeats its timestamps.
const ENDED_MEMORY_TICKS: u32 = 25;
/// Some phones send nothing between the start of a press and its end.
const UNENDED_MEMORY_TICKS: u32 = 500;
/// The audio may have remains of a key's tones for this long after its packets.
const TONE_TICKS: u32 = 10;
/// No person presses more keys than this before the first is forgotten.
const PRESSES_MAX: usize = 16;

pub(super) fn payload(key: Key, duration: u16, has_ended: bool) -> Vec<u8> {
    let [high, low] = duration.to_be_bytes();
    vec![key.code(), if has_ended { HAS_ENDED | VOLUME } else { VOLUME }, high, low]
}

struct Press {
    key: Key,
    timestamp: u32,
    /// Its first end packet to arrive.
    end: Option<End>,
    ticks_since_packet: u32,
}

#[derive(Clone, Copy)]
struct End {
    sequence: u16,
    duration: u16,
}

impl Press {
    fn note(&mut self, end: Option<End>) {
        self.end = self.end.or(end);
        self.ticks_since_packet = 0;
    }

    /// Whether a packet with this press's timestamp, which is no end, belongs to the next press.
    fn is_followed_by(&self, packet: &Packet<'_>, duration: u16) -> bool {
        self.end.is_some_and(|end| {
            let was_sent_later = packet.sequence.wrapping_sub(end.sequence).cast_signed() > 0;
            was_sent_later && (packet.marker || duration < end.duration)
        })
    }
}

#[derive(Default)]
pub(super) struct KeyDetector {
    presses: VecDeque<Press>,
}

impl KeyDetector {
    /// Gives the key once for each press, at the first of its packets to arrive.
    pub(super) fn receive(&mut self, packet: &Packet<'_>) -> Option<Key> {
        let &[code, flags, high, low] = packet.payload.first_chunk()?;
        let key = Key::from_code(code)?;
        let duration = u16::from_be_bytes([high, low]);
        let end = (flags & HAS_ENDED != 0).then_some(End { sequence: packet.sequence, duration });
        let same_press = match self.find(key, packet.timestamp) {
            Some(press) => {
                Some(press).filter(|press| end.is_some() || !press.is_followed_by(packet, duration))
            }
            None => self.presses.back_mut().filter(|last| {
                let is_its_end = end.is_some() && last.end.is_none_or(|end| end.duration == duration);
                last.key == key && is_its_end && !packet.marker
            }),
        };
        if let Some(press) = same_press {
            press.note(end);
            return None;
        }
        // A press that outlasts the field for its duration continues under a new timestamp (section 2.5.1.3).
        let previous_segment = self.find(key, packet.timestamp.wrapping_sub(u16::MAX.into()));
        let is_continued = previous_segment.is_some_and(|press| press.end.is_none());
        if self.presses.len() == PRESSES_MAX {
            // This also limits the rate of keys that a peer can make us report.
            self.presses.pop_front_if(|oldest| oldest.ticks_since_packet >= ENDED_MEMORY_TICKS)?;
        }
        self.presses.push_back(Press { key, timestamp: packet.timestamp, end, ticks_since_packet: 0 });
        (!is_continued).then_some(key)
    }

    fn find(&mut self, key: Key, timestamp: u32) -> Option<&mut Press> {
        self.presses.iter_mut().rfind(|press| press.key == key && press.timestamp == timestamp)
    }

    pub(super) fn tick(&mut self) {
        self.presses.retain_mut(|press| {
            press.ticks_since_packet += 1;
            press.ticks_since_packet
                < if press.end.is_some() { ENDED_MEMORY_TICKS } else { UNENDED_MEMORY_TICKS }
        });
    }

    pub(super) fn may_hear_tones(&self) -> bool {
        self.presses.iter().any(|press| press.ticks_since_packet <= TONE_TICKS)
    }
}
