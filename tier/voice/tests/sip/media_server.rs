//! Parties whose audio goes to a media server: codecs, encryption, early media, hold and keys.

use audio::{Codec, Format, Key, SrtpKey};
use voice::sip::{AudioRules, Srtp};
use voice::{End, Event, Mismatch};

use crate::message::{Phone, sound};
use crate::pbx::{Pbx, audio_rules, ring, server, soon};

/// A description whose lines are separated by commas here. `KEY` stands for a suite with thirty bytes of 1.
pub fn stream(lines: &str) -> String {
    let key = format!("AES_CM_128_HMAC_SHA1_80 inline:{}", "AQEB".repeat(10));
    format!("v=0,c=IN IP4 127.0.0.1,m=audio 4000 {lines},").replace(',', "\r\n").replace("KEY", &key)
}

#[tokio::test]
async fn an_answer_has_one_codec_and_prefers_g711() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let names = "a=rtpmap:96 OPUS/48000/2,a=rtpmap:97 telephone-event/48000,a=rtpmap:98 telephone-event/8000";
    for (offered, answered, codec, payload_type, key_payload_type) in [
        ("96 9 0 8 97 98", "0 98", Codec::Pcmu, 0, Some(98)),
        ("18 8", "8", Codec::Pcma, 8, None),
        ("96 98 97", "96 97", Codec::Opus, 96, Some(97)),
        ("96 98", "96 98", Codec::Opus, 96, Some(98)),
    ] {
        let (.., answer, remote) = pbx.connected(&stream(&format!("RTP/AVP {offered},{names}"))).await;
        answer.has(&["c=IN IP4 127.0.0.1", &format!("m=audio 6000 RTP/AVP {answered}\r")]);
        assert_eq!(remote.format, Format { codec, payload_type, key_payload_type });
    }
}

#[tokio::test]
async fn a_key_is_answered_with_our_own_under_its_tag() {
    let keys = "a=crypto:1 KEY|2^20|1:4,a=crypto:2 KEY UNENCRYPTED_SRTP,a=crypto:3 KEY|2^31";
    let ours = format!("a=crypto:3 AES_CM_128_HMAC_SHA1_80 inline:{}\r", "A".repeat(40));
    for (srtp, protocol, keys, is_encrypted) in [
        (Srtp::Off, "RTP/AVP", keys, false),
        (Srtp::Optional, "RTP/AVP", "", false),
        (Srtp::Optional, "RTP/AVP", keys, true),
        (Srtp::Required, "RTP/SAVP", keys, true),
    ] {
        let mut pbx = Pbx::with_audio(srtp).await;
        let (.., answer, remote) = pbx.connected(&stream(&format!("{protocol} 0,{keys}"))).await;
        assert_eq!(answer.has(&[protocol]).0.contains(&ours), is_encrypted, "{srtp:?}");
        assert_eq!(remote.key, is_encrypted.then_some(SrtpKey([1; 30])));
    }
}

#[tokio::test]
async fn a_caller_with_unusable_audio_is_refused_with_a_reason() {
    for (srtp, offer, mismatch) in [
        (Srtp::Off, "RTP/AVP 18", Mismatch::Codec),
        (Srtp::Off, "RTP/SAVP 0,a=crypto:1 KEY", Mismatch::Encrypted),
        (Srtp::Required, "RTP/AVP 0", Mismatch::NoKey),
        (Srtp::Optional, "RTP/SAVP 0,a=crypto:1 KEYAQEB", Mismatch::NoKey),
        (Srtp::Off, "RTP/AVP 0,c=IN IP4 pbx.invalid", Mismatch::NoAddress),
        (Srtp::Off, "RTP/AVP 0,c=IN IP6 ::ffff:127.0.0.2", Mismatch::PrivateAddress([127, 0, 0, 2].into())),
    ] {
        let mut pbx = Pbx::with_audio(srtp).await;
        pbx.ask(&Phone::new().request("INVITE", &stream(offer)), 488).await;
        assert_eq!(soon("event", pbx.events.recv()).await, Some(Event::UnusableAudio(mismatch)));
    }
}

#[tokio::test]
async fn the_first_usable_of_two_audio_streams_is_taken() {
    let encrypted_first = "RTP/SAVP 0,a=crypto:1 KEY,m=audio 4002 RTP/AVP 0";
    let plain_first = "RTP/AVP 0,m=audio 4002 RTP/SAVP 0,a=crypto:1 KEY";
    for (srtp, offer, port, answered) in [
        (Srtp::Off, encrypted_first, 4002, ["0 RTP/SAVP 0", "6000 RTP/AVP 0"]),
        (Srtp::Off, plain_first, 4000, ["6000 RTP/AVP 0", "0 RTP/SAVP 0"]),
        (Srtp::Optional, encrypted_first, 4000, ["6000 RTP/SAVP 0", "0 RTP/AVP 0"]),
        (Srtp::Required, plain_first, 4002, ["0 RTP/AVP 0", "6000 RTP/SAVP 0"]),
        (Srtp::Off, "RTP/AVP 18,m=audio 4002 RTP/AVP 8", 4002, ["0 RTP/AVP 18", "6000 RTP/AVP 8"]),
    ] {
        let mut pbx = Pbx::with_audio(srtp).await;
        let (_, mut phone, first, remote) = pbx.connected(&stream(offer)).await;
        assert_eq!(remote.address.port(), port, "{srtp:?}: {offer}");
        for answer in [first, pbx.ask(&phone.request("INVITE", &stream(offer)), 200).await] {
            let streams: Vec<_> = answer.0.lines().filter_map(|line| line.strip_prefix("m=audio ")).collect();
            assert_eq!(streams, answered, "{srtp:?}: {offer}");
        }
    }
}

#[tokio::test]
async fn with_latching_a_private_address_is_left_open_and_is_no_hold() {
    let rules = AudioRules { latches: true, ..audio_rules(Srtp::Off) };
    let mut pbx = Pbx::with(|account| account.audio = Some(rules)).await;
    for (lines, address, receives) in [
        ("c=IN IP4 127.0.0.2", "0.0.0.0:4000", true),
        ("c=IN IP6 ::1", "0.0.0.0:4000", true),
        ("c=IN IP4 127.0.0.1", "127.0.0.1:4000", true),
        ("c=IN IP4 127.0.0.2,a=sendonly", "0.0.0.0:4000", false),
        ("c=IN IP4 0.0.0.0", "0.0.0.0:4000", false),
    ] {
        let description = stream(&format!("RTP/AVP 0,{lines}"));
        let party = pbx.dialer.ring_with_media(ring("201"), server(6000)).await.unwrap();
        pbx.answer("INVITE", 200, &description).await;
        let answered = pbx.media().await;
        assert_eq!(pbx.event().await, Event::Answered(party));
        assert_eq!((answered.address, answered.receives), (address.parse().unwrap(), receives), "{lines}");

        let (party, _, invite) = pbx.arrived(&description).await;
        pbx.dialer.connect_media(party, server(6000)).await.unwrap();
        pbx.response(&invite, 200).await.has(&[if receives { "a=sendrecv" } else { "a=recvonly" }]);
        if !receives {
            assert_eq!(pbx.event().await, Event::Held { party, is_held: true });
        }
        assert_eq!(pbx.media().await, answered, "{lines}");
    }
}

#[tokio::test]
async fn required_encryption_is_never_given_up() {
    let mut pbx = Pbx::with_audio(Srtp::Required).await;
    let plain = sound(4000, "sendrecv");
    let (_, mut phone, ..) = pbx.connected(&stream("RTP/SAVP 0,a=crypto:1 KEY")).await;
    pbx.ask(&phone.request("INVITE", &plain), 488).await;

    let party = pbx.dialer.ring_with_media(ring("201"), server(6002)).await.unwrap();
    pbx.answer("INVITE", 200, &plain).await.has(&["RTP/SAVP", "a=crypto:1 "]);
    pbx.ends(party, End::Failed(488)).await;
    assert!(!phone.is_in(&pbx.expect("BYE").await));
}

#[tokio::test]
async fn an_invite_without_an_offer_gets_ours_and_other_payload_numbers_are_taken_over() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let (party, mut phone, invite) = pbx.arrived("").await;
    pbx.dialer.connect_media(party, server(6000)).await.unwrap();
    pbx.response(&invite, 200).await.has(&["PCMA/8000", "PCMU/8000", "opus/48000/2", "telephone-event/8000"]);
    let answer = stream("RTP/AVP 8 96,a=rtpmap:96 telephone-event/8000");
    pbx.send(&phone.request("ACK", &answer)).await;
    pbx.answer("INVITE", 200, &answer).await.has(&["RTP/AVP 8 96\r"]);
    assert_eq!(pbx.media().await.format.key_payload_type, Some(96));
    pbx.ask(&phone.request("INVITE", ""), 200).await.has(&["RTP/AVP 8 96 0\r"]);
}

#[tokio::test]
async fn early_media_is_reported_and_a_ringing_phone_moves_once_it_answers() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let party = pbx.dialer.ring_with_media(ring("201"), server(6000)).await.unwrap();
    let invite = pbx.answer("INVITE", 183, &sound(4000, "sendrecv")).await;
    assert_eq!(pbx.event().await, Event::Ringing(party));
    assert_eq!(pbx.media().await.address.port(), 4000);
    pbx.dialer.connect_media(party, server(7000)).await.unwrap();
    pbx.send(&invite.reply(200, &sound(4002, "sendrecv"))).await;
    assert_eq!(pbx.media().await.address.port(), 4002);
    assert_eq!(pbx.event().await, Event::Answered(party));

    let moving = pbx.answer("INVITE", 200, &sound(4004, "sendrecv")).await;
    assert_eq!(moving.has(&["m=audio 7000 RTP/AVP 0\r"]).origin(), (invite.origin().0, 2));
    assert_eq!(pbx.media().await.address.port(), 4004);
    pbx.dialer.connect_media(party, server(8000)).await.unwrap();
    pbx.answer("INVITE", 488, "").await;
    pbx.ends(party, End::Failed(488)).await;
}

#[tokio::test]
async fn a_phones_hold_and_its_keys_are_reported() {
    let mut pbx = Pbx::with_audio(Srtp::Off).await;
    let (party, mut phone, ..) = pbx.connected(&sound(4000, "sendrecv")).await;
    for (offered, answered, is_held) in [("sendonly", "a=recvonly", true), ("sendrecv", "a=sendrecv", false)]
    {
        pbx.ask(&phone.request("INVITE", &sound(4000, offered)), 200).await.has(&[answered]);
        pbx.send(&phone.request("ACK", "")).await;
        assert_eq!(pbx.event().await, Event::Held { party, is_held });
        assert_eq!(pbx.media().await.receives, !is_held);
    }
    for (kind, body) in [
        ("dtmf-relay", "Signal=5\r\nDuration=160"),
        ("dtmf-relay", "Signal=16"),
        ("json", "7"),
        ("DTMF-Relay; charset=utf-8", "Duration=1\r\nsignal= 11"),
        ("dtmf", "*"),
    ] {
        pbx.ask(&phone.request("INFO", body).with(&format!("Content-Type: application/{kind}")), 200).await;
    }
    for key in "5#*".chars() {
        assert_eq!(pbx.event().await, Event::Key { party, key: Key::from_char(key).unwrap() });
    }
}
