//! Calls, and the races and losses that real phones do not show on demand.

use voice::{End, Event, Reason, Refusal};

use crate::message::{Phone, sound};
use crate::pbx::{Pbx, number, ring, skip};

#[tokio::test]
async fn every_request_answers_its_challenges_and_takes_the_recorded_route() {
    let mut pbx = Pbx::with(|account| {
        account.written = std::sync::Arc::new(|given| number(&given.as_str().replace('+', "00")));
    })
    .await;
    let party = pbx.dialer.ring(ring("+34600")).await.unwrap();
    let proxy = "Proxy-Authenticate: Digest realm=\"p\", nonce=\"1\", qop=\"auth-int,auth\"";
    let server = "WWW-Authenticate: Digest realm=\"s\", nonce=\"2\"";
    for (status, challenge) in [(407, proxy), (401, server)] {
        let invite = pbx.expect("INVITE sip:0034600@pbx ").await;
        pbx.send(&invite.reply(status, "").with(challenge)).await;
    }
    let invite = pbx.expect("INVITE").await;
    invite.has(&["<sip:0034910000000@pbx>", "\nProxy-Authorization: ", "qop=auth,", "\nAuthorization: "]);
    let routes = "Record-Route: <sip:127.0.0.9:7;lr>, <sip:127.0.0.9:8;lr>";
    pbx.send(&invite.reply(200, &sound(4000, "sendrecv")).with(routes)).await;
    pbx.expect("ACK sip:phone@").await;
    assert_eq!(pbx.event().await, Event::Answered(party));

    skip(121).await;
    let probe = pbx.expect("INVITE sip:phone@").await;
    pbx.send(&probe.reply(407, "").with(proxy)).await;
    pbx.answer("INVITE", 200, &sound(4000, "sendrecv")).await.has(&["CSeq: 5 ", "Proxy-Authorization: "]);
    pbx.dialer.hang_up(party, Reason::Busy).await;
    let bye = pbx.expect("BYE sip:phone@").await;
    assert_eq!(bye.headers("Route"), ["<sip:127.0.0.9:8;lr>", "<sip:127.0.0.9:7;lr>"]);
    pbx.send(&bye.reply(401, "").with(server)).await;
    pbx.expect("BYE").await.has(&["CSeq: 7 ", "Authorization: "]);
    pbx.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn an_answer_that_crosses_our_cancel_is_hung_up() {
    let mut pbx = Pbx::new().await;
    let party = pbx.dialer.ring(ring("201")).await.unwrap();
    let invite = pbx.expect("INVITE").await;
    pbx.dialer.hang_up(party, Reason::Busy).await;
    pbx.ends(party, End::Cancelled).await;
    pbx.send(&invite.reply(180, "")).await;
    assert_eq!(pbx.answer("CANCEL", 200, "").await.header("Via"), invite.header("Via"));
    pbx.send(&invite.reply(200, &sound(4000, "sendrecv"))).await;
    pbx.expect("ACK").await;
    pbx.expect("BYE").await;
    assert_eq!(pbx.dialer.parties(), 0);
}

#[tokio::test]
async fn a_second_phone_that_answers_is_hung_up() {
    let mut pbx = Pbx::new().await;
    pbx.dialer.ring(ring("201")).await.unwrap();
    let mut answer = pbx.answer("INVITE", 200, &sound(4000, "sendrecv")).await.reply(200, "");
    answer.0 = answer.0.replace("tag=phone", "tag=second");
    pbx.send(&answer).await;
    pbx.expect("BYE").await.has(&["tag=second"]);
    assert_eq!(pbx.dialer.parties(), 1);
}

#[tokio::test]
async fn a_waiting_caller_gives_up_or_is_refused() {
    let mut pbx = Pbx::new().await;
    let (party, _, invite) = pbx.arrived(&sound(4000, "sendrecv")).await;
    pbx.ask(&invite.cancel(), 200).await;
    pbx.response(&invite, 487).await;
    pbx.ends(party, End::Cancelled).await;
    for (reason, status) in [(Reason::Busy, 486), (Reason::Unavailable, 480), (Reason::Declined, 603)] {
        let (party, _, invite) = pbx.arrived("").await;
        pbx.dialer.hang_up(party, reason).await;
        pbx.response(&invite, status).await;
        pbx.ends(party, End::Cancelled).await;
    }
}

#[tokio::test]
async fn a_caller_without_an_offer_gets_ours_and_answers_in_the_ack() {
    let mut pbx = Pbx::new().await;
    let (caller, mut phone, invite) = pbx.arrived("").await;
    let (agent, _) = pbx.answered(5000).await;
    let joined = pbx.join(caller, agent);
    pbx.response(&invite, 200).await.has(&["m=audio 5000 "]);
    pbx.send(&phone.request("ACK", &sound(4000, "sendrecv"))).await;
    pbx.answer("INVITE", 200, &sound(5000, "sendrecv")).await.has(&["m=audio 4000 "]);
    assert_eq!(joined.await.unwrap(), Ok(()));
}

#[tokio::test]
async fn a_caller_who_never_acknowledges_is_hung_up() {
    let mut pbx = Pbx::new().await;
    let (caller, _, invite) = pbx.arrived("").await;
    let (agent, _) = pbx.answered(5000).await;
    let joined = pbx.join(caller, agent);
    pbx.response(&invite, 200).await;
    skip(33).await;
    pbx.expect("BYE").await;
    pbx.ends(caller, End::Unreachable).await;
    assert_eq!(joined.await.unwrap(), Err(Refusal::Gone));
}

#[tokio::test]
async fn a_phones_hold_and_keys_pass_to_its_partner() {
    let mut pbx = Pbx::new().await;
    let [(_, caller), (party, mut agent)] = pbx.talking().await;
    for (method, offered, answered) in
        [("INVITE", "sendonly", "recvonly"), ("UPDATE", "sendrecv", "sendrecv")]
    {
        let request = agent.request(method, &sound(5000, offered));
        pbx.send(&request).await;
        assert!(caller.is_in(pbx.answer("INVITE", 200, &sound(4000, answered)).await.has(&[offered])));
        pbx.response(&request, 200).await.has(&["m=audio 4000 ", answered]);
        pbx.send(&agent.request("ACK", "")).await;
        assert_eq!(pbx.event().await, Event::Held { party, is_held: offered == "sendonly" });
    }
    pbx.ask(&agent.request("INFO", "Signal=5").with("Content-Type: application/dtmf-relay"), 200).await;
    assert!(caller.is_in(pbx.expect("INFO").await.has(&["Signal=5"])));
}

#[tokio::test]
async fn a_refresh_is_answered_and_a_transfer_or_a_fax_is_refused() {
    let mut pbx = Pbx::new().await;
    let [(_, mut caller), _] = pbx.talking().await;
    pbx.ask(&caller.request("UPDATE", "").with("Require: timer"), 200).await;
    pbx.ask(&caller.request("REFER", "").with("Refer-To: <sip:0044@pbx>"), 405).await;
    pbx.ask(&caller.request("INVITE", "v=0\r\nc=IN IP4 127.0.0.1\r\nm=image 4 udptl t38"), 488).await;
    let refreshed = pbx.ask(&caller.request("INVITE", &sound(4000, "sendrecv")), 200).await;
    refreshed.has(&[" 1 IN IP4 ", "m=audio 5000 "]);
    assert!(!pbx.unread.iter().any(|message| message.0.starts_with("INVITE")));
}

#[tokio::test]
async fn crossed_offers_are_made_again() {
    let mut pbx = Pbx::new().await;
    let [(party, mut caller), (_, mut agent)] = pbx.talking().await;
    let moved = agent.request("INVITE", &sound(5002, "sendrecv"));
    pbx.send(&moved).await;
    let ours = pbx.expect("INVITE").await;
    pbx.ask(&caller.request("INVITE", &sound(4000, "sendonly")), 491).await;
    pbx.send(&ours.reply(491, "")).await;
    pbx.answer("INVITE", 200, &sound(4000, "sendrecv")).await.has(&["m=audio 5002 "]);
    pbx.response(&moved, 200).await;
    pbx.ask(&caller.request("BYE", ""), 200).await;
    pbx.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn a_join_parks_the_former_partner_and_fails_if_a_phone_refuses() {
    let mut pbx = Pbx::new().await;
    let [(caller, _), (_, former)] = pbx.talking().await;
    let (colleague, phone) = pbx.answered(6000).await;
    let joined = pbx.join(colleague, caller);
    for _ in 0..2 {
        let invite = pbx.expect("INVITE").await;
        let is_former = former.is_in(&invite);
        assert!(is_former || phone.is_in(&invite));
        invite.has(&[if is_former { "m=audio 9 " } else { "m=audio 4000 " }]);
        pbx.send(&invite.reply(if is_former { 200 } else { 488 }, &sound(5000, "sendrecv"))).await;
    }
    assert_eq!(joined.await.unwrap(), Err(Refusal::NoCommonCodec));
    pbx.expect("INVITE").await.has(&["m=audio 9 "]);
    assert_eq!(pbx.dialer.parties(), 3);
}

#[tokio::test]
async fn a_party_whose_bye_was_lost_is_found_out() {
    let mut pbx = Pbx::new().await;
    let (party, _) = pbx.answered(4000).await;
    skip(121).await;
    pbx.answer("INVITE", 481, "").await;
    pbx.ends(party, End::HungUp).await;
}

#[tokio::test]
async fn a_silent_pbx_ends_a_ring() {
    let mut pbx = Pbx::new().await;
    let party = pbx.dialer.ring(ring("201")).await.unwrap();
    skip(11).await;
    pbx.ends(party, End::Unreachable).await;
    pbx.ask(&Phone::new().request("BYE", ""), 481).await;
}

#[tokio::test]
async fn a_stop_leaves_a_call_talking_and_refuses_who_waits() {
    let mut pbx = Pbx::new().await;
    pbx.talking().await;
    let (waiting, _, invite) = pbx.arrived("").await;
    pbx.dialer.stop().await;
    pbx.response(&invite, 480).await;
    pbx.ends(waiting, End::Cancelled).await;
    assert_eq!(pbx.events.recv().await, None);
    assert_eq!(pbx.dialer.ring(ring("201")).await, Err(Refusal::Gone));
    std::net::UdpSocket::bind(pbx.address).expect("the port is free");
}
