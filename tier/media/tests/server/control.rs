//! Takeovers, drains, losses and limits.

use crate::fixture::*;
use access::tls::Acceptor;
use audio::room::{Chunk, Recording};
use futures::FutureExt;
use media::{Error, RoomEvent, RoomState, ServerSettings};
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};

const RECORDING: Recording = Recording { id: 7, participant: CUSTOMER, is_paused: false, skips_hold: false };

fn chunk(event: RoomEvent) -> Option<Chunk> {
    if let RoomEvent::Recorded(chunk) = event { Some(chunk) } else { None }
}

#[tokio::test]
async fn audio_goes_on_without_a_controller_and_a_successor_gets_what_was_missed() {
    let (_server, name) = server(Acceptor::default()).await;
    let first = client(remote(&[&name]));
    let mut room = create(&first).await;
    let [mut customer, agent] = std::array::from_fn(|_| Phone::new());
    let mut state = call(customer.connection(), agent.connection());
    let endpoints = room.apply(&state, &[]).await.unwrap();
    let port = endpoints.rtp[&CUSTOMER].address;
    customer.press(1, port);
    assert_eq!(next_key(&mut room).await, '1');
    state.settings.recording = Some(RECORDING);
    room.apply(&state, &[]).await.unwrap();
    next(&mut room, chunk).await;
    let unstored = next(&mut room, chunk).await;
    room.acknowledge(RECORDING.id, unstored.offset);
    // The reply shows that the acknowledgement has arrived too.
    state.settings.recording = None;
    room.apply(&state, &[]).await.unwrap();

    let stored_address = serde_json::to_string(room.address()).unwrap();
    drop(first);
    expect(&mut room, RoomEvent::Lost).await;
    customer.press(2, port);
    customer.speak_until_heard(port, &agent).await;

    let second = client(remote(&[&name]));
    let address = serde_json::from_str(&stored_address).unwrap();
    let mut room = second.attach(&address).await.unwrap();
    assert_eq!((room.state(), room.endpoints()), (&state, &endpoints));
    assert_eq!(eventually(room.next_event()).await, RoomEvent::Recorded(unstored));
    assert_eq!(next_key(&mut room).await, '2');
    expect(&mut room, RoomEvent::Connected(CUSTOMER)).await;
}

#[tokio::test]
async fn a_predecessor_can_neither_change_nor_close_the_room() {
    let (server, name) = server(Acceptor::default()).await;
    let [first, second] = std::array::from_fn(|_| client(remote(&[&name])));
    let mut old = create(&first).await;
    let address = old.address().clone();
    let new = second.attach(&address).await.unwrap();
    expect(&mut old, RoomEvent::TakenOver).await;
    let mut state = RoomState::default();
    state.settings.recording = Some(RECORDING);
    assert_eq!(old.apply(&state, &[]).await, Err(Error::TakenOver));
    old.close().await;
    assert_eq!(server.rooms(), 1);
    new.close().await;
    assert_eq!(second.attach(&address).await.err(), Some(Error::Lost));
}

#[tokio::test]
async fn closing_gives_the_end_of_the_recording() {
    let servers = embedded(settings());
    let mut room = create(&servers).await;
    let [mut customer, agent] = std::array::from_fn(|_| Phone::new());
    let mut state = call(customer.connection(), agent.connection());
    state.settings.recording = Some(RECORDING);
    let endpoints = room.apply(&state, &[]).await.unwrap();
    customer.speak_until_heard(endpoints.rtp[&CUSTOMER].address, &agent).await;
    assert!(room.close().await.into_iter().filter_map(chunk).any(|chunk| chunk.said.contains(&VOICE)));
}

#[tokio::test]
async fn rooms_go_to_the_least_loaded_server_that_is_not_draining() {
    let (old, old_name) = server(Acceptor::default()).await;
    let (new, new_name) = server(Acceptor::default()).await;
    let servers = client(remote(&[&old_name, &new_name]));
    let mut rooms = Vec::new();
    while old.rooms() < 3 || old.rooms() != new.rooms() {
        rooms.push(create(&servers).await);
        assert!(rooms.len() < 200, "the rooms are not spread");
    }
    for room in rooms {
        room.close().await;
    }

    let only_old = client(remote(&[&old_name]));
    let mut room = create(&only_old).await;
    let mut drained = Box::pin(old.drain());
    assert!((&mut drained).now_or_never().is_none());
    expect(&mut room, RoomEvent::Draining).await;
    assert_eq!(only_old.create("acme").await.err(), Some(Error::Draining));
    for _ in 0..3 {
        create(&servers).await;
    }
    assert_eq!((old.rooms(), new.rooms()), (1, 3));
    assert!((&mut drained).now_or_never().is_none());
    room.close().await;
    eventually(drained).await;
}

#[tokio::test]
async fn an_account_cannot_fill_a_server() {
    let servers = embedded(ServerSettings { rooms_max: 3, account_percent: 60, ..settings() });
    let first = servers.create("acme").await.unwrap();
    for (account, refusal) in
        [("acme", None), ("acme", Some(Error::ShareUsed)), ("other", None), ("other", Some(Error::Full))]
    {
        assert_eq!(servers.create(account).await.err(), refusal);
    }
    first.close().await;
    assert!(servers.create("acme").await.is_ok());
}

#[tokio::test]
async fn a_silent_server_is_lost_but_a_stall_of_the_client_is_harmless() {
    let (_server, name) = server(Acceptor::default()).await;
    let proxy = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let servers = client(remote(&[&proxy.local_addr().unwrap().to_string()]));
    let (mut near, _) = proxy.accept().await.unwrap();
    let mut far = TcpStream::connect(name).await.unwrap();
    let before_the_freeze = async {
        let mut room = create(&servers).await;
        std::thread::sleep(Duration::from_secs(3));
        let mut state = RoomState::default();
        state.settings.recording = Some(RECORDING);
        room.apply(&state, &[]).await.unwrap();
        next(&mut room, chunk).await;
        room
    };
    let mut room = tokio::select! {
        room = before_the_freeze => room,
        _ = tokio::io::copy_bidirectional(&mut near, &mut far) => panic!("the connection has ended"),
    };
    // The connection is still open, but nothing passes any more.
    expect(&mut room, RoomEvent::Lost).await;
    assert_eq!(room.apply(&RoomState::default(), &[]).await, Err(Error::Lost));
}
