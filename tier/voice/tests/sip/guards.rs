//! What the dialer must refuse: unknown senders, forbidden numbers and malformed messages.

use std::io::ErrorKind;

use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use tokio::net::UdpSocket;
use voice::{Caller, Event, Name, Number, PARTIES_MAX, Prefixes, Reason, Refusal, Ring};

use crate::message::{Message, Phone, sound};
use crate::pbx::{LOOPBACK, Pbx, ring, soon};

const SEED: u64 = 51;

#[tokio::test]
async fn calls_are_accepted_only_from_the_addresses_of_the_pbx() {
    let stranger = std::net::UdpSocket::bind("127.0.0.2:0").unwrap();
    let other = UdpSocket::bind("127.0.0.2:0").await.unwrap();
    let peer = other.local_addr().unwrap().to_string().parse().unwrap();
    let mut pbx = Pbx::with(|account| account.other_peers = vec![peer]).await;
    let invite = |who: &str| Phone::new().request("INVITE", "").with(&format!("X-Who: {who}")).0;
    stranger.send_to(invite("stranger").as_bytes(), pbx.address).unwrap();
    other.send_to(invite("other").as_bytes(), pbx.address).await.unwrap();

    let Event::Arrived(arrival) = pbx.event().await else { panic!("no arrival") };
    assert_eq!(arrival.headers[0].value, "other");
    let mut buffer = [0; 2_048];
    soon("ringing", other.recv(&mut buffer)).await.unwrap();
    assert!(buffer.starts_with(b"SIP/2.0 180"));
    stranger.set_nonblocking(true).unwrap();
    assert_eq!(stranger.recv(&mut buffer).unwrap_err().kind(), ErrorKind::WouldBlock);
    assert_eq!(pbx.dialer.parties(), 1);
}

#[tokio::test]
async fn only_allowed_prefixes_are_dialled() {
    let pbx = Pbx::new().await;
    assert_eq!(pbx.dialer.ring(ring("+4420")).await, Err(Refusal::Forbidden));
    assert_eq!(pbx.dialer.ring(ring("252611234567")).await, Err(Refusal::Forbidden));
    pbx.dialer.allow(Prefixes::new(["+44"]));
    assert!(pbx.dialer.ring(ring("+4420")).await.is_ok());
    assert_eq!(pbx.dialer.ring(ring("+34600")).await, Err(Refusal::Forbidden));
}

#[tokio::test]
async fn a_callers_number_is_asserted_to_an_extension_alone() {
    let mut pbx = Pbx::new().await;
    let shown = Caller { number: Number::new("+4420").ok(), name: None };
    for (to, asserted) in [("201", "+4420@pbx"), ("+34600", "+34910000000@pbx;user=phone")] {
        pbx.dialer.ring(Ring { shown: shown.clone(), ..ring(to) }).await.unwrap();
        let invite = pbx.answer("INVITE", 486, "").await;
        let identity = format!("\"+4420\" <sip:{asserted}>");
        assert_eq!(invite.header("P-Asserted-Identity"), identity);
        assert!(invite.header("From").starts_with(&identity));
    }
}

#[tokio::test]
async fn parties_are_bounded() {
    // With no connection to be had, the rings wait and send nothing. The clock stands, so that none ends.
    let closed = tokio::net::TcpSocket::new_v4().unwrap();
    closed.bind(LOOPBACK.parse().unwrap()).unwrap();
    let mut account = crate::pbx::account(closed.local_addr().unwrap());
    account.transport = voice::sip::Transport::Tcp;
    tokio::time::pause();
    let (dialer, _events) = voice::sip::open(account).await.unwrap();
    for _ in 0..PARTIES_MAX {
        dialer.ring(ring("201")).await.unwrap();
    }
    assert_eq!(dialer.ring(ring("201")).await, Err(Refusal::Full));
}

#[tokio::test]
async fn malformed_and_huge_invites_make_no_call() {
    let mut pbx = Pbx::new().await;
    let invite = || Phone::new().request("INVITE", &sound(4000, "sendrecv"));
    let without = |name: &str| Message(invite().0.replace(&format!("\n{name}: "), "\nSubject: "));
    for name in ["Via", "From", "To", "Call-ID", "CSeq"] {
        pbx.send(&without(name)).await;
    }
    pbx.send(&invite().with(&format!("Subject: {}", "a".repeat(17_000)))).await;
    pbx.send(&invite().with("Subject: a\rVia: b")).await;
    pbx.send(&invite().with("Content-Length: 9999")).await;
    pbx.send(&Message(invite().0.replace("1 INVITE", "1 BYE"))).await;
    pbx.ask(&without("Contact"), 400).await;
    pbx.ask(&invite().with("Require: 100rel, precondition"), 420).await;
    pbx.ask(&Phone::new().request("INVITE", "no description"), 488).await;
    assert_eq!(pbx.dialer.parties(), 0);
}

#[tokio::test]
async fn no_garbled_message_stops_the_dialer() {
    let mut pbx = Pbx::new().await;
    let mut random = ChaCha8Rng::seed_from_u64(SEED);
    let pieces =
        ["", "<", ">", "\"", ";", ":", "@", "[", "]", ",", "=", "%", " ", "\r\n", "é", "99999999999"];
    for _ in 0..50 {
        for _ in 0..10 {
            let mut bytes = Phone::new().request("INVITE", &sound(4000, "sendrecv")).0.into_bytes();
            for _ in 0..random.random_range(1..5) {
                let start = random.random_range(0..bytes.len() - 8);
                let end = start + random.random_range(0..8);
                bytes.splice(start..end, pieces.choose(&mut random).unwrap().bytes());
            }
            pbx.send_bytes(&bytes).await;
        }
        pbx.ask(&Phone::new().request("OPTIONS", ""), 200).await;
    }
}

#[tokio::test]
async fn no_typed_number_or_name_makes_a_header() {
    let mut pbx = Pbx::new().await;
    let mut random = ChaCha8Rng::seed_from_u64(SEED);
    let mut pieces =
        vec!["\r\nEvil: 1", "\n", "\r", "\0", "\u{85}", "\"", "\\", "<", ">", "@", ";", "?", "%0A", " "];
    pieces.extend(["1", "a", "#", "*", "."].repeat(4));
    let mut typed =
        || (0..random.random_range(1..5)).map(|_| *pieces.choose(&mut random).unwrap()).collect::<String>();
    let names = |invite: &Message| -> Vec<String> {
        invite
            .0
            .split(['\r', '\n'])
            .skip(1)
            .map(|line| line.split([':', '=']).next().unwrap().to_owned())
            .collect()
    };
    pbx.dialer.ring(ring("201")).await.unwrap();
    let plain = names(&pbx.answer("INVITE", 486, "").await);
    for _ in 0..200 {
        let [to, shown, name] = [format!("2{}", typed()), typed(), typed()];
        let case = format!("seed {SEED}: {to:?}, {shown:?}, {name:?}");
        let to = Number::new(&to).unwrap_or(ring("201").to);
        let shown = Caller { number: Number::new(&shown).ok(), name: Name::new(&name) };
        let party = pbx.dialer.ring(Ring { to, shown, from: None, with: None }).await.unwrap();
        let invite = pbx.answer("INVITE", 486, "").await;
        assert_eq!(names(&invite), plain, "{case}");
        let count = |header: &str| {
            ["\"", "<", ">", "@", ";", "\\", "?"].map(|sign| invite.header(header).matches(sign).count())
        };
        let (name, uri) = invite.header("From").rsplit_once('"').unwrap();
        assert!(
            !name[1..].contains(['"', '\\', '\0']) && uri.matches(['@', ';', '?']).count() == 2,
            "{case}"
        );
        assert_eq!(count("To"), [0, 1, 1, 1, 0, 0, 0], "{case}");
        pbx.dialer.hang_up(party, Reason::Busy).await;
    }
}
