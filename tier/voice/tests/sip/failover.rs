//! A dialer with two trunks.

use std::sync::Arc;

use tokio::net::UdpSocket;
use voice::sip::{self, Account};
use voice::{End, Event, Fault, Reason, Trunk};

use crate::message::{Phone, sound};
use crate::pbx::{LOOPBACK, Pbx, account, number, ring, skip};

/// The second trunk answers its first OPTIONS with this status.
async fn trunks(status: u16) -> (Pbx, Pbx) {
    let socket = UdpSocket::bind(LOOPBACK).await.unwrap();
    let second = Account {
        domain: "other".to_owned(),
        user: number("spare"),
        ..account(socket.local_addr().unwrap())
    };
    let first = Pbx::with(|account| account.second = Some(Box::new(second))).await;
    let mut second = first.beside(socket).await;
    second.answer("OPTIONS", status, "").await;
    (first, second)
}

#[tokio::test]
async fn a_failed_call_is_made_again_with_the_second_account() {
    let (mut first, mut second) = trunks(200).await;
    for status in [503, 500, 408] {
        first.dialer.ring(ring("201")).await.unwrap();
        first.answer("INVITE sip:201@pbx", status, "").await;
        let invite = second.expect("INVITE sip:201@other").await;
        second.send(&invite.reply(401, "").with("WWW-Authenticate: Digest realm=\"s\", nonce=\"1\"")).await;
        second.answer("INVITE", 180, "").await.has(&["username=\"spare\""]);
    }
    assert_eq!(first.line_event().await, Event::TrunkDown(Trunk::First, Fault::Refused(408)));
    first.dialer.ring(ring("201")).await.unwrap();
    first.answer("INVITE", 180, "").await;
    assert_eq!(first.line_event().await, Event::Registered);
}

#[tokio::test]
async fn a_late_answer_of_the_first_trunk_is_hung_up() {
    let (mut first, mut second) = trunks(200).await;
    let party = first.dialer.ring(ring("201")).await.unwrap();
    let late = first.expect("INVITE").await;
    skip(5).await;
    let invite = second.expect("INVITE").await;
    first.send(&late.reply(200, &sound(4000, "sendrecv"))).await;
    first.expect("BYE").await;
    second.send(&invite.reply(200, &sound(4000, "sendrecv"))).await;
    assert_eq!(first.event().await, Event::Answered(party));
    first.dialer.hang_up(party, Reason::Busy).await;
    second.expect("BYE").await;
}

#[tokio::test]
async fn a_phone_that_is_busy_or_has_rung_is_not_called_again() {
    let (mut first, _second) = trunks(200).await;
    let party = first.dialer.ring(ring("201")).await.unwrap();
    first.answer("INVITE", 486, "").await;
    first.ends(party, End::Busy).await;
    let party = first.dialer.ring(ring("201")).await.unwrap();
    let invite = first.answer("INVITE", 180, "").await;
    first.send(&invite.reply(500, "")).await;
    assert_eq!(first.event().await, Event::Ringing(party));
    first.ends(party, End::Failed(500)).await;
}

#[tokio::test]
async fn a_trunk_that_is_down_is_named_and_skipped() {
    let (mut first, mut second) = trunks(502).await;
    assert_eq!(first.line_event().await, Event::TrunkDown(Trunk::Second, Fault::Refused(502)));
    skip(15).await;
    first.answer("OPTIONS", 503, "").await;
    assert_eq!(first.line_event().await, Event::Unreachable(Fault::Refused(503)));
    second.answer("OPTIONS", 200, "").await;
    assert_eq!(first.line_event().await, Event::TrunkDown(Trunk::First, Fault::Refused(503)));

    first.dialer.ring(ring("201")).await.unwrap();
    second.expect("INVITE").await;
    second.ask(&Phone::new().request("INVITE", ""), 180).await.has(&["Contact: <sip:spare@"]);
    first.ask(&Phone::new().request("INVITE", ""), 180).await.has(&["Contact: <sip:centre@"]);
    assert!(!first.unread.iter().any(|message| message.0.starts_with("INVITE")));
}

#[tokio::test]
async fn a_trunk_without_an_address_is_looked_up_again() {
    let socket = UdpSocket::bind(LOOPBACK).await.unwrap();
    let server = socket.local_addr().unwrap();
    let lookup: sip::Lookup = Arc::new(move || Box::pin(async move { vec![server] }));
    let second = Account { servers: Vec::new(), lookup: Some(lookup), ..account(server) };
    let mut first = Pbx::with(|account| {
        account.registers = true;
        account.second = Some(Box::new(second));
    })
    .await;
    first.answer("REGISTER", 200, "").await;
    assert_eq!(first.line_event().await, Event::TrunkDown(Trunk::Second, Fault::NoAnswer));
    skip(31).await;
    first.beside(socket).await.answer("OPTIONS", 200, "").await;
    assert_eq!(first.line_event().await, Event::Registered);
}

#[tokio::test]
async fn trunks_that_ignore_options_are_tried_until_a_call_fails() {
    let socket = UdpSocket::bind(LOOPBACK).await.unwrap();
    let second = account(socket.local_addr().unwrap());
    let mut first = Pbx::silent(|account| account.second = Some(Box::new(second))).await;
    let mut second = first.beside(socket).await;
    skip(9).await;
    assert_eq!(first.line_event().await, Event::Unreachable(Fault::NoAnswer));

    first.dialer.ring(ring("201")).await.unwrap();
    first.expect("INVITE sip:201@").await;
    skip(5).await;
    second.answer("INVITE sip:201@", 486, "").await;
    second.settle().await;
    first.dialer.ring(ring("202")).await.unwrap();
    second.answer("INVITE sip:202@", 486, "").await;
    first.settle().await;
    assert!(!first.has_unread("INVITE sip:202@"));

    skip(61).await;
    first.dialer.ring(ring("203")).await.unwrap();
    first.expect("INVITE sip:203@").await;
}
