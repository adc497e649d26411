//! Turns packets that arrive unevenly into one frame for each tick.
//!
//! The delay grows when a packet comes too late. It shrinks when all packets of the last seconds came early, which also makes
//! up for a sender whose clock is faster than ours. Positions are samples at 8 kHz since the stream's first packet.

use super::Packet;
use super::sequence::Order;
use crate::codec::Decoder;
use crate::{Codec, FRAME_SAMPLES, Frame, SAMPLE_RATE, SILENCE, level};
use std::collections::BTreeMap;

const FRAME: i64 = FRAME_SAMPLES as i64;
/// The time for which even the slowest packet is meant to wait.
const MARGIN: i64 = FRAME;
/// Reordering adds no delay beyond this.
const DELAY_MAX: i64 = 10 * FRAME;
/// A burst after a stall is kept up to this many packets.
const PACKETS_MAX: usize = 100;
const REVIEW_TICKS: u32 = 100;
/// A smaller excess of delay is removed only in a pause of speech.
const TOLERATED_EXCESS: i64 = 4 * FRAME;
const QUIET_LEVEL: u32 = 200;

pub(super) struct JitterBuffer {
    codec: Codec,
    decoder: Decoder,
    /// The newest packet's timestamp, and the same counted from the first packet without wrapping.
    newest_timestamp: u32,
    newest_time: i64,
    payloads: BTreeMap<i64, Vec<u8>>,
    /// The position of the next sample to decode.
    position: i64,
    /// The start of the last payload that was decoded.
    last_played: i64,
    /// Packets need not be as long as frames.
    decoded: Vec<i16>,
    /// The shortest time that a packet had to wait since the last review.
    shortest_wait: Option<i64>,
    ticks_since_review: u32,
    /// The delay that is to be removed.
    excess: i64,
}

impl JitterBuffer {
    pub(super) fn new(codec: Codec, first: &Packet<'_>) -> Self {
        Self {
            codec,
            decoder: Decoder::new(codec),
            newest_timestamp: first.timestamp,
            newest_time: 0,
            payloads: BTreeMap::new(),
            position: -MARGIN,
            last_played: -DELAY_MAX,
            decoded: Vec::new(),
            shortest_wait: None,
            ticks_since_review: 0,
            excess: 0,
        }
    }

    /// False if the packet starts another stream, as after a transfer at the carrier.
    pub(super) fn is_continued_by(&self, codec: Codec, packet: &Packet<'_>, order: Order) -> bool {
        let has_gone_back = order == Order::Newest && self.time_of(packet) < self.newest_time;
        codec == self.codec && !has_gone_back
    }

    fn time_of(&self, packet: &Packet<'_>) -> i64 {
        self.newest_time + i64::from(packet.timestamp.wrapping_sub(self.newest_timestamp).cast_signed())
    }

    /// Returns false if the packet comes too late to be played.
    pub(super) fn insert(&mut self, packet: &Packet<'_>) -> bool {
        let time = self.time_of(packet);
        if time > self.newest_time {
            self.newest_time = time;
            self.newest_timestamp = packet.timestamp;
        }
        let position = time / i64::from(self.codec.clock_rate() / SAMPLE_RATE);
        let wait = position - self.position;
        self.shortest_wait = Some(self.shortest_wait.map_or(wait, |shortest| shortest.min(wait)));
        if position <= self.last_played {
            if self.delay() < DELAY_MAX {
                self.position -= FRAME;
            }
            return false;
        }
        // If its time has passed, nothing later has been played yet, so playing goes back to it.
        self.position = self.position.min(position);
        if self.payloads.len() == PACKETS_MAX {
            self.payloads.pop_first();
        }
        self.payloads.insert(position, packet.payload.to_vec());
        true
    }

    /// The samples before the newest packet is played.
    pub(super) fn delay(&self) -> i64 {
        self.payloads.last_key_value().map_or(0, |(newest, _)| (newest - self.position).max(0))
    }

    pub(super) fn tick(&mut self) -> Frame {
        self.review_delay();
        let frame = self.next_frame();
        let may_skip = self.excess > TOLERATED_EXCESS || self.excess >= FRAME && level(&frame) < QUIET_LEVEL;
        if may_skip && self.delay() >= MARGIN {
            self.excess -= FRAME;
            return self.next_frame();
        }
        frame
    }

    fn review_delay(&mut self) {
        self.ticks_since_review += 1;
        if self.ticks_since_review == REVIEW_TICKS {
            self.ticks_since_review = 0;
            self.excess = self.shortest_wait.take().map_or(0, |wait| wait - MARGIN);
        }
    }

    fn next_frame(&mut self) -> Frame {
        while self.decoded.len() < FRAME_SAMPLES {
            self.decode_more();
        }
        let mut frame = SILENCE;
        frame.copy_from_slice(&self.decoded[..FRAME_SAMPLES]);
        self.decoded.drain(..FRAME_SAMPLES);
        frame
    }

    fn decode_more(&mut self) {
        let Some(first) = self.payloads.first_entry() else {
            self.decoded.extend(self.decoder.conceal(None));
            self.position += FRAME;
            return;
        };
        let start = *first.key();
        let gap = start - self.position;
        if gap > DELAY_MAX + FRAME {
            // The sender's timestamps have jumped ahead.
            self.position = start - MARGIN;
            self.shortest_wait = None;
        } else if gap > 0 {
            let frame = self.decoder.conceal((gap == FRAME).then_some(first.get()));
            self.decoded.extend(frame.iter().take(gap as usize));
            self.position += gap.min(FRAME);
        } else {
            let samples = self.decoder.decode(&first.remove());
            self.position = start + samples.len() as i64;
            self.last_played = start;
            self.decoded.extend(samples);
        }
    }
}
