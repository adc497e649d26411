//! The bytes on the wire.

use super::*;
use crate::{Key, g711};

#[test]
fn the_payload_is_found_behind_any_header() {
    let payload = |start: [u8; 2], rest: &[u8]| {
        Packet::parse(&[&start[..], &[0; 10], rest].concat()).map(|packet| packet.payload.to_vec())
    };
    assert_eq!(payload([0x80, 0], &[7]), Some(vec![7]));
    assert_eq!(payload([0x81, 0], &[1, 1, 1, 1, 7]), Some(vec![7]), "a contributor");
    assert_eq!(payload([0x90, 0], &[0xBE, 0xDE, 0, 1, 1, 1, 1, 1, 7]), Some(vec![7]), "an extension");
    assert_eq!(payload([0xA0, 0], &[7, 0, 2]), Some(vec![7]), "padding");
    assert_eq!(payload([0xA0, 0], &[7, 9]), None, "too much padding");
    assert_eq!(payload([0x90, 0], &[0, 0, 9, 9]), None, "too long an extension");
    assert_eq!(payload([0x80, 200], &[7]), None, "RTCP");
    assert_eq!(payload([0, 1], &[7]), None, "STUN");
}

#[test]
fn a_key_is_sent_as_one_event_whose_end_is_repeated() {
    let mut room = echo_room(PCMU);
    room.tick(|_, _| {});
    room.send_keys(CALLER, &[Key::from_char('#').unwrap()]);
    let mut datagrams = vec![Vec::new(); 9];
    for datagram in &mut datagrams {
        room.tick(|_, sent| sent.write(datagram));
    }
    assert_eq!(datagrams[0], [0x80, 0x80 | KEYS, 0, 1, 0, 0, 0, 160, 0, 0, 0, 0, 11, 10, 0, 160]);
    for (datagram, sequence) in datagrams[5..8].iter().zip(6..) {
        assert_eq!(*datagram, [0x80, KEYS, 0, sequence, 0, 0, 0, 160, 0, 0, 0, 0, 11, 0x8A, 3, 192]);
    }
    assert_eq!(datagrams[8][..8], [0x80, 0, 0, 9, 0, 0, 5, 160]);
}

#[test]
fn a_peer_without_events_gets_a_keys_tones() {
    let mut room = echo_room(Format { key_payload_type: None, ..PCMU });
    room.send_keys(CALLER, &[Key::from_char('6').unwrap()]);
    let mut heard = Vec::new();
    for _ in 0..6 {
        room.tick(|_, sent| heard.extend(g711::decode(sent.payload)));
    }
    let mut pitches = vec![697, 770, 852, 941, 1_209, 1_336, 1_477, 1_633];
    pitches.retain(|hertz| strength(&heard, *hertz) > 1.0);
    assert_eq!(pitches, [770, 1_477]);
}
