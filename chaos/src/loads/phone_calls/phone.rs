//! The audio of one phone. It sends numbered frames of a constant sample, and notes those of the other side.

use crate::checks::phone_calls::{FRAME_NUMBERS, Hearing};
use audio::FRAME_SAMPLES;
use audio::rtp::Packet;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use tokio::time::Instant;

/// A frame's last two samples are the digits of its number. µ-law samples below this base pass a mixer unchanged.
const BASE: u32 = FRAME_NUMBERS.isqrt();

/// The values are samples in µ-law.
#[derive(Clone, Copy)]
pub enum Voice {
    Caller = 0xa0,
    Agent = 0x30,
}

impl Voice {
    fn other(self) -> Self {
        match self {
            Self::Caller => Self::Agent,
            Self::Agent => Self::Caller,
        }
    }

    fn frame(self, number: u32) -> [u8; FRAME_SAMPLES] {
        let mut frame = [self as u8; FRAME_SAMPLES];
        frame[FRAME_SAMPLES - 2] = (number / BASE % BASE) as u8;
        frame[FRAME_SAMPLES - 1] = (number % BASE) as u8;
        frame
    }

    /// `None` unless the audio is an unchanged frame of this voice.
    fn number_of(self, audio: &[u8]) -> Option<u32> {
        let [.., high, low] = *audio else { return None };
        let number = u32::from(high) * BASE + u32::from(low);
        (audio == self.frame(number)).then_some(number)
    }
}

pub struct Phone {
    pub address: SocketAddr,
    pub server: Option<SocketAddr>,
    pub hearing: Hearing,
    socket: UdpSocket,
    voice: Voice,
    sent: u32,
}

impl Phone {
    pub fn open(voice: Voice) -> io::Result<Self> {
        let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_nonblocking(true)?;
        Ok(Self {
            address: socket.local_addr()?,
            server: None,
            hearing: Hearing::default(),
            socket,
            voice,
            sent: 0,
        })
    }

    pub fn send_frame(&mut self) {
        let Some(server) = self.server else { return };
        self.sent += 1;
        let packet = Packet {
            marker: false,
            payload_type: 0,
            sequence: self.sent as u16,
            timestamp: self.sent.wrapping_mul(FRAME_SAMPLES as u32),
            ssrc: self.voice as u32,
            payload: &self.voice.frame(self.sent),
        };
        let mut datagram = Vec::with_capacity(2 * FRAME_SAMPLES);
        packet.write(&mut datagram);
        // The server may be down, which the other phone notices.
        let _ = self.socket.send_to(&datagram, server);
    }

    pub fn receive_frames(&mut self, now: Instant) {
        let mut datagram = [0; 2 * FRAME_SAMPLES];
        while let Ok(length) = self.socket.recv(&mut datagram) {
            if let Some(packet) = Packet::parse(&datagram[..length])
                && let Some(number) = self.voice.other().number_of(packet.payload)
            {
                self.hearing.note_frame(number, now);
            }
        }
    }
}
