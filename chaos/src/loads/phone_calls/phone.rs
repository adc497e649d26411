//! The audio of one phone. It sends a constant sample, and notes when it hears that of the other side.

use crate::checks::phone_calls::{FRAME, Hearing};
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use tokio::net::UdpSocket;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{Instant, interval};

const FRAME_SAMPLES: usize = 160;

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

    fn frame(self) -> [u8; FRAME_SAMPLES] {
        [self as u8; FRAME_SAMPLES]
    }
}

pub struct Phone {
    pub address: SocketAddr,
    pub server: watch::Sender<Option<SocketAddr>>,
    pub hearing: watch::Receiver<Hearing>,
    _task: JoinSet<()>,
}

impl Phone {
    pub fn open(voice: Voice) -> io::Result<Self> {
        let socket = std::net::UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
        socket.set_nonblocking(true)?;
        let address = socket.local_addr()?;
        let server = watch::Sender::new(None);
        let (heard, hearing) = watch::channel(Hearing::default());
        let mut task = JoinSet::new();
        task.spawn(talk(UdpSocket::from_std(socket)?, voice, server.subscribe(), heard));
        Ok(Self { address, server, hearing, _task: task })
    }
}

async fn talk(
    socket: UdpSocket,
    voice: Voice,
    server: watch::Receiver<Option<SocketAddr>>,
    heard: watch::Sender<Hearing>,
) {
    let mut ticks = interval(FRAME);
    let mut sent = 0;
    let mut received = [0; 1_500];
    loop {
        tokio::select! {
            _ = ticks.tick() => {
                let Some(server) = *server.borrow() else { continue };
                sent += 1;
                // The server may be down, which the other phone notices.
                let _ = socket.send_to(&packet(sent, voice), server).await;
            }
            Ok(length) = socket.recv(&mut received) => {
                if received[..length].ends_with(&voice.other().frame()) {
                    heard.send_modify(|hearing| hearing.note_frame(Instant::now()));
                }
            }
        }
    }
}

/// RTP (RFC 3550) with payload type 0.
fn packet(number: u32, voice: Voice) -> Vec<u8> {
    let sequence = (number as u16).to_be_bytes();
    let timestamp = number.wrapping_mul(FRAME_SAMPLES as u32).to_be_bytes();
    let source = (voice as u32).to_be_bytes();
    [&[0x80, 0][..], &sequence, &timestamp, &source, &voice.frame()].concat()
}
