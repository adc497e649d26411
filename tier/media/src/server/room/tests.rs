//! The rules that take minutes, with ticks by hand.

use super::*;
use crate::protocol::{ControllerId, ToClient};
use crate::server::ServerSettings;
use crate::server::metrics::Counts;
use crate::server::outbox::Outbox;
use crate::state::{Connection, Measurement, MissingAudio};
use audio::room::{Chunk, Listening, Playback, Sound};
use audio::rtp::Packet;
use audio::{Codec, Format, RemoteEndpoint, SrtpKey};
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::time::Instant;
use tokio::sync::mpsc::Receiver;

const CALLER: ParticipantId = ParticipantId(0);

struct Call {
    room: Room,
    phones: [UdpSocket; 2],
    messages: Receiver<ToClient>,
}

impl Call {
    /// The second phone has put us on hold.
    fn new() -> Self {
        Self::with_latch_networks(&[])
    }

    fn with_latch_networks(networks: &[&str]) -> Self {
        let resources = Arc::new(Resources::new(ServerSettings {
            address: Ipv4Addr::LOCALHOST.into(),
            latch_networks: networks.iter().map(|network| network.parse().unwrap()).collect(),
            ..ServerSettings::default()
        }));
        let mut room = Room::new(&resources, "acme").unwrap();
        let (outbox, messages) = Outbox::new(resources.stop.clone());
        room.attach(Controller { id: ControllerId(1), outbox });
        let phones = [(); 2].map(|()| UdpSocket::bind("127.0.0.1:0").unwrap());
        let format = Format { codec: Codec::Pcmu, payload_type: 0, key_payload_type: None };
        let mut state = RoomState::default();
        for (id, phone) in (0..).zip(&phones) {
            let remote = Some(RemoteEndpoint {
                address: phone.local_addr().unwrap(),
                format,
                key: None,
                receives: id == 0,
            });
            state.connections.insert(ParticipantId(id), Connection::Rtp { remote });
        }
        room.apply(state).unwrap();
        Self { room, phones, messages }
    }

    fn run(&mut self, seconds: u32, speakers: usize) -> Counts {
        let mut counts = Counts::default();
        for _ in 0..seconds {
            for (phone, port) in self.phones.iter().zip(self.room.endpoints.rtp.values()).take(speakers) {
                phone.send_to(&[0x80; 172], port.address).unwrap();
            }
            for _ in 0..TICKS_PER_SECOND {
                self.room.tick(&mut Tick::new(Instant::now(), false, false, &mut counts));
            }
        }
        counts
    }

    fn tick(&mut self, ticks: u32) -> Counts {
        let mut counts = Counts::default();
        for _ in 0..ticks {
            self.room.tick(&mut Tick::new(Instant::now(), false, false, &mut counts));
        }
        counts
    }

    fn change_caller(&mut self, change: impl FnOnce(&mut RemoteEndpoint)) {
        let mut state = self.room.state.clone();
        let Some(Connection::Rtp { remote: Some(remote) }) = state.connections.get_mut(&CALLER) else {
            panic!()
        };
        change(remote);
        self.room.apply(state).unwrap();
    }

    fn port(&self) -> SocketAddr {
        self.room.endpoints.rtp[&CALLER].address
    }

    fn send(&self, from: &UdpSocket, payload_type: u8, sequence: u16) {
        let timestamp = 160 * u32::from(sequence);
        let mut datagram = Vec::new();
        Packet { marker: false, payload_type, sequence, timestamp, ssrc: 7, payload: &[0xA5; 160] }
            .write(&mut datagram);
        from.send_to(&datagram, self.port()).unwrap();
    }

    /// The last that was said about the caller's audio.
    fn missing_audio(&mut self) -> Option<MissingAudio> {
        let of_caller = |event| match event {
            RoomEvent::AudioMissing { from: CALLER, cause } => Some(Some(cause)),
            RoomEvent::Connected(CALLER) => Some(None),
            _ => None,
        };
        self.events().into_iter().filter_map(of_caller).next_back().flatten()
    }

    fn events(&mut self) -> Vec<RoomEvent> {
        let mut events = Vec::new();
        while let Ok(ToClient::Event { event, .. }) = self.messages.try_recv() {
            events.push(event);
        }
        events
    }
}

#[tokio::test]
async fn missing_audio_has_a_cause_and_ends_no_call() {
    let stranger = UdpSocket::bind("127.0.0.1:0").unwrap();
    type Happening<'a> = &'a dyn Fn(&mut Call);
    let cases: [(MissingAudio, Happening<'_>); 5] = [
        (MissingAudio::NeverArrived, &|_| {}),
        (MissingAudio::Stopped, &|call| call.send(&call.phones[0], 0, 1)),
        (MissingAudio::Pause, &|call| call.send(&call.phones[0], 13, 1)),
        (MissingAudio::OtherAddress(stranger.local_addr().unwrap()), &|call| call.send(&stranger, 0, 1)),
        (MissingAudio::WrongKey, &|call| {
            call.change_caller(|remote| remote.key = Some(SrtpKey([7; 30])));
            call.send(&call.phones[0], 0, 1);
        }),
    ];
    for (cause, happen) in cases {
        let mut call = Call::new();
        happen(&mut call);
        call.tick(TICKS_PER_SECOND - 2);
        assert_eq!(call.missing_audio(), None, "{cause:?}");
        call.run(130, 0);
        assert_eq!(call.missing_audio(), Some(cause));
        assert!(!call.room.has_expired());
        call.change_caller(|remote| remote.key = None);
        call.send(&call.phones[0], 0, 2);
        call.tick(1);
        assert_eq!(call.events(), [RoomEvent::Connected(CALLER)], "{cause:?}");
    }
}

#[tokio::test]
async fn a_peer_without_a_usable_address_gets_nothing_before_its_first_packet() {
    let mut call = Call::with_latch_networks(&["127.0.0.1"]);
    call.change_caller(|remote| remote.address = "0.0.0.0:4000".parse().unwrap());
    assert_eq!(call.tick(10).sent, 0);
    call.send(&call.phones[0], 0, 1);
    assert_eq!(call.tick(10).sent, 10);
    call.phones[0].recv(&mut [0; 200]).unwrap();
}

#[tokio::test]
async fn a_greeting_waits_until_the_caller_can_hear_it() {
    // The ticks at which the caller opens the call and sends its first packet, and at which the greeting starts.
    for (opens_at, sends_at, starts_at) in
        [(0, 10, 10), (0, 999, 49), (75, 80, 80), (75, 999, 124), (999, 999, 250)]
    {
        let mut call = Call::new();
        call.change_caller(|remote| remote.receives = false);
        let prompt = Some(Playback { id: 1, sounds: vec![Sound::Silence(20)], stops_at_key: false });
        let mut state = call.room.state.clone();
        state.settings.participants.insert(CALLER, Listening { prompt, ..Listening::default() });
        call.room.apply(state).unwrap();
        let has_played = |tick: &u32| {
            if *tick == opens_at {
                call.change_caller(|remote| remote.receives = true);
            }
            if *tick == sends_at {
                call.send(&call.phones[0], 0, 1);
            }
            call.tick(1);
            call.events().contains(&RoomEvent::Played { to: CALLER, playback: 1 })
        };
        assert_eq!((0..300).find(has_played), Some(starts_at));
    }
}

#[tokio::test]
async fn reports_tell_each_end_what_the_other_has_lost_and_how_long_the_way_takes() {
    let word = |report: &[u8], index: usize| u32::from_be_bytes(report[4 * index..][..4].try_into().unwrap());
    let mut call = Call::new();
    // Behind NAT, its port for reports is not the next one.
    let reports = UdpSocket::bind("127.0.0.1:0").unwrap();
    let our_port = SocketAddr::new(call.port().ip(), call.port().port() + 1);
    let sender_report = [0x80C8_0006_u32, 7, 0x1111_2222, 0x3333_4444, 0, 0, 0];
    reports.send_to(&sender_report.map(u32::to_be_bytes).concat(), our_port).unwrap();
    for sequence in 0..125 {
        if sequence % 5 != 2 {
            call.send(&call.phones[0], 0, sequence);
        }
        call.tick(1);
    }

    // The words of a sender report with one block, and of the name after it, are in RFC 3550, section 6.4.1.
    let mut report = [0; 200];
    reports.set_nonblocking(true).unwrap();
    reports.recv(&mut report).unwrap();
    let words = [0, 5, 6, 7, 8, 9, 11].map(|index| word(&report, index));
    assert_eq!(words, [0x81C8_000C, 125, 125 * 160, 7, (51 << 24) + 25, 124, 0x2222_3333]);
    assert_eq!(word(&report, 13) >> 16, 0x81CA);

    // The reply pretends that our report has left a quarter of a second earlier.
    let sent_at = (word(&report, 2) << 16 | word(&report, 3) >> 16).wrapping_sub(1 << 14);
    let receiver_report = [0x81C9_0007, 7, word(&report, 1), 4, 0, 0, sent_at, 0];
    reports.send_to(&receiver_report.map(u32::to_be_bytes).concat(), our_port).unwrap();
    call.tick(25);
    call.room.close();
    let measured = call.events().into_iter().find_map(|event| match event {
        RoomEvent::Measured { of: CALLER, measurement } => Some(measurement),
        _ => None,
    });
    let Measurement { received, lost, sent, sent_lost, round_trip_ms, .. } = measured.unwrap();
    assert_eq!((received, lost, sent, sent_lost), (100, 25, 150, Some(4)));
    assert!(round_trip_ms >= Some(249), "{round_trip_ms:?}");
}

#[tokio::test]
async fn a_room_without_a_controller_lasts_while_people_talk_then_falls_silent_and_expires() {
    let mut call = Call::new();
    call.messages.close();
    assert!(call.run(130, 2).sent > 0);
    call.run(2, 0);
    assert_eq!(call.run(110, 0).sent, 0);
    assert!(!call.room.has_expired());
    call.run(10, 1);
    assert!(call.room.has_expired());
}

#[tokio::test]
async fn unacknowledged_audio_is_bounded_for_the_room_and_for_the_server() {
    let Room { mut journal, resources, .. } = Call::new().room;
    let record = |journal: &mut Journal| {
        for offset in 0..1_000 {
            journal.push(RoomEvent::Recorded(Chunk { offset, ..Chunk::default() }), &resources);
        }
        journal.chunks()
    };
    let spare = resources.spare_chunks.available_permits();
    assert_eq!(record(&mut journal), 360);
    journal.acknowledge_recording(0, 990);
    assert_eq!((journal.chunks(), resources.spare_chunks.available_permits()), (10, spare));
    resources.spare_chunks.forget_permits(spare);
    assert_eq!(record(&mut journal), 60);
}
