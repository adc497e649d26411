//! Our server in a process of its own, and its controller.

use crate::Result;
use crate::phones::{self, Measurement, Phone};
use crate::process::Process;
use access::tls::Acceptor;
use audio::room::{Listening, ParticipantId, Recording};
use audio::{FRAME_SAMPLES, RemoteEndpoint, SAMPLE_RATE};
use media::{
    Connection, Deployment, RemoteServers, Room, RoomEvent, RoomState, Server, ServerSettings, Servers,
};
use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::path::Path;
use std::process::Command;
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

const CONTROL: &str = "127.0.0.1:7490";
/// As often as a web instance stores a recording.
const ACKNOWLEDGE_EVERY_SAMPLES: u64 = 30 * SAMPLE_RATE as u64;

pub async fn serve() -> Result {
    let settings = ServerSettings {
        address: Ipv4Addr::LOCALHOST.into(),
        rooms_max: 10_000,
        ..ServerSettings::default()
    };
    let _server = Server::start(settings, TcpListener::bind(CONTROL).await?, Acceptor::default(), None)?;
    std::future::pending().await
}

pub struct Recorded {
    /// The number of different frames in the recordings.
    pub numbered_frames: usize,
    /// Its two channels alternate sample by sample.
    pub first_call: Vec<u8>,
}

/// `program` is this one, or its build by an earlier release.
pub async fn measure(
    program: &Path,
    calls: Vec<[Phone; 2]>,
    seconds: u32,
    is_recorded: bool,
) -> Result<(Measurement, Recorded)> {
    let server = Process::start(Command::new(program).arg("serve"))?;
    let servers = Servers::start(Deployment::Remote(RemoteServers {
        names: vec![CONTROL.into()],
        ..RemoteServers::default()
    }));
    let end = CancellationToken::new();
    let mut controllers = JoinSet::new();
    for (index, phones) in calls.iter().enumerate() {
        let mut room = servers.create("benchmark").await?;
        let endpoints = room.apply(&state(phones, is_recorded)?, &[]).await?;
        for (phone, endpoint) in phones.iter().zip(endpoints.rtp.values()) {
            phone.socket.connect(endpoint.address)?;
        }
        controllers.spawn(read_recording(room, index == 0, end.clone()));
    }
    let (measurement, _server) =
        tokio::task::spawn_blocking(move || (phones::talk(calls, seconds, &server), server)).await?;
    end.cancel();
    let (counts, audio): (Vec<_>, Vec<_>) = controllers.join_all().await.into_iter().unzip();
    Ok((measurement?, Recorded { numbered_frames: counts.iter().sum(), first_call: audio.concat() }))
}

fn state(phones: &[Phone; 2], is_recorded: bool) -> Result<RoomState> {
    let mut state = RoomState::default();
    for (id, phone) in (0..).zip(phones) {
        let (format, key) = (phone.format(), phone.speech.as_ref().and_then(|speech| speech.key));
        let remote =
            Some(RemoteEndpoint { address: phone.socket.local_addr()?, format, key, receives: true });
        let listening = Listening { hears: [ParticipantId(1 - id)].into(), ..Listening::default() };
        state.connections.insert(ParticipantId(id), Connection::Rtp { remote });
        state.settings.participants.insert(ParticipantId(id), listening);
    }
    state.settings.recording = is_recorded.then_some(Recording {
        id: 1,
        participant: ParticipantId(0),
        is_paused: false,
        skips_hold: true,
    });
    Ok(state)
}

/// Returns the number of different frames, and the audio if it is to be kept.
async fn read_recording(mut room: Room, keeps_audio: bool, end: CancellationToken) -> (usize, Vec<u8>) {
    let mut kept = Vec::new();
    let acknowledger = room.acknowledger();
    let mut channels = [BTreeSet::new(), BTreeSet::new()];
    let mut note = |event| {
        let RoomEvent::Recorded(chunk) = event else { return };
        for (numbers, audio) in channels.iter_mut().zip([&chunk.said, &chunk.heard]) {
            numbers.extend(audio.chunks(FRAME_SAMPLES).filter_map(phones::number_of));
        }
        if keeps_audio {
            kept.extend(chunk.said.iter().zip(&chunk.heard).flat_map(|(said, heard)| [*said, *heard]));
        }
        if chunk.offset.is_multiple_of(ACKNOWLEDGE_EVERY_SAMPLES) {
            acknowledger.acknowledge(chunk.recording, chunk.offset);
        }
    };
    while let Some(event) = end.run_until_cancelled(room.next_event()).await {
        note(event);
    }
    room.close().await.into_iter().for_each(note);
    (channels.iter().map(BTreeSet::len).sum(), kept)
}
