//! Audio and keys on networks that lose, delay, reorder and duplicate packets.

use super::*;
use crate::{g711, samples_in};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::collections::BTreeMap;

/// Datagrams by the millisecond of their arrival.
#[derive(Default)]
pub(super) struct Network(BTreeMap<usize, Vec<Vec<u8>>>);

impl Network {
    pub(super) fn deliver_at(&mut self, millisecond: usize, packet: &Packet<'_>) {
        let mut datagram = Vec::new();
        packet.write(&mut datagram);
        self.0.entry(millisecond).or_default().push(datagram);
    }

    /// Runs until the last arrival and for some more ticks. Returns the room and the echo.
    pub(super) fn run(&self, more_ticks: usize) -> (Room, Vec<u8>) {
        let mut room = echo_room(PCMU);
        let mut echo = Vec::new();
        for tick in 0..=self.0.keys().last().unwrap() / 20 + more_ticks {
            for (millisecond, datagrams) in self.0.range(tick * 20..tick * 20 + 20) {
                for datagram in datagrams {
                    let arrival = Duration::from_millis(*millisecond as u64);
                    room.receive(CALLER, &Packet::parse(datagram).unwrap(), arrival);
                }
            }
            room.tick(|_, sent| echo.extend(sent.payload));
        }
        (room, echo)
    }
}

/// Loud noise, in which no two frames are alike.
fn noise(frames: usize) -> Vec<u8> {
    let mut random = ChaCha8Rng::seed_from_u64(0);
    (0..frames * FRAME_SAMPLES).map(|_| random.random_range(0..100)).collect()
}

/// Counts the frames of the source that the echo has unchanged, and verifies their order.
fn frames_played(source: &[u8], echo: &[u8]) -> usize {
    let indexes: BTreeMap<_, _> = source.chunks(FRAME_SAMPLES).zip(0..).collect();
    let played: Vec<_> = echo.chunks(FRAME_SAMPLES).filter_map(|frame| indexes.get(frame)).collect();
    assert!(played.is_sorted_by(|earlier, later| earlier < later));
    played.len()
}

#[test]
fn packets_of_any_length_pass_unchanged() {
    let source = noise(300);
    for packet_ms in [10, 20, 30, 40, 60] {
        let length = samples_in(packet_ms);
        let mut network = Network::default();
        for (index, payload) in source.chunks(length).enumerate() {
            network.deliver_at(index * packet_ms as usize, &packet(0, index, index * length, payload));
        }
        assert_eq!(frames_played(&source, &network.run(5).1), 300, "{packet_ms} ms");
    }
}

#[test]
fn the_delay_adapts_to_jitter_so_that_few_packets_are_late() {
    let source = noise(1_000);
    for seed in 0..20 {
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        let mut network = Network::default();
        let mut lost = 0;
        for (index, payload) in source.chunks(FRAME_SAMPLES).enumerate() {
            let is_lost = (10..999).contains(&index) && random.random_bool(0.05);
            lost += usize::from(is_lost);
            for _ in 0..if is_lost { 0 } else { random.random_range(1..=2) } {
                network.deliver_at(
                    index * 20 + random.random_range(0..=80),
                    &packet(0, index, index * 160, payload),
                );
            }
        }
        let (room, echo) = network.run(6);
        let quality = room.quality(CALLER).unwrap().counts;
        assert_eq!((quality.received, quality.lost), (1_000 - lost as u64, lost as u64), "seed {seed}");
        assert!(quality.late <= 5, "seed {seed}: {quality:?}");
        assert_eq!(frames_played(&source, &echo) as u64, quality.received - quality.late, "seed {seed}");
    }
}

#[test]
fn audio_goes_on_with_a_short_delay_after_the_sender_misbehaves() {
    /// Changes a packet from the hundredth on, and its arrival.
    type Fault = fn(&mut Packet<'_>, &mut usize);
    let faults: [(&str, Fault, usize); 8] = [
        ("a stall of a second", |_, arrival| *arrival = 3_000.max(*arrival), 940),
        ("a pause without a gap in its timestamps", |_, arrival| *arrival += 5_000, 990),
        ("a fast clock", |_, arrival| *arrival -= *arrival / 100, 980),
        ("a slow clock", |_, arrival| *arrival += *arrival / 100, 990),
        ("a new SSRC", |packet, _| packet.ssrc = 2, 990),
        ("later timestamps", |packet, _| packet.timestamp += 1 << 30, 990),
        ("earlier timestamps", |packet, _| packet.timestamp -= 9_000, 990),
        ("other sequence numbers", |packet, _| packet.sequence += 40_000, 990),
    ];
    let source = noise(1_000);
    for (name, fault, played_min) in faults {
        let mut network = Network::default();
        for (index, payload) in source.chunks(FRAME_SAMPLES).enumerate() {
            let mut packet = packet(0, index, index * 160, payload);
            let mut arrival = index * 20;
            if index >= 100 {
                fault(&mut packet, &mut arrival);
            }
            network.deliver_at(arrival, &packet);
        }
        let (room, echo) = network.run(0);
        let quality = room.quality(CALLER).unwrap();
        assert!(
            quality.reception.unwrap().delay_ms <= 140 && quality.counts.lost == 0,
            "{name}: {quality:?}"
        );
        assert!(frames_played(&source, &echo) >= played_min, "{name}");
    }
}

#[test]
fn two_sources_on_one_port_are_both_heard() {
    let mut network = Network::default();
    for tick in 0..100 {
        for (ssrc, hertz) in [(1, 400), (2, 1_100)] {
            let payload = g711::encode(&tone(hertz, tick));
            let packet = packet(0, tick + 9_000 * ssrc, tick * 160 + 70_000 * ssrc, &payload);
            network.deliver_at(tick * 20, &Packet { ssrc: ssrc as u32, ..packet });
        }
    }
    let (room, echo) = network.run(0);
    assert!([400, 1_100].iter().all(|hertz| strength(&g711::decode(&echo), *hertz) > 0.9));
    assert_eq!(room.quality(CALLER).unwrap().counts.lost, 0);
}

#[test]
fn jitter_is_the_mean_change_of_the_time_in_transit_and_a_pause_is_none() {
    let mut network = Network::default();
    for index in 0..400 {
        let pause = if index < 200 { 0 } else { 25 };
        let packet = packet(0, index, (index + pause) * 160, &[0; 160]);
        network.deliver_at((index + pause) * 20 + index % 2 * 7, &Packet { marker: index == 200, ..packet });
        if index == 199 {
            assert!(!network.run(0).0.quality(CALLER).unwrap().suppresses_silence);
        }
    }
    let quality = network.run(0).0.quality(CALLER).unwrap();
    assert_eq!(quality.counts.jitter_sum / quality.counts.jitter_packets as u32, Duration::from_millis(7));
    let reception = quality.reception.unwrap();
    assert_eq!((reception.jitter.as_secs_f64() * 1_000.0).round(), 7.0);
    assert_eq!(reception.highest_sequence, (1 << 16) + 392);
    assert!(quality.suppresses_silence);
}

#[test]
fn no_key_is_missed_or_doubled_with_loss_and_jitter() {
    let codes = [4, 1, 1, 1, 1, 0, 0, 10, 9, 9, 11];
    for seed in 0..500 {
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        let mut network = Network::default();
        for (press, code) in codes.into_iter().enumerate() {
            for step in 0..7 {
                let payload = [code, if step < 4 { 10 } else { 0x8A }, 0, 160];
                let arrival = press * 180 + step.min(4) * 20 + random.random_range(0..=80);
                if !random.random_bool(0.05) {
                    network.deliver_at(arrival, &packet(KEYS, press * 7 + step, press * 1_440, &payload));
                }
            }
        }
        assert_eq!(take_keys(&mut network.run(0).0), "4111100*99#", "seed {seed}");
    }
}

#[test]
fn unusual_presses_count_as_people_made_them() {
    // Each packet has its arrival, its timestamp and its flags.
    let cases = [
        ("nothing between start and end", [(0, 0, 0), (3_000, 0, 0x80)], "5"),
        ("a second segment", [(0, 0, 0), (20, 0xFFFF, 0x80)], "5"),
        ("a lost end", [(0, 0, 0), (200, 1_600, 0)], "55"),
        ("a capture that is played twice", [(0, 0, 0x80), (1_000, 0, 0x80)], "55"),
    ];
    for (name, packets, keys) in cases {
        let mut network = Network::default();
        for (arrival, timestamp, flags) in packets {
            network.deliver_at(arrival, &packet(KEYS, 0, timestamp, &[5, flags, 0, 160]));
        }
        assert_eq!(take_keys(&mut network.run(0).0), keys, "{name}");
    }
}

#[test]
fn a_flood_of_keys_is_limited_and_their_tones_are_not_passed_on() {
    let mut network = Network::default();
    network.deliver_at(0, &packet(0, 0, 0, &noise(1)));
    for index in 1..1_000 {
        network.deliver_at(20, &Packet { marker: true, ..packet(KEYS, index, index, &[5, 0x80, 0, 160]) });
    }
    let (mut room, echo) = network.run(20);
    assert_eq!(take_keys(&mut room).len(), 16);
    assert!(echo.iter().all(|byte| *byte == g711::SILENCE));
}
