//! Who hears whom, prompts and recordings.

use super::*;
use crate::codec::{Decoder, Encoder};
use crate::room::{Chunk, Playback, Recording, Sound};
use crate::{Clip, ClipId, g711};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

const FORMATS: [Format; 4] = [PCMU, PCMA, OPUS, PCMA];
const PITCHES: [u32; 4] = [400, 650, 1_100, 1_700];

/// Four phones that each send their own tone.
struct Call {
    room: Room,
    encoders: [Encoder; 4],
    decoders: [Decoder; 4],
    ticks: usize,
}

impl Call {
    fn new() -> Self {
        let encoders = FORMATS.map(|format| Encoder::new(format.codec));
        let decoders = FORMATS.map(|format| Decoder::new(format.codec));
        Self { room: Room::default(), encoders, decoders, ticks: 0 }
    }

    /// Returns what each phone heard, and verifies that our streams run on.
    fn run(&mut self, settings: &Settings, ticks: usize) -> [Vec<i16>; 4] {
        self.room.apply(settings.clone());
        let mut heard = [const { Vec::new() }; 4];
        for tick in self.ticks..self.ticks + ticks {
            let time = |phone: usize| tick * FORMATS[phone].codec.clock_rate() as usize / 50;
            for (phone, format) in FORMATS.into_iter().enumerate() {
                let id = ParticipantId(phone as u64);
                let payload = self.encoders[phone].encode(&tone(PITCHES[phone], tick));
                self.room.connect(id, format, tick as u64);
                receive(&mut self.room, id, &packet(format.payload_type, tick, time(phone), &payload));
            }
            self.room.tick(|id, sent| {
                let phone = id.0 as usize;
                assert_eq!((sent.ssrc, sent.sequence, sent.timestamp), (0, tick as u16, time(phone) as u32));
                heard[phone].extend(self.decoders[phone].decode(sent.payload));
            });
        }
        self.ticks += ticks;
        heard
    }

    fn take_chunks(&mut self) -> Vec<Chunk> {
        let chunk_of = |event| match event {
            Event::Recorded(chunk) => Some(chunk),
            _ => None,
        };
        self.room.take_events().into_iter().filter_map(chunk_of).collect()
    }
}

fn hearing(matrix: [&[u64]; 4]) -> Settings {
    let listening = |row: &[u64]| Listening {
        hears: row.iter().copied().map(ParticipantId).collect(),
        ..Listening::default()
    };
    Settings { participants: (0..).map(ParticipantId).zip(matrix.map(listening)).collect(), recording: None }
}

fn speakers(samples: &[i16]) -> Vec<u64> {
    (0..4).filter(|phone| strength(samples, PITCHES[*phone as usize]) > 0.1).collect()
}

#[test]
fn each_phone_hears_exactly_those_that_the_settings_name() {
    let mut random = ChaCha8Rng::seed_from_u64(1);
    let mut call = Call::new();
    for _ in 0..30 {
        let matrix: [Vec<u64>; 4] = std::array::from_fn(|_| (0..4).filter(|_| random.random()).collect());
        let heard = call.run(&hearing(matrix.each_ref().map(Vec::as_slice)), 10);
        assert_eq!(heard.map(|samples| speakers(&samples)), matrix);
    }
}

#[test]
fn a_recording_has_the_customers_side_and_is_silent_in_a_pause() {
    let recording = Recording { id: 9, participant: CALLER, is_paused: false, skips_hold: false };
    let whisper = hearing([&[1], &[0, 2], &[0, 1], &[]]);
    let mut call = Call::new();
    for (is_paused, ticks) in [(false, 50), (true, 50), (false, 20)] {
        call.run(
            &Settings { recording: Some(Recording { is_paused, ..recording }), ..whisper.clone() },
            ticks,
        );
    }
    call.run(&whisper, 60);
    let describe = |chunk: Chunk| {
        (
            chunk.offset,
            chunk.said.len(),
            speakers(&g711::decode(&chunk.said)),
            speakers(&g711::decode(&chunk.heard)),
        )
    };
    assert_eq!(
        call.take_chunks().into_iter().map(describe).collect::<Vec<_>>(),
        [(0, 8_000, vec![0], vec![1]), (8_000, 8_000, vec![], vec![]), (16_000, 3_200, vec![0], vec![1])]
    );
}

#[test]
fn no_sample_of_a_secret_is_heard_or_recorded() {
    let recording = Some(Recording { id: 9, participant: CALLER, is_paused: false, skips_hold: false });
    let open = Settings { recording, ..hearing([&[], &[0], &[], &[]]) };
    let mut secret = open.clone();
    secret.participants.insert(CALLER, Listening { is_secret: true, ..Listening::default() });
    let mut call = Call::new();
    assert_eq!(speakers(&call.run(&secret, 49)[1]), []);
    // The last frame of the secret is still in the jitter buffer.
    assert_eq!(speakers(&call.run(&open, 1)[1]), []);
    assert_eq!(speakers(&call.run(&open, 6)[1]), [0]);
    assert_eq!(call.take_chunks()[0].said, [g711::SILENCE; 8_000]);
}

#[test]
fn a_recording_can_leave_out_what_is_said_on_hold() {
    for (skips_hold, expected) in [(true, vec![]), (false, vec![0])] {
        let recording = Some(Recording { id: 9, participant: CALLER, is_paused: false, skips_hold });
        let mut call = Call::new();
        call.run(&Settings { recording, ..hearing([&[1], &[0], &[], &[]]) }, 50);
        call.run(&Settings { recording, ..hearing([&[], &[2], &[1], &[]]) }, 60);
        let said: Vec<_> =
            call.take_chunks().iter().map(|chunk| speakers(&g711::decode(&chunk.said))).collect();
        assert_eq!(said, [vec![0], expected]);
    }
}

#[test]
fn a_prompt_waits_for_its_clip_and_plays_once_before_the_music() {
    let clip = Clip::new(ClipId("greeting".into()), g711::encode(&tone(2_000, 0).repeat(5)));
    let sounds = vec![Sound::Clip(clip.id().clone()), Sound::Silence(100), Sound::Beep];
    let prompt = Some(Playback { id: 3, sounds, stops_at_key: false });
    let settings = caller_alone(Listening { prompt, music: Some(Sound::Ringback), ..Listening::default() });
    let mut call = Call::new();
    assert_eq!(call.run(&settings, 5)[0], [0; 800]);
    assert_eq!(call.room.missing_clips(), [clip.id().clone()].into());
    call.room.add_clip(clip.clone());
    assert_eq!(call.run(&settings, 5)[0], g711::decode(clip.bytes()));
    assert_eq!(call.run(&settings, 5)[0], [0; 800]);
    assert!(strength(&call.run(&settings, 25)[0], 1_000) > 1.0);
    let first_cycle = call.run(&settings, 250);
    assert!(strength(&first_cycle[0][..8_000], 425) > 1.0);
    assert_eq!(call.run(&settings, 250), first_cycle);
    assert_eq!(call.room.take_events(), [Event::Played { to: CALLER, playback: 3 }]);
}

#[test]
fn a_key_ends_only_a_prompt_that_allows_it() {
    for stops_at_key in [false, true] {
        let prompt = Some(Playback { id: 3, sounds: vec![Sound::Melody], stops_at_key });
        let settings = caller_alone(Listening { prompt, ..Listening::default() });
        let mut call = Call::new();
        call.run(&settings, 1);
        receive(&mut call.room, CALLER, &packet(KEYS, 1, 0, &[1, 0, 0, 0]));
        assert_eq!(call.run(&settings, 1)[0] == [0; 160], stops_at_key);
        assert_eq!(
            call.room.take_events().contains(&Event::Played { to: CALLER, playback: 3 }),
            stops_at_key
        );
    }
}
