//! Keys as trunks send them, and what remains of their tones.

use super::network::Network;
use super::*;
use crate::key_tones::ToneDetector;
use crate::room::Recording;
use crate::{Key, g711, samples_in};

const CODE: &str = "41120#";
const AGENT: ParticipantId = ParticipantId(1);
const WITHOUT_EVENTS: Format = Format { key_payload_type: None, ..PCMU };

fn key(character: char) -> Key {
    Key::from_char(character).unwrap()
}

#[test]
fn a_code_is_read_once_whatever_its_timestamps_are() {
    /// The timestamp of a press's packet. The last three of its seven are ends.
    type Timestamp = fn(usize, usize) -> usize;
    let senders: [(&str, Timestamp); 4] = [
        ("as the standard says", |press, _| press * 1_440),
        ("later timestamps for the repeated ends", |press, step| {
            press * 1_440 + 160 * step.saturating_sub(4)
        }),
        ("later timestamps for all ends", |press, step| press * 1_440 + 160 * step.saturating_sub(3)),
        ("one timestamp for all presses", |_, _| 0),
    ];
    for (name, timestamp) in senders {
        // Any one packet of each press may get lost.
        for lost in 0..=7 {
            let mut network = Network::default();
            for (press, character) in CODE.chars().enumerate() {
                for step in (0..7).filter(|step| *step != lost) {
                    let [high, low] = (160 * (step.min(4) as u16 + 1)).to_be_bytes();
                    let payload = [key(character).code(), if step < 4 { 10 } else { 0x8A }, high, low];
                    let packet = packet(KEYS, press * 7 + step, timestamp(press, step), &payload);
                    network.deliver_at(press * 180 + step * 20, &Packet { marker: step == 0, ..packet });
                }
            }
            assert_eq!(take_keys(&mut network.run(0).0), CODE, "{name}, without packet {lost}");
        }
    }
}

/// How a phone or a gateway makes a key's tones.
#[derive(Debug, Clone, Copy)]
struct Tones {
    milliseconds: u32,
    amplitude: f64,
    /// The column's amplitude, relative to the row's.
    twist: f64,
    frequency_error: f64,
}

const USUAL: Tones = Tones { milliseconds: 100, amplitude: 6_000.0, twist: 1.0, frequency_error: 0.0 };

impl Tones {
    fn of(self, character: char) -> Vec<i16> {
        let place = "123A456B789C*0#D".find(character).unwrap();
        let row = [697.0, 770.0, 852.0, 941.0][place / 4] * (1.0 + self.frequency_error);
        let column = [1_209.0, 1_336.0, 1_477.0, 1_633.0][place % 4] * (1.0 - self.frequency_error);
        let sample = |position: usize| {
            let angle = TAU * position as f64 / f64::from(SAMPLE_RATE);
            (self.amplitude * ((row * angle).sin() + self.twist * (column * angle).sin())) as i16
        };
        (0..samples_in(self.milliseconds)).map(sample).collect()
    }
}

fn keys_in(samples: &[i16]) -> String {
    let mut detector = ToneDetector::default();
    samples.as_chunks().0.iter().filter_map(|frame| detector.listen(frame)).map(Key::to_char).collect()
}

#[test]
fn tones_are_keys_within_the_limits_of_q24_and_not_beyond() {
    let all = "1123A456B789C*00#D";
    let cases = [
        (USUAL, all),
        (Tones { milliseconds: 40, ..USUAL }, all),
        (Tones { milliseconds: 2_000, ..USUAL }, all),
        (Tones { amplitude: 700.0, ..USUAL }, all),
        (Tones { milliseconds: 40, twist: 0.4, frequency_error: 0.015, ..USUAL }, all),
        (Tones { milliseconds: 40, twist: 1.58, frequency_error: -0.015, ..USUAL }, all),
        (Tones { milliseconds: 20, ..USUAL }, ""),
        (Tones { amplitude: 40.0, ..USUAL }, ""),
        (Tones { frequency_error: 0.035, ..USUAL }, ""),
        (Tones { twist: 0.0, ..USUAL }, ""),
    ];
    for (tones, expected) in cases {
        for start in (0..FRAME_SAMPLES).step_by(13) {
            let presses = all.chars().flat_map(|character| [tones.of(character), vec![0; samples_in(40)]]);
            let samples = [vec![0; start], presses.flatten().collect(), vec![0; FRAME_SAMPLES]].concat();
            assert_eq!(keys_in(&g711::decode(&g711::encode(&samples))), expected, "{tones:?} from {start}");
        }
    }
}

#[test]
fn a_break_of_ten_milliseconds_does_not_split_a_press() {
    for start in 400..480 {
        let mut samples = Tones { milliseconds: 160, ..USUAL }.of('5');
        samples[start..start + samples_in(10)].fill(0);
        assert_eq!(keys_in(&samples), "5", "from {start}");
    }
}

/// What became of a caller's keys.
struct Outcome {
    keys: String,
    recorded: Vec<i16>,
    heard_by_agent: Vec<i16>,
}

/// The caller presses a key every 330 ms, so that some presses lie across the chunks of the recording.
fn press_code(format: Format, tones_ms: u32, sends_events: bool) -> Outcome {
    let mut room = Room::default();
    let hearing = |speaker| Listening { hears: [speaker].into(), ..Listening::default() };
    room.apply(Settings {
        participants: [(CALLER, hearing(AGENT)), (AGENT, hearing(CALLER))].into(),
        recording: Some(Recording { id: 1, participant: CALLER, is_paused: false, skips_hold: false }),
    });
    room.connect(CALLER, format, 0);
    room.connect(AGENT, PCMU, 0);
    let mut audio = vec![0; 3 * SAMPLE_RATE as usize];
    let mut events = std::collections::BTreeMap::new();
    for (press, character) in CODE.chars().enumerate() {
        let start = samples_in(290 + 330 * press as u32);
        let tones = Tones { milliseconds: tones_ms, ..USUAL }.of(character);
        audio[start..start + tones.len()].copy_from_slice(&tones);
        let first_tick = (start + tones.len()).div_ceil(FRAME_SAMPLES);
        for step in (0..4).filter(|_| sends_events) {
            events.insert(
                first_tick + step,
                (start, [key(character).code(), if step < 3 { 10 } else { 0x8A }, 1, 0]),
            );
        }
    }
    let mut heard_by_agent = Vec::new();
    for (tick, frame) in audio.chunks(FRAME_SAMPLES).enumerate() {
        match events.get(&tick) {
            Some((start, event)) => receive(&mut room, CALLER, &packet(KEYS, tick, *start, event)),
            None => receive(&mut room, CALLER, &packet(0, tick, tick * FRAME_SAMPLES, &g711::encode(frame))),
        }
        room.tick(|to, sent| {
            heard_by_agent.extend(g711::decode(if to == AGENT { sent.payload } else { &[] }))
        });
    }
    room.apply(Settings::default());
    let mut outcome = Outcome { keys: String::new(), recorded: Vec::new(), heard_by_agent };
    for event in room.take_events() {
        match event {
            Event::Key { key, .. } => outcome.keys.push(key.to_char()),
            Event::Recorded(chunk) => outcome.recorded.extend(g711::decode(&chunk.said)),
            Event::Played { .. } => {}
        }
    }
    outcome
}

#[test]
fn a_keys_tones_count_once_and_are_neither_recorded_nor_passed_on() {
    let cases = [
        ("tones alone", WITHOUT_EVENTS, 100, false, CODE),
        ("tones although events were negotiated", PCMU, 100, false, ""),
        ("events after 10 ms of the tones", PCMU, 10, true, CODE),
        ("events after 40 ms", PCMU, 40, true, CODE),
        ("events after 80 ms", PCMU, 80, true, CODE),
    ];
    for (name, format, tones_ms, sends_events, expected) in cases {
        let Outcome { keys, recorded, heard_by_agent } = press_code(format, tones_ms, sends_events);
        assert_eq!(keys, expected, "{name}");
        assert_eq!(recorded.len(), 24_000, "{name}");
        assert!(recorded.iter().all(|sample| *sample == 0), "{name}");
        let audible = heard_by_agent.iter().filter(|sample| **sample != 0).count();
        assert!(audible <= CODE.len() * samples_in(20), "{name}: {audible}");
    }
}

#[test]
fn the_echo_of_our_own_tones_is_no_key() {
    let mut room = echo_room(WITHOUT_EVENTS);
    room.send_keys(CALLER, &[key('7')]);
    for tick in 0..50 {
        let mut echo = Vec::new();
        room.tick(|_, sent| echo.extend(sent.payload));
        receive(&mut room, CALLER, &packet(0, tick, tick * FRAME_SAMPLES, &echo));
    }
    assert_eq!(take_keys(&mut room), "");
}

#[test]
fn an_hour_of_speech_and_music_has_no_key_and_loses_no_frame() {
    let Some(files) = recorded_speech_and_music() else { return };
    let mut detector = ToneDetector::default();
    let mut frames = 0;
    for (name, samples) in files {
        for frame in samples.as_chunks().0 {
            assert!(detector.listen(frame).is_none() && !detector.hears_key(), "{name}");
            frames += 1;
        }
    }
    assert!(FRAME_TIME * frames > Duration::from_secs(3_600), "only {frames} frames");
}
