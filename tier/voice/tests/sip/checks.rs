//! The checks of a trunk without registration, and the lookups of a carrier's name.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use tokio::io::AsyncWriteExt;
use tokio::net::{TcpListener, TcpSocket, UdpSocket};
use voice::sip::{self, Account, Lookup, Transport};
use voice::{End, Event, Fault};

use crate::message::{Phone, sound};
use crate::pbx::{LOOPBACK, Pbx, account, ring, skip, soon};
use crate::registration::read;

#[tokio::test]
async fn any_response_below_500_shows_a_live_trunk() {
    for status in [200, 302, 400, 401, 403, 407, 408, 415, 483, 486, 489, 501, 500, 503] {
        let mut pbx = Pbx::silent(|_| {}).await;
        pbx.answer("OPTIONS", status, "").await;
        let is_live = !matches!(status, 500 | 503);
        let expected = if is_live { Event::Registered } else { Event::Unreachable(Fault::Refused(status)) };
        assert_eq!(pbx.line_event().await, expected, "{status}");
    }
}

#[tokio::test]
async fn a_trunk_that_ignores_options_is_judged_by_its_calls() {
    let mut pbx = Pbx::silent(|_| {}).await;
    skip(9).await;
    assert_eq!(pbx.line_event().await, Event::Unreachable(Fault::NoAnswer));
    pbx.dialer.ring(ring("201")).await.unwrap();
    pbx.answer("INVITE", 486, "").await;
    assert_eq!(pbx.line_event().await, Event::Registered);

    pbx.dialer.ring(ring("202")).await.unwrap();
    skip(11).await;
    assert_eq!(pbx.line_event().await, Event::Unreachable(Fault::NoAnswer));
    pbx.ask(&Phone::new().request("INVITE", ""), 180).await;
    assert_eq!(pbx.line_event().await, Event::Registered);
}

#[tokio::test]
async fn ignored_options_do_not_close_the_connection_of_a_ringing_call() {
    let listener = TcpListener::bind(LOOPBACK).await.unwrap();
    let account = Account { transport: Transport::Tcp, ..account(listener.local_addr().unwrap()) };
    let (dialer, mut events) = sip::open(account).await.unwrap();
    let mut stream = soon("connection", listener.accept()).await.unwrap().0;
    read(&mut stream).await.has(&["OPTIONS sip:pbx "]);
    let party = dialer.ring(ring("201")).await.unwrap();
    let invite = read(&mut stream).await;
    stream.write_all(invite.reply(180, "").0.as_bytes()).await.unwrap();
    while soon("ringing", events.recv()).await != Some(Event::Ringing(party)) {}
    skip(9).await;
    read(&mut stream).await.has(&["OPTIONS sip:pbx "]);
    stream.write_all(invite.reply(486, "").0.as_bytes()).await.unwrap();
    while soon("end", events.recv()).await != Some(Event::Ended { party, end: End::Busy }) {}
}

/// A name that has only this address by now, and the number of its lookups.
fn moved_to(address: SocketAddr) -> (Option<Lookup>, Arc<AtomicUsize>) {
    let count = Arc::new(AtomicUsize::new(0));
    let counted = count.clone();
    let lookup: Lookup = Arc::new(move || {
        counted.fetch_add(1, Ordering::Relaxed);
        Box::pin(async move { vec![address] })
    });
    (Some(lookup), count)
}

#[tokio::test]
async fn a_call_from_a_new_address_of_the_name_is_taken_and_the_old_one_stays() {
    let socket = UdpSocket::bind("127.0.0.2:0").await.unwrap();
    let (lookup, lookups) = moved_to(socket.local_addr().unwrap());
    let mut pbx = Pbx::with(|account| account.lookup = lookup).await;
    let invite = Phone::new().request("INVITE", &sound(4000, "sendrecv"));
    socket.send_to(invite.0.as_bytes(), pbx.address).await.unwrap();
    pbx.settle().await;
    socket.send_to(invite.0.as_bytes(), pbx.address).await.unwrap();
    assert!(matches!(soon("event", pbx.events.recv()).await, Some(Event::Arrived(_))));

    let stranger = UdpSocket::bind("127.0.0.3:0").await.unwrap();
    for _ in 0..20 {
        stranger.send_to(invite.0.as_bytes(), pbx.address).await.unwrap();
        pbx.settle().await;
    }
    skip(5).await;
    assert_eq!(pbx.line_event().await, Event::UnknownSender([127, 0, 0, 3].into()));
    assert!(lookups.load(Ordering::Relaxed) <= 3);
}

#[tokio::test]
async fn a_connection_from_a_new_address_of_the_name_waits_for_the_lookup() {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.2:0".parse().unwrap()).unwrap();
    let (lookup, _) = moved_to(socket.local_addr().unwrap());
    let listener = TcpListener::bind(LOOPBACK).await.unwrap();
    let account = Account { transport: Transport::Tcp, lookup, ..account(listener.local_addr().unwrap()) };
    let _open = sip::open(account).await.unwrap();
    let mut ours = soon("connection", listener.accept()).await.unwrap().0;
    let options = read(&mut ours).await;
    ours.write_all(options.reply(200, "").0.as_bytes()).await.unwrap();

    let port = options.header("Via").split([' ', ';']).nth(1).unwrap().parse().unwrap();
    let mut theirs = socket.connect(port).await.unwrap();
    theirs.write_all(Phone::new().request("INVITE", "").0.as_bytes()).await.unwrap();
    read(&mut theirs).await.has(&["SIP/2.0 180"]);
}
