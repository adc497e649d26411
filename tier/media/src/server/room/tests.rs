//! The rules that take minutes, with ticks by hand.

use super::*;
use crate::protocol::{ControllerId, ToClient};
use crate::server::ServerSettings;
use crate::server::metrics::Counts;
use crate::server::outbox::Outbox;
use crate::state::Connection;
use audio::room::Chunk;
use audio::{Codec, Format, RemoteEndpoint};
use std::net::{Ipv4Addr, UdpSocket};
use std::time::Instant;
use tokio::sync::mpsc::Receiver;

struct Call {
    room: Room,
    phones: [UdpSocket; 2],
    messages: Receiver<ToClient>,
}

impl Call {
    /// The second phone has put us on hold.
    fn new() -> Self {
        let resources = Arc::new(Resources::new(ServerSettings {
            address: Ipv4Addr::LOCALHOST.into(),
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

    fn events(&mut self) -> Vec<RoomEvent> {
        let mut events = Vec::new();
        while let Ok(ToClient::Event { event, .. }) = self.messages.try_recv() {
            events.push(event);
        }
        events
    }
}

#[tokio::test]
async fn a_silent_peer_times_out_once_unless_it_holds_the_call() {
    let mut call = Call::new();
    call.run(59, 0);
    assert_eq!(call.events(), []);
    call.run(70, 0);
    assert_eq!(call.events(), [RoomEvent::TimedOut(ParticipantId(0))]);
    assert!(!call.room.has_expired());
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
