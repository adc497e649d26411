//! Stands in for `voice::sip`, whose parsers are private.

#[path = "../../../../../tier/voice/src/sip/account.rs"]
mod account;
#[path = "../../../../../tier/voice/src/sip/dialog.rs"]
mod dialog;
#[path = "../../../../../tier/voice/src/sip/digest.rs"]
mod digest;
#[path = "../../../../../tier/voice/src/sip/message/mod.rs"]
mod message;
#[path = "../../../../../tier/voice/src/sip/offer_answer.rs"]
mod offer_answer;
#[path = "../../../../../tier/voice/src/sip/transport.rs"]
mod transport;

use account::{Account, AudioRules, Srtp, Transport};
use audio::{LocalEndpoint, SrtpKey};
use message::sdp::{Description, Origin};
use message::server_audio::Agreement;
use message::session_timer::SessionTimer;
use message::{address, caller_id, key_press, parser, response};
use offer_answer::{Playback, Session};
use rsipstack::sip::{Method, SipMessage};
use std::net::Ipv4Addr;
use std::sync::{Arc, LazyLock};
use voice::sip::RawTrace;
use voice::{Number, Party, Prefixes};

static ACCOUNT: LazyLock<Account> = LazyLock::new(|| Account {
    servers: Vec::new(),
    domain: "pbx".to_owned(),
    user: Number::new("centre").unwrap(),
    auth_user: None,
    password: "secret".to_owned(),
    transport: Transport::Udp,
    registers: true,
    other_peers: Vec::new(),
    may_reach: Arc::new(|_| true),
    listen: (Ipv4Addr::LOCALHOST, 0).into(),
    advertised: None,
    number: None,
    prefixes: Prefixes::new(["+"]),
    written: Arc::new(Number::clone),
    lookup: None,
    certificate: None,
    audio: None,
    traces: None,
    second: None,
});

pub fn read_stream(bytes: &[u8]) {
    let mut buffer = bytes.to_vec();
    while let Ok(Some(frame)) = parser::take_frame(&mut buffer) {
        assert!((1..=parser::MESSAGE_BYTES_MAX).contains(&frame.len()));
    }
}

pub fn read_message(bytes: &[u8]) {
    let headers = match parser::parse(bytes) {
        None => return,
        Some(SipMessage::Request(request)) => {
            let arrival = caller_id::arrival(Party(1), &request, &ACCOUNT.user);
            arrival.caller.name.iter().for_each(|name| assert_one_line(name.as_str()));
            arrival.headers.iter().for_each(|header| assert_one_line(&header.value));
            parser::sequence(&request);
            key_press::parse(&request.body);
            request.headers
        }
        Some(SipMessage::Response(response)) => {
            let mut credentials = digest::Credentials::default();
            credentials.answer(&ACCOUNT, Method::Invite, "sip:1@pbx", &response);
            credentials.headers().iter().for_each(|header| assert_one_line(header.value()));
            assert_one_line(&response::read(&response).description);
            response.headers
        }
    };
    for read in [SessionTimer::of_request, SessionTimer::of_response, SessionTimer::of_refusal] {
        _ = read(&headers).map(SessionTimer::refresh_after);
    }
    // Their parts are written into our own messages.
    for header in headers.iter() {
        assert_one_line(header.value());
        address::list(header.value()).into_iter().for_each(|one| _ = address::tag(one));
    }
    let mut dialog = dialog::Dialog::outgoing("<sip:centre@pbx>", "sip:1@pbx", "sip:1@pbx".to_owned());
    dialog.retarget(&headers);
    assert_one_line(&dialog.draft(Method::Bye).request(String::new()).uri.to_string());
}

/// Takes a description as an offer, and passes its audio on to a partner.
pub fn negotiate(bytes: &[u8]) {
    let Some(offer) = Description::parse(bytes) else { return };
    let [mut party, mut partner] =
        [1, 2].map(|id| Session::new(Origin::new(id, Ipv4Addr::LOCALHOST.into()), None));
    party.take_offer(offer);
    let for_partner = party.remote_media.for_partner();
    for written in [party.answer(Playback::SILENCE), Some(partner.offer(&for_partner))].into_iter().flatten()
    {
        centralita_fuzz::assert_bounded(written.len(), bytes, 4);
        let text = String::from_utf8(written).expect("we write UTF-8");
        text.split("\r\n").for_each(assert_one_line);
    }
}

/// Takes a description as an offer and as an answer for a media server, with each use of SRTP.
pub fn negotiate_with_server(bytes: &[u8]) {
    let Some(offer) = Description::parse(bytes) else { return };
    let local = LocalEndpoint { address: ([192, 0, 2, 9], 6000).into(), key: SrtpKey([7; 30]) };
    let playback = Playback::of_server(local);
    for srtp in [Srtp::Off, Srtp::Optional, Srtp::Required] {
        let rules = AudioRules { srtp, may_reach: Arc::new(|ip| !ip.is_loopback()), latches: false };
        let mut session = Session::new(Origin::new(1, local.address.ip()), Some(rules.clone()));
        let is_usable = session.take_answer(playback.clone(), bytes).is_ok();
        session.take_offer(offer.clone());
        let answer = session.answer(playback.clone());
        assert_eq!(answer.is_some(), is_usable);
        let Some(answer) = answer else { continue };
        let theirs = session.agreement.as_ref().expect("an answer is an agreement").remote;
        assert!(!theirs.address.ip().is_loopback());
        assert!(srtp == Srtp::Optional || theirs.key.is_some() == (srtp == Srtp::Required));

        // The party must read from our answer what we have agreed to.
        let answer = Description::parse(&answer).expect("our answer is valid");
        let ours = Agreement::with_answer(&answer, &rules).expect("our answer is usable").remote;
        assert_eq!((ours.address, ours.format), (local.address, theirs.format));
        assert_eq!(ours.key, theirs.key.and(Some(local.key)));
        let mut adopted = Session::restore(session.save(), playback.clone(), rules);
        assert!(Description::parse(&adopted.requested_offer(&playback)).is_some());
    }
}

#[track_caller]
fn assert_one_line(text: &str) {
    assert!(!text.contains(['\r', '\n']), "a line break in {text:?}");
}
