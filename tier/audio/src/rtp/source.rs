//! The packets that have one SSRC. A participant's stream has several sources after a transfer at the carrier.

use super::Packet;
use super::jitter_buffer::JitterBuffer;
use super::quality::{Counts, Reception};
use super::sequence::{Order, Sequence};
use crate::{Codec, Frame, SILENCE, samples_in};
use std::time::Duration;

const PAYLOAD_MAX: usize = 1_500;
/// A larger change of the time in transit is a jump of the timestamps, or a pause.
const JITTER_MAX: Duration = Duration::from_secs(1);
/// The weight of a packet in the running estimate of the jitter is one in so many (RFC 3550, section 6.4.1).
const JITTER_PACKETS: u32 = 16;

pub(super) struct Source {
    pub(super) ssrc: u32,
    pub(super) idle_ticks: u32,
    sequence: Sequence,
    buffer: Option<JitterBuffer>,
    /// The timestamp and the arrival of the last packet of audio.
    previous: Option<(u32, Duration)>,
    jitter: Duration,
    counts: Counts,
}

impl Source {
    pub(super) fn new(ssrc: u32) -> Self {
        Self {
            ssrc,
            idle_ticks: 0,
            sequence: Sequence::default(),
            buffer: None,
            previous: None,
            jitter: Duration::ZERO,
            counts: Counts::default(),
        }
    }

    /// A packet that carries no audio has no `codec`.
    pub(super) fn receive(&mut self, codec: Option<Codec>, packet: &Packet<'_>, arrival: Duration) {
        self.idle_ticks = 0;
        let order = self.sequence.note(packet.sequence);
        let is_playable = order != Order::Duplicate && (1..=PAYLOAD_MAX).contains(&packet.payload.len());
        let Some(codec) = codec.filter(|_| is_playable) else { return };
        self.measure_jitter(codec, packet, arrival);
        self.buffer.take_if(|buffer| !buffer.is_continued_by(codec, packet, order));
        let buffer = self.buffer.get_or_insert_with(|| JitterBuffer::new(codec, packet));
        self.counts.late += u64::from(!buffer.insert(packet));
    }

    fn measure_jitter(&mut self, codec: Codec, packet: &Packet<'_>, arrival: Duration) {
        let Some((timestamp, previous_arrival)) = self.previous.replace((packet.timestamp, arrival)) else {
            return;
        };
        let ticks = packet.timestamp.wrapping_sub(timestamp).cast_signed();
        let sent_apart_us = i128::from(ticks) * 1_000_000 / i128::from(codec.clock_rate());
        let arrived_apart_us = arrival.as_micros().cast_signed() - previous_arrival.as_micros().cast_signed();
        let change = Duration::from_micros(arrived_apart_us.abs_diff(sent_apart_us) as u64);
        if change <= JITTER_MAX && !packet.marker {
            self.jitter = (self.jitter * (JITTER_PACKETS - 1) + change) / JITTER_PACKETS;
            self.counts.jitter_sum += change;
            self.counts.jitter_packets += 1;
        }
    }

    pub(super) fn tick(&mut self) -> Frame {
        self.idle_ticks = self.idle_ticks.saturating_add(1);
        self.buffer.as_mut().map_or(SILENCE, JitterBuffer::tick)
    }

    pub(super) fn discard_audio(&mut self) {
        self.buffer = None;
    }

    pub(super) fn counts(&self) -> Counts {
        Counts { received: self.sequence.received, lost: self.sequence.lost, ..self.counts }
    }

    pub(super) fn reception(&self) -> Reception {
        let delay = self.buffer.as_ref().map_or(0, JitterBuffer::delay);
        Reception {
            ssrc: self.ssrc,
            highest_sequence: self.sequence.highest,
            received: self.sequence.received,
            lost: self.sequence.lost,
            jitter: self.jitter,
            delay_ms: (delay as usize / samples_in(1)) as u32,
        }
    }
}
