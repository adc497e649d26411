//! Table tests of parsing and writing, without a socket.

use std::net::Ipv4Addr;

use rsipstack::sip::SipMessage;

use super::message::parser::{self, FramingError, MESSAGE_BYTES_MAX};
use super::message::sdp::{Description, Origin};
use super::message::{caller_id, status};
use super::offer_answer::{Playback, Session};
use crate::{Arrival, End, Number, Party, Prefixes};

fn number(text: &str) -> Number {
    Number::new(text).unwrap()
}

fn arrival(target: &str, headers: &[u8]) -> Arrival {
    let start = format!("INVITE {target} SIP/2.0\r\nCSeq: 1 INVITE\r\nTo: <sip:+34910000000@pbx>\r\n");
    let Some(SipMessage::Request(invite)) = parser::parse(&[start.as_bytes(), headers, b"\r\n\r\n"].concat())
    else {
        panic!("not read: {target}");
    };
    caller_id::arrival(Party(1), &invite, &number("centre"))
}

#[test]
fn a_caller_is_read_as_networks_write_it() {
    let table: [(&[u8], _, _); 11] = [
        (b"From: \"Rosa Gil\" <sip:+34600111222@pbx>;tag=1", Some("+34600111222"), Some("Rosa Gil")),
        (b"f: sip:201@pbx;tag=1", Some("201"), None),
        (b"From: <tel:+1-201-555-0123;ext=4>", Some("+12015550123"), None),
        (b"From: \"600 111\" <sip:%2B34600111222;npdi@pbx;user=phone>", Some("+34600111222"), None),
        (b"From: \"a <sip:666@x>, \\\"b\" <sip:ana.gil@pbx>", Some("ana.gil"), Some("a sip:666@x , b")),
        (b"From: Ana <sip:1@pbx>\r\nP-Asserted-Identity: <sip:pbx>, <tel:+346>", Some("+346"), Some("Ana")),
        (b"From: \"Anonymous\" <sip:anonymous@anonymous.invalid>", None, None),
        (
            b"From: <sip:anonymous@x>\r\nP-Asserted-Identity: Ana <tel:+346>\r\nPrivacy: header; id",
            None,
            None,
        ),
        (b"From: <sip:201@pbx>\r\nPrivacy: none", Some("201"), None),
        (b"From: <sip:1%0D%0AVia@pbx>", None, None),
        (b"Subject: caf\xe9\r\nFrom: <sip:201@pbx>", Some("201"), None),
    ];
    for (headers, number, name) in table {
        let caller = arrival("sip:centre@us", headers).caller;
        let read =
            (caller.number.as_ref().map(Number::as_str), caller.name.as_ref().map(|name| name.as_str()));
        assert_eq!(read, (number, name), "{}", String::from_utf8_lossy(headers));
    }
}

#[test]
fn the_digits_that_networks_send_for_a_withheld_number_are_no_number() {
    let table = [
        ("266696687", true),
        ("+266696687", true),
        ("+7378742833", true),
        ("+2562533", true),
        ("+8656696", true),
        ("+86282452253", true),
        ("0000000000", true),
        ("7378742833", false),
        ("+34266696687", false),
        ("0", false),
    ];
    for (user, is_withheld) in table {
        let caller = arrival("sip:centre@us", format!("From: <sip:{user}@pbx>").as_bytes()).caller;
        assert_eq!(caller.number, (!is_withheld).then(|| number(user)));
    }
}

#[test]
fn standard_headers_with_context_are_passed_on() {
    let table: [(&str, &[&str]); 9] = [
        (
            "Diversion: <sip:+34911@a>;reason=no-answer\r\nDiversion: <tel:+34-900>",
            &["forwarded-from=+34900", "diversion=<sip:+34911@a>;reason=no-answer, <tel:+34-900>"],
        ),
        (
            "History-Info: <sip:+34900@a>;index=1,<sip:+34910@a;cause=302>;index=1.1",
            &[
                "forwarded-from=+34900",
                "history-info=<sip:+34900@a>;index=1, <sip:+34910@a;cause=302>;index=1.1",
            ],
        ),
        ("History-Info: <sip:+34910@a>;index=1", &["history-info=<sip:+34910@a>;index=1"]),
        ("Diversion: <sip:+34911@a>, <sip:+34600@a>;privacy=\"full\"", &["diversion=<sip:+34911@a>"]),
        ("History-Info: <sip:+34600@a?Privacy=history>, <sip:+34910@a>", &["history-info=<sip:+34910@a>"]),
        ("History-Info: <sip:+34600@a>, <sip:+34910@a>\r\nPrivacy: history", &[]),
        ("User-to-User: 3132;encoding=hex\r\nX-Menu: 1", &["user-to-user=3132;encoding=hex", "x-menu=1"]),
        (
            "P-Asserted-Identity: <sip:+1202;verstat=TN-Validation-Passed@a>",
            &["verstat=TN-Validation-Passed"],
        ),
        ("From: \";verstat=Forged\" <tel:+1202;verstat=No-TN-Validation>", &["verstat=No-TN-Validation"]),
    ];
    for (headers, expected) in table {
        let read = arrival("sip:centre@us", headers.as_bytes()).headers;
        let read: Vec<_> = read.iter().map(|header| format!("{}={}", header.name, header.value)).collect();
        assert_eq!(read, expected, "{headers}");
    }
}

#[test]
fn what_was_dialled_is_the_target_unless_that_is_the_account() {
    let table = [("sip:centre@us", "+34910000000"), ("sip:7%231@us", "7#1"), ("tel:+3491", "+3491")];
    for (target, dialled) in table {
        assert_eq!(arrival(target, b"From: <sip:1@pbx>").dialled, Some(number(dialled)));
    }
}

#[test]
fn extra_headers_are_bounded() {
    let many =
        (0..40).map(|count| format!("X-Menu-{count}: {}", "é".repeat(if count == 0 { 300 } else { 1 })));
    let headers = format!("Subject: no\r\nX-a b: no\r\n{}", many.collect::<Vec<_>>().join("\r\n"));
    let read = arrival("sip:1@us", headers.as_bytes()).headers;
    assert_eq!((read.len(), read[0].name.as_str(), read[0].value.chars().count()), (16, "x-menu-0", 256));
}

#[test]
fn statuses_have_their_ends() {
    let table = [
        (486, End::Busy),
        (603, End::Declined),
        (480, End::NoAnswer),
        (404, End::WrongNumber),
        (484, End::WrongNumber),
        (503, End::Unreachable),
        (302, End::Failed(302)),
        (403, End::Failed(403)),
    ];
    for (status, end) in table {
        assert_eq!(status::end_of(status), end);
    }
}

#[test]
fn prefixes_allow_what_they_name() {
    let spain = Prefixes::new(["+34", "2", "70001", ""]).and(Some(number("900")));
    let none = Prefixes::default();
    let table = [
        ("+34600111222", true, false),
        ("0034600111222", false, false),
        ("+4420", false, false),
        ("201", true, true),
        ("201234", true, false),
        ("2012345", false, false),
        ("252611234567", false, false),
        ("70001234", true, false),
        ("900", true, true),
        ("900123456", false, false),
        ("0112", false, false),
        ("ana", false, true),
        ("a0044201234567", false, false),
        ("*21#", false, false),
    ];
    for (text, in_spain, in_none) in table {
        assert_eq!((spain.allows(&number(text)), none.allows(&number(text))), (in_spain, in_none), "{text}");
    }
}

#[test]
fn a_stream_is_cut_into_messages() {
    let message = b"BYE sip:a SIP/2.0\r\nl : 2\r\n\r\nab";
    let mut buffer = [b"\r\n\r\n", &message[..], &message[..message.len() - 1]].concat();
    assert_eq!(parser::take_frame(&mut buffer), Ok(Some(message.to_vec())));
    assert_eq!(parser::take_frame(&mut buffer), Ok(None));
    for length in ["-1", "x", "16384", "18446744073709551615"] {
        let mut buffer = format!("BYE sip:a SIP/2.0\r\nContent-Length: {length}\r\n\r\n").into_bytes();
        assert_eq!(parser::take_frame(&mut buffer), Err(FramingError), "{length}");
    }
    assert_eq!(parser::take_frame(&mut vec![b'a'; MESSAGE_BYTES_MAX + 1]), Err(FramingError));
}

/// Lines are separated by `|` here.
fn description(lines: &str) -> Option<Description> {
    Description::parse(lines.replace('|', "\r\n").as_bytes())
}

fn lines(body: &[u8]) -> String {
    String::from_utf8_lossy(body).replace("\r\n", "|")
}

fn session(offer: &str) -> Session {
    let mut session = Session::new(Origin::new(7, Ipv4Addr::LOCALHOST.into()), None);
    session.take_offer(description(offer).unwrap());
    session
}

#[test]
fn a_hold_is_read_in_each_of_its_forms() {
    let table = [
        ("v=0|c=IN IP4 192.0.2.1|m=audio 4 RTP/AVP 0", false),
        ("v=0|c=IN IP4 192.0.2.1|m=audio 4 RTP/AVP 0|a=sendonly", true),
        ("v=0|c=IN IP4 192.0.2.1|a=inactive|m=audio 4 RTP/AVP 0", true),
        ("v=0|c=IN IP4 192.0.2.1|a=inactive|m=audio 4 RTP/AVP 0|a=sendrecv", false),
        ("v=0|c=IN IP4 192.0.2.1|m=audio 4 RTP/AVP 0|c=IN IP4 0.0.0.0", true),
        ("--b|Content-Type: application/sdp||v=0|c=IN IP6 ::1|m=audio 4 RTP/AVP 0|--b|a=inactive", false),
    ];
    for (offer, is_holding) in table {
        assert_eq!(session(offer).remote_media.is_holding, is_holding, "{offer}");
    }
}

#[test]
fn a_description_without_audio_is_refused() {
    let streams =
        ["m=image 4 udptl t38", "m=audio 0 RTP/AVP 0", "m=audio 4 RTP/AVP", "m=audio 99999 RTP/AVP 0"];
    for stream in streams {
        assert_eq!(description(&format!("v=0|c=IN IP4 192.0.2.1|{stream}")), None, "{stream}");
    }
    assert_eq!(description("v=0|m=audio 4 RTP/AVP 0"), None);
}

#[test]
fn an_answer_has_our_origin_the_offers_streams_and_the_common_codecs() {
    let mut caller =
        session("v=0|c=IN IP4 192.0.2.1|m=video 6 RTP/AVP 96 97|m=audio 4 RTP/AVP 0 101|a=sendonly");
    let tones = "a=rtpmap:101 telephone-event/8000";
    let agent = session(&format!(
        "v=0|o=x 1 1 IN IP4 x|c=IN IP4 192.0.2.2|m=audio 8 RTP/AVP 9 0 101|a=rtpmap:9 G722/8000|{tones}|a=ice-pwd:x"
    ));
    let expected = format!(
        "v=0|o=- 7 1 IN IP4 127.0.0.1|s=-|c=IN IP4 192.0.2.2|t=0 0|m=video 0 RTP/AVP 96|m=audio 8 RTP/AVP 0 101|\
         {tones}|a=recvonly|"
    );
    assert_eq!(lines(&caller.answer(agent.remote_media.for_partner()).unwrap()), expected);
    assert_eq!(lines(&caller.answer(agent.remote_media.for_partner()).unwrap()), expected);
    assert!(lines(&caller.offer(&Playback::SILENCE)).contains("o=- 7 2 IN IP4 127.0.0.1|"));

    let tones_alone = session(&format!("v=0|c=IN IP4 192.0.2.2|m=audio 8 RTP/AVP 9 101|{tones}"));
    assert_eq!(caller.answer(tones_alone.remote_media.for_partner()), None);
}
