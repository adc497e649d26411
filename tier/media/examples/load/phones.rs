//! The load. A mixer sends packets even when it has lost the audio, so each frame carries its number in its samples.

use crate::Result;
use crate::process::Process;
use crate::speech::{Speech, cipher};
use audio::rtp::Packet;
use audio::{Codec, FRAME_SAMPLES, FRAME_TIME, Format};
use rtc_srtp::context::Context;
use std::collections::BTreeSet;
use std::net::UdpSocket;
use std::time::{Duration, Instant};

const FRAMES_PER_SECOND: u32 = 50;
/// Phones do not send in step, so they are spread over this many moments of a frame's time.
const PHASES: u32 = 20;
/// A loud sample of µ-law, whose lower four bits are free for a digit.
const LOUD: u8 = 0x90;

pub struct Measurement {
    pub sent: usize,
    pub lost: usize,
    pub delay: Duration,
    pub cores_per_call: f64,
}

pub struct Phone {
    pub socket: UdpSocket,
    /// Without it the phone sends numbers, and only then are loss and delay measured.
    pub speech: Option<Speech>,
    cipher: Option<Context>,
    heard: BTreeSet<u32>,
}

impl Phone {
    pub fn pairs(calls: usize, speech: Option<&Speech>) -> Result<Vec<[Self; 2]>> {
        (0..calls).map(|_| Ok([Self::new(speech)?, Self::new(speech)?])).collect()
    }

    fn new(speech: Option<&Speech>) -> Result<Self> {
        let socket = UdpSocket::bind("127.0.0.1:0")?;
        socket.set_nonblocking(true)?;
        let cipher = speech.and_then(|speech| speech.key).map(cipher).transpose()?;
        Ok(Self { socket, speech: speech.cloned(), cipher, heard: BTreeSet::new() })
    }

    pub fn format(&self) -> Format {
        let for_numbers = Format { codec: Codec::Pcmu, payload_type: 0, key_payload_type: Some(101) };
        self.speech.as_ref().map_or(for_numbers, |speech| speech.format)
    }

    fn speak(&mut self, number: u32, ssrc: u32) -> Result {
        let (format, numbered) = (self.format(), frame(number));
        let packet = Packet {
            marker: number == 0,
            payload_type: format.payload_type,
            sequence: number as u16,
            timestamp: number * (format.codec.clock_rate() / FRAMES_PER_SECOND),
            ssrc,
            // Each phone starts at another place of the speech.
            payload: self.speech.as_ref().map_or(&numbered, |speech| speech.payload(number + 97 * ssrc)),
        };
        let mut datagram = Vec::new();
        packet.write(&mut datagram);
        match &mut self.cipher {
            Some(cipher) => self.socket.send(&cipher.encrypt_rtp(&datagram)?)?,
            None => self.socket.send(&datagram)?,
        };
        Ok(())
    }

    /// Calls `on_new` with the number of each frame that arrives unchanged for the first time.
    fn listen(&mut self, mut on_new: impl FnMut(u32)) {
        let mut buffer = [0; 256];
        while let Ok(length) = self.socket.recv(&mut buffer) {
            if let Some(number) =
                Packet::parse(&buffer[..length]).and_then(|packet| number_of(packet.payload))
                && self.heard.insert(number)
            {
                on_new(number);
            }
        }
    }
}

fn frame(number: u32) -> [u8; FRAME_SAMPLES] {
    let mut samples = [LOUD; FRAME_SAMPLES];
    for (place, sample) in samples[..8].iter_mut().enumerate() {
        *sample |= (number >> (4 * place)) as u8 & 0xF;
    }
    samples
}

pub fn number_of(samples: &[u8]) -> Option<u32> {
    let number =
        samples.iter().take(8).rev().fold(0, |number, sample| (number << 4) | u32::from(sample & 0xF));
    (samples == frame(number)).then_some(number)
}

/// All phones speak at once. Their sockets must be connected to the server.
pub fn talk(mut calls: Vec<[Phone; 2]>, seconds: u32, server: &Process) -> Result<Measurement> {
    let call_count = calls.len();
    let phones = calls.as_flattened_mut();
    let frames = seconds * FRAMES_PER_SECOND;
    let mut delays = Vec::new();
    let processor_time_before = server.processor_time()?;
    let start = Instant::now();
    let due = |number: u32, phase: u32| start + FRAME_TIME * number + FRAME_TIME * phase / PHASES;
    for number in 0..frames {
        for phase in 0..PHASES {
            std::thread::sleep(due(number, phase).saturating_duration_since(Instant::now()));
            for index in (phase as usize..phones.len()).step_by(PHASES as usize) {
                phones[index].speak(number, index as u32 + 1)?;
                if index != 1 {
                    phones[index].listen(|_| {});
                }
            }
            // The delay is measured at one phone, which is read at every phase.
            phones[1].listen(|heard| delays.push(due(heard, 0).elapsed()));
        }
    }
    let cores = (server.processor_time()? - processor_time_before).div_duration_f64(start.elapsed());
    std::thread::sleep(Duration::from_secs(1));
    phones.iter_mut().for_each(|phone| phone.listen(|_| {}));
    let sent = phones.len() * frames as usize;
    Ok(Measurement {
        sent,
        lost: sent - phones.iter().map(|phone| phone.heard.len()).sum::<usize>(),
        delay: delays.iter().sum::<Duration>() / delays.len().max(1) as u32,
        cores_per_call: cores / call_count as f64,
    })
}
