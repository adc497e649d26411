//! Reliable provisional responses and session timers.

use voice::sip::Srtp;
use voice::{End, Event};

use crate::message::{Phone, sound};
use crate::pbx::{Pbx, ring, server, skip};

#[tokio::test]
async fn reliable_responses_are_confirmed_in_order_and_their_answer_counts() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let party = pbx.dialer.ring_with_media(ring("201"), server(6000)).await.unwrap();
    let invite = pbx.expect("INVITE").await;
    invite.has(&["Supported: 100rel"]);
    let reliable =
        |number, body: &str| invite.reply(183, body).with(&format!("Require: 100rel\r\nRSeq: {number}"));
    pbx.send(&reliable(7, &sound(4000, "sendrecv"))).await;
    pbx.answer("PRACK sip:phone@", 200, "").await.has(&["RAck: 7 1 INVITE", "tag=phone"]);
    for number in [9, 7, 8] {
        pbx.send(&reliable(number, "")).await;
    }
    pbx.answer("PRACK", 200, "").await.has(&["RAck: 8 1 INVITE", "CSeq: 3 "]);

    pbx.ask(&Phone::rung_by(&invite).request("UPDATE", &sound(4002, "sendrecv")), 200).await;
    pbx.send(&invite.reply(200, "")).await;
    assert_eq!(pbx.event().await, Event::Ringing(party));
    assert_eq!(pbx.media().await.address.port(), 4000);
    assert_eq!(pbx.media().await.address.port(), 4002);
    assert_eq!(pbx.event().await, Event::Answered(party));
}

#[tokio::test]
async fn a_caller_who_requires_prack_waits_only_after_sending_it() {
    let mut pbx = Pbx::new().await;
    let [mut confirming, mut silent] = [Phone::new(), Phone::new()];
    let invite =
        |phone: &mut Phone| phone.request("INVITE", &sound(4000, "sendrecv")).with("Require: 100rel");
    let ringing = pbx.ask(&invite(&mut confirming), 180).await;
    confirming.learn_tag(ringing.has(&["Require: 100rel"]));
    for (number, status) in [("0", 481), (ringing.header("RSeq"), 200)] {
        pbx.ask(&confirming.request("PRACK", "").with(&format!("RAck: {number} 1 INVITE")), status).await;
    }
    pbx.event().await;

    let unconfirmed = invite(&mut silent);
    pbx.ask(&unconfirmed, 180).await;
    let party = pbx.event().await.party().unwrap();
    for _ in 0..40 {
        skip(1).await;
        pbx.ask(&Phone::new().request("OPTIONS", ""), 200).await;
    }
    pbx.response(&unconfirmed, 500).await;
    pbx.ends(party, End::Unreachable).await;
    assert_eq!(pbx.dialer.parties(), 1);
}

#[tokio::test]
async fn a_callers_session_timer_is_accepted_and_refreshed() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let (_, mut phone, ..) = pbx.connected(&sound(4000, "sendrecv")).await;
    for (asked, status, granted) in [
        ("60", 422, "Min-SE: 90"),
        ("600\r\nSupported: timer", 200, "600;refresher=uac\r\nRequire: timer"),
        ("600", 200, "600;refresher=uas"),
        ("90;refresher=uas\r\nSupported: timer", 200, "90;refresher=uas"),
    ] {
        let update = phone.request("UPDATE", "").with(&format!("Session-Expires: {asked}"));
        pbx.ask(&update, status).await.has(&[granted]);
    }
    skip(46).await;
    pbx.expect("INVITE").await.has(&["Session-Expires: 90;refresher=uac"]);
}

#[tokio::test]
async fn a_call_is_repeated_with_the_interval_that_a_carrier_demands() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    pbx.dialer.ring_with_media(ring("201"), server(6000)).await.unwrap();
    let invite = pbx.expect("INVITE").await;
    pbx.send(&invite.reply(422, "").with("Min-SE: 3600")).await;
    let invite = pbx.expect("INVITE").await;
    assert_eq!(invite.has(&["Min-SE: 3600"]).headers("Session-Expires"), ["3600"]);
    pbx.send(&invite.reply(200, &sound(4000, "sendrecv")).with("x: 3600;refresher=uas")).await;
    pbx.media().await;
    skip(121).await;
    pbx.expect("INVITE").await.has(&["Session-Expires: 3600;refresher=uas"]);
}
