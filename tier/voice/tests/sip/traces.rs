//! The trace of a call's SIP.

use std::sync::Arc;

use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};
use voice::sip::{CallTrace, Srtp, Way};
use voice::{End, Event};

use crate::media_server::stream;
use crate::message::{Message, Phone, sound};
use crate::pbx::{Pbx, audio_rules, ring, skip, soon};

async fn traced(srtp: Srtp) -> (Pbx, UnboundedReceiver<CallTrace>) {
    let (sender, traces) = unbounded_channel();
    let pbx = Pbx::with(|account| {
        account.audio = Some(audio_rules(srtp));
        account.traces = Some(Arc::new(move |trace| drop(sender.send(trace.masked()))));
    });
    (pbx.await, traces)
}

async fn next(pbx: &mut Pbx, traces: &mut UnboundedReceiver<CallTrace>) -> CallTrace {
    pbx.settle().await;
    skip(6).await;
    soon("trace", traces.recv()).await.unwrap()
}

fn text_of(trace: &CallTrace) -> Message {
    Message(trace.messages.iter().flat_map(|message| [&message.text, "\n"]).collect())
}

/// Each message's way and the first two words of its first line, without repetitions.
fn outline(trace: &CallTrace) -> Vec<String> {
    let mut lines = Vec::new();
    for message in &trace.messages {
        let word = message.text.split(' ').find(|word| *word != "SIP/2.0").unwrap();
        let line = format!("{} {word}", if message.way == Way::Sent { "->" } else { "<-" });
        if lines.last() != Some(&line) {
            lines.push(line);
        }
    }
    lines
}

#[tokio::test]
async fn a_call_has_its_trace_once_it_has_ended_without_its_keys() {
    let (mut pbx, mut traces) = traced(Srtp::Required).await;
    let (party, mut phone, answer, _) = pbx.connected(&stream("RTP/SAVP 0,a=crypto:1 KEY|2^31")).await;
    let info = phone.request("INFO", "Signal=7\r\nDuration=160").with("Content-Type: application/dtmf-relay");
    pbx.ask(&info, 200).await;
    assert!(matches!(pbx.event().await, Event::Key { .. }));
    skip(6).await;
    pbx.settle().await;
    assert!(traces.is_empty());
    pbx.ask(&phone.request("BYE", ""), 200).await;
    pbx.ends(party, End::HungUp).await;

    let trace = next(&mut pbx, &mut traces).await;
    assert_eq!((trace.call_id.as_str(), trace.status), (answer.header("Call-ID"), Some(200)));
    let expected = ["<- INVITE", "-> 180", "-> 200", "<- ACK", "<- INFO", "-> 200", "<- BYE", "-> 200"];
    assert_eq!(outline(&trace), expected);
    let text = text_of(&trace);
    text.has(&["<sip:+346xxxxxxxx@pbx>;tag=phone", "To: <sip:+34910000000@pbx>", "m=audio 6000 RTP/SAVP 0"]);
    text.has(&["a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:[removed]|2^31\n", "c=IN IP4 127.0.0.1"]);
    for private in ["AQEB", "AAAA", "Signal", "Rosa", "111222"] {
        assert!(!text.0.contains(private), "{private} in {}", text.0);
    }
}

#[tokio::test]
async fn calls_that_fail_have_traces_too() {
    let (mut pbx, mut traces) = traced(Srtp::Off).await;
    pbx.dialer.ring(ring("+34600111222")).await.unwrap();
    let invite = pbx.expect("INVITE").await;
    pbx.send(&invite.reply(407, "").with("Proxy-Authenticate: Digest realm=\"pbx\", nonce=\"once\"")).await;
    let invite = pbx.expect("INVITE").await;
    pbx.send(&invite.reply(403, "").with("Warning: 399 sbc \"No route to +34600111222\"")).await;
    let trace = next(&mut pbx, &mut traces).await;
    assert_eq!(outline(&trace), ["-> INVITE", "<- 407", "-> ACK", "-> INVITE", "<- 403", "-> ACK"]);
    assert_eq!(trace.status, Some(403));
    let text = text_of(&trace);
    text.has(&["Proxy-Authorization: [removed]", "No route to +xxxxxxxxxxx"]);
    assert!(!text.0.contains("Digest") && !text.0.contains("111222"), "{}", text.0);

    pbx.ask(&Phone::new().request("INVITE", &stream("RTP/AVP 18")), 488).await;
    assert_eq!(next(&mut pbx, &mut traces).await.status, Some(488));

    pbx.dialer.ring(ring("201")).await.unwrap();
    pbx.expect("INVITE").await;
    pbx.dialer.stop().await;
    let unanswered = std::iter::from_fn(|| traces.try_recv().ok()).last().unwrap();
    assert_eq!((outline(&unanswered), unanswered.status), (vec!["-> INVITE".to_owned()], None));
}

#[tokio::test]
async fn nothing_private_stays_wherever_a_network_writes_it() {
    let (mut pbx, mut traces) = traced(Srtp::Off).await;
    // Each has the name Rosa, a number that ends in 111222, or a secret.
    let headers = [
        "f: Rosa <sip:rosa.gil:secret@pbx>",
        "P-Asserted-Identity: \"Rosa, \\\"<x>\" <tel:+34-600-111222;rn=600111222>, <sip:%2B34600111222@pbx>",
        "Remote-Party-ID: sip:600111222@pbx;party=calling;name=Rosa",
        "Diversion: <sip:600111222;x=Rosa@pbx?Subject=Rosa>;reason=user-busy",
        "Record-Route: <sip:pbx;lr;vsf=secret;ftag=a600111222>",
        "Referred-By: <mailto:rosa@example.com>",
        "History-Info: Rosa 600111222",
        "Authorization: Digest username=\"centre\",\r\n response=\"secret\"",
        "Subject: a\r\n\tVia: Rosa",
        "Identity: secret",
        "User-to-User: secret",
        "X-Customer: Rosa",
        "X-Call-Reason: Rosa",
        "User-Agent: rosa@example.com 600111222",
        "Via: SIP/2.0/UDP pbx;branch=z9hG4bK600111222",
        "Rosa",
    ];
    let lines = "v=0,o=Rosa 600111222 1 IN IP4 pbx,s=Rosa,p=600111222,k=clear:secret,a=ice-pwd:secret,\
                 a=crypto:1 inline:secret,a=crypto:2 SUITE inline:secret|2^20;inline:secret FEC_KEY=inline:secret";
    let bodies = [lines, "--b,Content-Type: application/isup,,c=Rosa,--b,,v=0,--b,m=600111222", "secret"];
    let plain = || Phone::new().request("INVITE", "");
    let mut invites = Vec::from(headers.map(|header| plain().with(header)));
    invites.extend(bodies.map(|body| Phone::new().request("INVITE", &body.replace(',', "\r\n"))));
    let with_number_as_id = || plain().0.replace("Call-ID: ", "Call-ID: 0600111222-");
    invites.push(Message(with_number_as_id()));
    invites.push(Message(with_number_as_id().replace("+34600111222", "anonymous")));
    for invite in &invites {
        pbx.send(invite).await;
    }
    pbx.settle().await;
    pbx.dialer.stop().await;
    for _ in &invites {
        let trace = traces.try_recv().unwrap();
        let text = format!("{} {}", trace.call_id, text_of(&trace).0).to_lowercase();
        assert!(!["rosa", "111222", "secret"].iter().any(|private| text.contains(private)), "{text}");
    }
}

#[tokio::test]
async fn a_long_call_keeps_its_start_and_its_end() {
    let (mut pbx, mut traces) = traced(Srtp::Off).await;
    let (_, mut phone, ..) = pbx.connected(&sound(4000, "sendrecv")).await;
    for _ in 0..200 {
        pbx.ask(&phone.request("OPTIONS", ""), 200).await;
    }
    pbx.ask(&phone.request("BYE", ""), 200).await;
    let trace = next(&mut pbx, &mut traces).await;
    let text = text_of(&trace);
    assert!(text.has(&["INVITE sip:", "BYE sip:"]).0.len() < 25 * 1024);
    let left_out: usize = trace.messages.iter().map(|message| message.left_out_before).sum();
    assert!(left_out + trace.messages.len() >= 406, "{left_out}");
}
