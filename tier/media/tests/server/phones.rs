//! The RTP ports.

use crate::fixture::*;
use audio::room::{Playback, Sound};
use audio::{Clip, ClipId, RemoteEndpoint, SrtpKey};
use media::{Connection, Error, RoomEvent, ServerSettings};
use rtc_srtp::context::Context;
use rtc_srtp::protection_profile::ProtectionProfile;

#[tokio::test]
async fn only_the_negotiated_peer_is_heard_and_answered() {
    let servers = embedded(settings());
    let mut room = create(&servers).await;
    let [mut customer, mut agent, mut stranger] = std::array::from_fn(|_| Phone::new());
    let ports = room.apply(&call(customer.connection(), agent.connection()), &[]).await.unwrap().rtp;

    stranger.press(9, ports[&CUSTOMER].address);
    customer.press(1, ports[&CUSTOMER].address);
    assert_eq!(next_key(&mut room).await, '1');
    customer.speak_until_heard(ports[&CUSTOMER].address, &agent).await;
    agent.speak_until_heard(ports[&AGENT].address, &customer).await;
    assert!(stranger.received().is_empty());

    // After a re-INVITE, the port stays the same, and the old address is the stranger.
    let moved = room.apply(&call(stranger.connection(), agent.connection()), &[]).await.unwrap();
    assert_eq!(moved.rtp, ports);
    customer.press(2, ports[&CUSTOMER].address);
    stranger.press(3, ports[&CUSTOMER].address);
    assert_eq!(next_key(&mut room).await, '3');
}

#[tokio::test]
async fn a_phone_behind_nat_is_latched_once() {
    let servers =
        embedded(ServerSettings { latch_networks: vec!["127.0.0.1".parse().unwrap()], ..settings() });
    let mut room = create(&servers).await;
    let [in_sdp, agent, mut translated, mut stranger] = std::array::from_fn(|_| Phone::new());
    let endpoints = room.apply(&call(in_sdp.connection(), agent.connection()), &[]).await.unwrap();
    let port = endpoints.rtp[&CUSTOMER].address;

    stranger.socket.send_to(b"not RTP", port).unwrap();
    translated.speak(port);
    stranger.press(9, port);
    translated.press(1, port);
    assert_eq!(next_key(&mut room).await, '1');
    until(|| translated.hears(SILENCE)).await;
    assert!(stranger.received().is_empty());
}

fn cipher(SrtpKey(key): SrtpKey) -> Context {
    let provider = rtc_srtp::crypto::default_provider().unwrap();
    Context::new(
        &key[..16],
        &key[16..],
        ProtectionProfile::Aes128CmHmacSha1_80,
        None,
        None,
        provider.crypto(),
    )
    .unwrap()
}

#[tokio::test]
async fn srtp_is_required_and_sent_once_the_peer_has_a_key() {
    let servers = embedded(settings());
    let mut room = create(&servers).await;
    let [mut customer, mut agent] = std::array::from_fn(|_| Phone::new());
    let key = SrtpKey([7; 30]);
    let remote = Some(RemoteEndpoint { key: Some(key), ..customer.endpoint() });
    let ports = room.apply(&call(Connection::Rtp { remote }, agent.connection()), &[]).await.unwrap().rtp;

    customer.press(8, ports[&CUSTOMER].address);
    for (digit, key) in [(9, SrtpKey([8; 30])), (1, key)] {
        let packet = cipher(key).encrypt_rtp(&customer.key_packet(digit)).unwrap();
        customer.socket.send_to(&packet, ports[&CUSTOMER].address).unwrap();
    }
    assert_eq!(next_key(&mut room).await, '1');

    let mut decryption = cipher(ports[&CUSTOMER].key);
    until(|| {
        agent.speak(ports[&AGENT].address);
        customer
            .received()
            .iter()
            .any(|packet| decryption.decrypt_rtp(packet).unwrap().ends_with(&[VOICE; 160]))
    })
    .await;
}

#[tokio::test]
async fn a_connection_without_a_free_port_fails_alone() {
    let taken = std::iter::repeat_with(Phone::new)
        .find(|phone| phone.endpoint().address.port().is_multiple_of(2))
        .unwrap();
    let port = taken.endpoint().address.port();
    let servers =
        embedded(ServerSettings { rtp_ports: format!("{port}-{}", port + 1).parse().unwrap(), ..settings() });
    let mut room = create(&servers).await;
    drop(taken);
    let unanswered = Connection::Rtp { remote: None };
    let endpoints = room.apply(&call(unanswered.clone(), unanswered), &[]).await.unwrap();
    assert_eq!(endpoints.rtp[&CUSTOMER].address.port(), port);
    assert_eq!(endpoints.failed[&AGENT], Error::NoPort);
}

#[tokio::test]
async fn a_clip_is_uploaded_once_for_each_account() {
    let servers = embedded(settings());
    let id = ClipId("greeting".into());
    for (account, given, heard) in [("acme", 0x91, 0x91), ("acme", 0x92, 0x91), ("other", 0x93, 0x93)] {
        let mut room = servers.create(account).await.unwrap();
        let mut customer = Phone::new();
        let mut state = call(customer.connection(), Connection::Rtp { remote: None });
        let prompt = Playback { id: 5, sounds: vec![Sound::Clip(id.clone())], stops_at_key: true };
        state.settings.participants.get_mut(&CUSTOMER).unwrap().prompt = Some(prompt);
        // It is longer than a frame of the protocol, and only its first part has the sound.
        let audio = [vec![given; 8_000], vec![SILENCE; 1 << 20]].concat();
        let endpoints = room.apply(&state, &[Clip::new(id.clone(), audio)]).await.unwrap();
        until(|| customer.hears(heard)).await;
        customer.press(1, endpoints.rtp[&CUSTOMER].address);
        expect(&mut room, RoomEvent::Played { to: CUSTOMER, playback: 5 }).await;
        room.close().await;
    }
}
