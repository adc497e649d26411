//! Calls, and the races and losses that real phones do not show on demand.

use voice::{End, Event, Reason, Refusal};

use crate::exchange::{Exchange, number, ring, skip};
use crate::message::{Phone, sound};

#[tokio::test]
async fn every_request_answers_its_challenges_and_takes_the_recorded_route() {
    let mut exchange = Exchange::with(|account| {
        account.written = std::sync::Arc::new(|given| number(&given.as_str().replace('+', "00")));
    })
    .await;
    let party = exchange.dialer.ring(ring("+34600")).await.unwrap();
    let proxy = "Proxy-Authenticate: Digest realm=\"p\", nonce=\"1\", qop=\"auth-int,auth\"";
    let server = "WWW-Authenticate: Digest realm=\"s\", nonce=\"2\"";
    for (status, challenge) in [(407, proxy), (401, server)] {
        let invite = exchange.expect("INVITE sip:0034600@pbx ").await;
        exchange.send(&invite.reply(status, "").with(challenge)).await;
    }
    let invite = exchange.expect("INVITE").await;
    invite.has(&["<sip:0034910000000@pbx>", "\nProxy-Authorization: ", "qop=auth,", "\nAuthorization: "]);
    let routes = "Record-Route: <sip:127.0.0.1:7;lr>, <sip:127.0.0.1:8;lr>";
    exchange.send(&invite.reply(200, &sound(4000, "sendrecv")).with(routes)).await;
    exchange.expect("ACK sip:phone@").await;
    assert_eq!(exchange.event().await, Event::Answered(party));

    skip(121).await;
    let probe = exchange.expect("INVITE sip:phone@").await;
    exchange.send(&probe.reply(407, "").with(proxy)).await;
    exchange
        .answer("INVITE", 200, &sound(4000, "sendrecv"))
        .await
        .has(&["CSeq: 5 ", "Proxy-Authorization: "]);
    exchange.dialer.hang_up(party, Reason::Busy).await;
    let bye = exchange.expect("BYE sip:phone@").await;
    assert_eq!(bye.headers("Route"), ["<sip:127.0.0.1:8;lr>", "<sip:127.0.0.1:7;lr>"]);
    exchange.send(&bye.reply(401, "").with(server)).await;
    exchange.expect("BYE").await.has(&["CSeq: 7 ", "Authorization: "]);
    exchange.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn an_answer_that_crosses_our_cancel_is_hung_up() {
    let mut exchange = Exchange::new().await;
    let party = exchange.dialer.ring(ring("201")).await.unwrap();
    let invite = exchange.expect("INVITE").await;
    exchange.dialer.hang_up(party, Reason::Busy).await;
    exchange.ends(party, End::Cancelled).await;
    exchange.send(&invite.reply(180, "")).await;
    assert_eq!(exchange.answer("CANCEL", 200, "").await.header("Via"), invite.header("Via"));
    exchange.send(&invite.reply(200, &sound(4000, "sendrecv"))).await;
    exchange.expect("ACK").await;
    exchange.expect("BYE").await;
    assert_eq!(exchange.dialer.parties(), 0);
}

#[tokio::test]
async fn a_second_phone_that_answers_is_hung_up() {
    let mut exchange = Exchange::new().await;
    exchange.dialer.ring(ring("201")).await.unwrap();
    let mut answer = exchange.answer("INVITE", 200, &sound(4000, "sendrecv")).await.reply(200, "");
    answer.0 = answer.0.replace("tag=phone", "tag=second");
    exchange.send(&answer).await;
    exchange.expect("BYE").await.has(&["tag=second"]);
    assert_eq!(exchange.dialer.parties(), 1);
}

#[tokio::test]
async fn a_waiting_caller_gives_up_or_is_refused() {
    let mut exchange = Exchange::new().await;
    let (party, _, invite) = exchange.arrived(&sound(4000, "sendrecv")).await;
    exchange.ask(&invite.cancel(), 200).await;
    exchange.response(&invite, 487).await;
    exchange.ends(party, End::Cancelled).await;
    for (reason, status) in [(Reason::Busy, 486), (Reason::Unavailable, 480), (Reason::Declined, 603)] {
        let (party, _, invite) = exchange.arrived("").await;
        exchange.dialer.hang_up(party, reason).await;
        exchange.response(&invite, status).await;
        exchange.ends(party, End::Cancelled).await;
    }
}

#[tokio::test]
async fn a_caller_without_an_offer_gets_ours_and_answers_in_the_ack() {
    let mut exchange = Exchange::new().await;
    let (caller, mut phone, invite) = exchange.arrived("").await;
    let (agent, _) = exchange.answered(5000).await;
    let joined = exchange.join(caller, agent);
    exchange.response(&invite, 200).await.has(&["m=audio 5000 "]);
    exchange.send(&phone.request("ACK", &sound(4000, "sendrecv"))).await;
    exchange.answer("INVITE", 200, &sound(5000, "sendrecv")).await.has(&["m=audio 4000 "]);
    assert_eq!(joined.await.unwrap(), Ok(()));
}

#[tokio::test]
async fn a_caller_who_never_acknowledges_is_hung_up() {
    let mut exchange = Exchange::new().await;
    let (caller, _, invite) = exchange.arrived("").await;
    let (agent, _) = exchange.answered(5000).await;
    let joined = exchange.join(caller, agent);
    exchange.response(&invite, 200).await;
    skip(33).await;
    exchange.expect("BYE").await;
    exchange.ends(caller, End::Unreachable).await;
    assert_eq!(joined.await.unwrap(), Err(Refusal::Gone));
}

#[tokio::test]
async fn a_phones_hold_and_keys_pass_to_its_partner() {
    let mut exchange = Exchange::new().await;
    let [(_, caller), (party, mut agent)] = exchange.talking().await;
    for (method, offered, answered) in
        [("INVITE", "sendonly", "recvonly"), ("UPDATE", "sendrecv", "sendrecv")]
    {
        let request = agent.request(method, &sound(5000, offered));
        exchange.send(&request).await;
        assert!(caller.is_in(exchange.answer("INVITE", 200, &sound(4000, answered)).await.has(&[offered])));
        exchange.response(&request, 200).await.has(&["m=audio 4000 ", answered]);
        exchange.send(&agent.request("ACK", "")).await;
        assert_eq!(exchange.event().await, Event::Held { party, is_held: offered == "sendonly" });
    }
    exchange.ask(&agent.request("INFO", "Signal=5").with("Content-Type: application/dtmf-relay"), 200).await;
    assert!(caller.is_in(exchange.expect("INFO").await.has(&["Signal=5"])));
}

#[tokio::test]
async fn a_refresh_is_answered_and_a_transfer_or_a_fax_is_refused() {
    let mut exchange = Exchange::new().await;
    let [(_, mut caller), _] = exchange.talking().await;
    exchange.ask(&caller.request("UPDATE", "").with("Require: timer"), 200).await;
    exchange.ask(&caller.request("REFER", "").with("Refer-To: <sip:0044@pbx>"), 405).await;
    exchange.ask(&caller.request("INVITE", "v=0\r\nc=IN IP4 127.0.0.1\r\nm=image 4 udptl t38"), 488).await;
    let refreshed = exchange.ask(&caller.request("INVITE", &sound(4000, "sendrecv")), 200).await;
    refreshed.has(&[" 1 IN IP4 ", "m=audio 5000 "]);
    assert!(!exchange.unread.iter().any(|message| message.0.starts_with("INVITE")));
}

#[tokio::test]
async fn crossed_offers_are_made_again() {
    let mut exchange = Exchange::new().await;
    let [(party, mut caller), (_, mut agent)] = exchange.talking().await;
    let moved = agent.request("INVITE", &sound(5002, "sendrecv"));
    exchange.send(&moved).await;
    let ours = exchange.expect("INVITE").await;
    exchange.ask(&caller.request("INVITE", &sound(4000, "sendonly")), 491).await;
    exchange.send(&ours.reply(491, "")).await;
    exchange.answer("INVITE", 200, &sound(4000, "sendrecv")).await.has(&["m=audio 5002 "]);
    exchange.response(&moved, 200).await;
    exchange.ask(&caller.request("BYE", ""), 200).await;
    exchange.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn a_join_parks_the_former_partner_and_fails_if_a_phone_refuses() {
    let mut exchange = Exchange::new().await;
    let [(caller, _), (_, former)] = exchange.talking().await;
    let (colleague, phone) = exchange.answered(6000).await;
    let joined = exchange.join(colleague, caller);
    for _ in 0..2 {
        let invite = exchange.expect("INVITE").await;
        let is_former = former.is_in(&invite);
        assert!(is_former || phone.is_in(&invite));
        invite.has(&[if is_former { "m=audio 9 " } else { "m=audio 4000 " }]);
        exchange.send(&invite.reply(if is_former { 200 } else { 488 }, &sound(5000, "sendrecv"))).await;
    }
    assert_eq!(joined.await.unwrap(), Err(Refusal::NoSound));
    exchange.expect("INVITE").await.has(&["m=audio 9 "]);
    assert_eq!(exchange.dialer.parties(), 3);
}

#[tokio::test]
async fn a_party_whose_bye_was_lost_is_found_out() {
    let mut exchange = Exchange::new().await;
    let (party, _) = exchange.answered(4000).await;
    skip(121).await;
    exchange.answer("INVITE", 481, "").await;
    exchange.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn a_silent_exchange_ends_a_ring() {
    let mut exchange = Exchange::new().await;
    let party = exchange.dialer.ring(ring("201")).await.unwrap();
    skip(11).await;
    exchange.ends(party, End::Unreachable).await;
    exchange.ask(&Phone::new().request("BYE", ""), 481).await;
}

#[tokio::test]
async fn a_stop_leaves_a_call_talking_and_refuses_who_waits() {
    let mut exchange = Exchange::new().await;
    exchange.talking().await;
    let (waiting, _, invite) = exchange.arrived("").await;
    exchange.dialer.stop().await;
    exchange.response(&invite, 480).await;
    exchange.ends(waiting, End::Cancelled).await;
    assert_eq!(exchange.events.recv().await, None);
    assert_eq!(exchange.dialer.ring(ring("201")).await, Err(Refusal::Gone));
    std::net::UdpSocket::bind(exchange.address).expect("the port is free");
}
