//! Servers, and phones that are a UDP socket each.

use access::tls::Acceptor;
use audio::room::{Listening, ParticipantId};
use audio::rtp::Packet;
use audio::{Codec, FRAME_SAMPLES, FRAME_TIME, Format, RemoteEndpoint};
use media::{
    Connection, Deployment, RemoteServers, Room, RoomEvent, RoomState, Server, ServerSettings, Servers,
};
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::time::Duration;
use tokio::net::TcpListener;

pub const CUSTOMER: ParticipantId = ParticipantId(1);
pub const AGENT: ParticipantId = ParticipantId(2);
pub const SECRET: &str = "the secret of the tests";
/// A sample in µ-law. A phone's voice is this one, repeated.
pub const VOICE: u8 = 0xA5;
pub const SILENCE: u8 = 0xFF;
const FORMAT: Format = Format { codec: Codec::Pcmu, payload_type: 0, key_payload_type: Some(101) };

pub fn settings() -> ServerSettings {
    ServerSettings {
        address: Ipv4Addr::LOCALHOST.into(),
        webrtc_port: Some(0),
        threads: Some(1),
        ..ServerSettings::default()
    }
}

pub fn embedded(settings: ServerSettings) -> Servers {
    Servers::start(Deployment::Embedded(settings))
}

pub async fn server(tls: Acceptor) -> (Server, String) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    (Server::start(settings(), listener, tls, SECRET.parse().ok()).unwrap(), address)
}

pub fn remote(names: &[&str]) -> RemoteServers {
    RemoteServers {
        names: names.iter().map(ToString::to_string).collect(),
        secret: SECRET.parse().ok(),
        authorities: None,
    }
}

pub fn client(remote: RemoteServers) -> Servers {
    Servers::start(Deployment::Remote(remote))
}

/// The limit only ends a test that would hang.
pub async fn eventually<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(Duration::from_secs(30), future).await.expect("it never happened")
}

/// Tries once for each frame of audio.
pub async fn until(mut condition: impl FnMut() -> bool) {
    eventually(async {
        while !condition() {
            tokio::time::sleep(FRAME_TIME).await;
        }
    })
    .await;
}

/// Creates a room as soon as the client has connected.
pub async fn create(servers: &Servers) -> Room {
    eventually(async {
        loop {
            match servers.create("acme").await {
                Err(media::Error::Unreachable) => {}
                outcome => return outcome.unwrap(),
            }
        }
    })
    .await
}

pub async fn next<T>(room: &mut Room, pick: impl Fn(RoomEvent) -> Option<T>) -> T {
    eventually(async {
        loop {
            if let Some(picked) = pick(room.next_event().await) {
                return picked;
            }
        }
    })
    .await
}

pub async fn expect(room: &mut Room, wanted: RoomEvent) {
    next(room, |event| (event == wanted).then_some(())).await;
}

pub async fn next_key(room: &mut Room) -> char {
    next(room, |event| if let RoomEvent::Key { key, .. } = event { Some(key.to_char()) } else { None }).await
}

/// The customer and the agent hear each other.
pub fn call(customer: Connection, agent: Connection) -> RoomState {
    let mut state =
        RoomState { connections: [(CUSTOMER, customer), (AGENT, agent)].into(), ..RoomState::default() };
    let hearing = |other| Listening { hears: [other].into(), ..Listening::default() };
    state.settings.participants = [(CUSTOMER, hearing(AGENT)), (AGENT, hearing(CUSTOMER))].into();
    state
}

pub struct Phone {
    pub socket: UdpSocket,
    sequence: u16,
}

impl Phone {
    pub fn new() -> Self {
        let socket = UdpSocket::bind("127.0.0.1:0").unwrap();
        socket.set_nonblocking(true).unwrap();
        Self { socket, sequence: 0 }
    }

    pub fn endpoint(&self) -> RemoteEndpoint {
        RemoteEndpoint {
            address: self.socket.local_addr().unwrap(),
            format: FORMAT,
            key: None,
            receives: true,
        }
    }

    pub fn connection(&self) -> Connection {
        Connection::Rtp { remote: Some(self.endpoint()) }
    }

    fn packet(&mut self, payload_type: u8, payload: &[u8]) -> Vec<u8> {
        self.sequence += 1;
        let ssrc = self.endpoint().address.port().into();
        let timestamp = u32::from(self.sequence) * 160;
        let mut datagram = Vec::new();
        Packet { marker: false, payload_type, sequence: self.sequence, timestamp, ssrc, payload }
            .write(&mut datagram);
        datagram
    }

    pub fn key_packet(&mut self, digit: u8) -> Vec<u8> {
        self.packet(101, &[digit, 0x8A, 0, 160])
    }

    pub fn press(&mut self, digit: u8, to: SocketAddr) {
        let packet = self.key_packet(digit);
        self.socket.send_to(&packet, to).unwrap();
    }

    pub fn speak(&mut self, to: SocketAddr) {
        let packet = self.packet(0, &[VOICE; FRAME_SAMPLES]);
        self.socket.send_to(&packet, to).unwrap();
    }

    pub fn received(&self) -> Vec<Vec<u8>> {
        let mut buffer = [0; 2_000];
        std::iter::from_fn(|| self.socket.recv(&mut buffer).ok().map(|length| buffer[..length].to_vec()))
            .collect()
    }

    pub fn hears(&self, sample: u8) -> bool {
        self.received().iter().any(|datagram| datagram.ends_with(&[sample; FRAME_SAMPLES]))
    }

    pub async fn speak_until_heard(&mut self, to: SocketAddr, listener: &Self) {
        listener.received();
        until(|| {
            self.speak(to);
            listener.hears(VOICE)
        })
        .await;
    }
}
