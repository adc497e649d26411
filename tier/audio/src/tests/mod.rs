mod compression;
mod files;
mod keys;
mod mixing;
mod network;
mod packets;

use crate::room::{Event, Listening, ParticipantId, Room, Settings};
use crate::rtp::Packet;
use crate::{Codec, FRAME_SAMPLES, FRAME_TIME, Format, Frame, SAMPLE_RATE};
use std::f64::consts::TAU;
use std::path::{Path, PathBuf};
use std::time::Duration;

const KEYS: u8 = 101;
const PCMU: Format = Format { codec: Codec::Pcmu, payload_type: 0, key_payload_type: Some(KEYS) };
const PCMA: Format = Format { codec: Codec::Pcma, payload_type: 8, ..PCMU };
const OPUS: Format = Format { codec: Codec::Opus, payload_type: 111, ..PCMU };
const CALLER: ParticipantId = ParticipantId(0);
const AMPLITUDE: f64 = 4_000.0;

fn sine(hertz: u32, rate: u32, position: usize) -> i16 {
    (AMPLITUDE * (TAU * f64::from(hertz) * position as f64 / f64::from(rate)).sin()) as i16
}

fn tone(hertz: u32, tick: usize) -> Frame {
    std::array::from_fn(|index| sine(hertz, SAMPLE_RATE, tick * FRAME_SAMPLES + index))
}

/// The amplitude of one frequency, where 1 is that of [`tone`].
fn strength(samples: &[i16], hertz: u32) -> f64 {
    let step = TAU * f64::from(hertz) / f64::from(SAMPLE_RATE);
    let sum = |wave: fn(f64) -> f64| -> f64 {
        samples
            .iter()
            .zip(0..)
            .map(|(sample, index)| f64::from(*sample) * wave(step * f64::from(index)))
            .sum()
    };
    2.0 * sum(f64::sin).hypot(sum(f64::cos)) / samples.len() as f64 / AMPLITUDE
}

/// Both numbers wrap soon after the start.
fn packet(payload_type: u8, sequence: usize, time: usize, payload: &[u8]) -> Packet<'_> {
    let sequence = (sequence as u16).wrapping_sub(7);
    let timestamp = (time as u32).wrapping_sub(2_000);
    Packet { marker: false, payload_type, sequence, timestamp, ssrc: 1, payload }
}

/// For tests in which the time of arrival does not matter.
fn receive(room: &mut Room, from: ParticipantId, packet: &Packet<'_>) {
    room.receive(from, packet, Duration::ZERO);
}

/// The names and samples of Asterisk's prompts in two languages, and of its music on hold.
fn recorded_speech_and_music() -> Option<impl Iterator<Item = (String, Vec<i16>)>> {
    fn files_in(folder: &Path) -> Option<Vec<PathBuf>> {
        let paths = std::fs::read_dir(folder).ok()?.map(|entry| entry.unwrap().path());
        Some(paths.flat_map(|path| files_in(&path).unwrap_or_else(|| vec![path])).collect())
    }
    let folders = ["sounds/en_US_f_Allison", "sounds/es_MX_f_Allison", "moh"];
    let files: Option<Vec<_>> =
        folders.iter().map(|folder| files_in(&Path::new("/usr/share/asterisk").join(folder))).collect();
    if files.is_none() {
        println!("skipped: Asterisk's prompts and music are not installed");
    }
    let read = |path: PathBuf| {
        Some((path.display().to_string(), crate::wav::read(&std::fs::read(&path).unwrap()).ok()?))
    };
    Some(files?.into_iter().flatten().filter_map(read))
}

fn caller_alone(listening: Listening) -> Settings {
    Settings { participants: [(CALLER, listening)].into(), recording: None }
}

/// A room in which the caller hears an echo.
fn echo_room(format: Format) -> Room {
    let mut room = Room::default();
    room.apply(caller_alone(Listening { hears: [CALLER].into(), ..Listening::default() }));
    room.connect(CALLER, format, 0);
    room
}

fn take_keys(room: &mut Room) -> String {
    let key_of = |event| match event {
        Event::Key { key, .. } => Some(key.to_char()),
        _ => None,
    };
    room.take_events().into_iter().filter_map(key_of).collect()
}
