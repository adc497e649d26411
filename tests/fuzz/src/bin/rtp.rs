//! What a phone sends to a media port. Each datagram follows two bytes: the ticks before it, and its length.

#![no_main]

use audio::room::{Listening, ParticipantId, Room, Settings};
use audio::rtp::Packet;
use audio::{Codec, FRAME_SAMPLES, Format};

const PHONE: ParticipantId = ParticipantId(1);
const LISTENER: ParticipantId = ParticipantId(2);

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let listening = Listening { hears: [PHONE].into(), ..Listening::default() };
    let participants = [(PHONE, Listening::default()), (LISTENER, listening)].into();
    let plain = Format { codec: Codec::Pcmu, payload_type: 0, key_payload_type: Some(101) };
    let opus = Format { codec: Codec::Opus, payload_type: 111, ..plain };
    let mut room = Room::default();
    room.apply(Settings { participants, recording: None });
    room.connect(LISTENER, plain, 0);
    room.connect(PHONE, plain, 0);

    let mut rest = bytes;
    while let Some((&[ticks, length], body)) = rest.split_first_chunk() {
        for _ in 0..ticks % 4 {
            let mut sent = 0;
            room.tick(|_, packet| sent += packet.payload.len());
            assert_eq!(sent, 2 * FRAME_SAMPLES);
        }
        let datagram;
        (datagram, rest) = body.split_at(body.len().min(length.into()));
        let Some(packet) = Packet::parse(datagram) else { continue };
        let mut written = Vec::new();
        packet.write(&mut written);
        assert!(Packet::parse(&written) == Some(packet));
        // The phone is never sent Opus, whose encoder would take most of the time.
        room.connect(PHONE, if packet.payload_type == opus.payload_type { opus } else { plain }, 0);
        room.receive(PHONE, &packet);
        room.connect(PHONE, plain, 0);
    }
});
