//! Calls that arrive at the port of another instance.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;

use tokio::io::AsyncWriteExt;
use tokio::net::{TcpListener, TcpSocket, TcpStream, UdpSocket};
use tokio::time::sleep;
use voice::sip::{self, Account, ActivePort, Secret, Srtp, Standby, StandbyFault, Transport};
use voice::{Event, Reason};

use crate::message::{Message, Phone, sound};
use crate::pbx::{LOOPBACK, Pbx, account, audio_rules, server, soon};
use crate::registration::read;

const SECRET: Secret = Secret([7; 16]);
const STANDBY: IpAddr = IpAddr::V4(Ipv4Addr::new(127, 0, 0, 2));
const STRANGER: IpAddr = IpAddr::V4(Ipv4Addr::new(127, 0, 0, 3));

async fn active_line() -> Pbx {
    Pbx::with(|account| {
        account.standby_secret = Some(SECRET);
        account.audio = Some(audio_rules(Srtp::Off));
    })
    .await
}

fn standby_for(address: SocketAddr, is_udp: bool, secret: Secret) -> (Standby, SocketAddr) {
    (
        Standby::start(STANDBY, ActivePort { address, is_udp, secret }),
        SocketAddr::new(STANDBY, address.port()),
    )
}

/// Sends a request again and again, as a phone does, until `outcome` is there.
async fn repeat<T>(
    socket: &UdpSocket,
    request: &Message,
    to: SocketAddr,
    outcome: impl Future<Output = T>,
) -> T {
    let sending = async {
        loop {
            socket.send_to(request.0.as_bytes(), to).await.unwrap();
            sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::select! {
        outcome = soon("outcome", outcome) => outcome,
        never = sending => never,
    }
}

/// The next message with this start, and its sender.
async fn receive(socket: &UdpSocket, start: &str) -> (Message, SocketAddr) {
    let mut buffer = vec![0; 65_536];
    loop {
        let (length, sender) = soon(start, socket.recv_from(&mut buffer)).await.unwrap();
        if buffer.starts_with(start.as_bytes()) {
            return (Message(String::from_utf8_lossy(&buffer[..length]).into_owned()), sender);
        }
    }
}

async fn connect(from: IpAddr, to: SocketAddr) -> TcpStream {
    loop {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind(SocketAddr::new(from, 0)).unwrap();
        match socket.connect(to).await {
            Ok(stream) => return stream,
            Err(_) => sleep(Duration::from_millis(50)).await,
        }
    }
}

#[tokio::test]
async fn a_call_is_answered_from_where_it_arrived_and_outlasts_the_standby() {
    let mut pbx = active_line().await;
    let (standby, fixed) = standby_for(pbx.address, true, SECRET);
    let trunk = UdpSocket::bind(LOOPBACK).await.unwrap();
    let mut phone = Phone::new();
    let invite = phone.request("INVITE", &sound(4000, "sendrecv"));
    let (ringing, sender) = repeat(&trunk, &invite, fixed, receive(&trunk, "SIP/2.0 ")).await;
    assert_eq!(sender, fixed, "{ringing:?}");
    let Event::Arrived(arrival) = pbx.event().await else { panic!("no arrival") };

    standby.close().await;
    pbx.dialer.connect_media(arrival.party, server(6000)).await.unwrap();
    let (answer, sender) = receive(&trunk, "SIP/2.0 200").await;
    assert_eq!(sender, pbx.address);
    phone.learn_tag(&answer);
    trunk.send_to(phone.request("ACK", "").0.as_bytes(), pbx.address).await.unwrap();
    pbx.dialer.hang_up(arrival.party, Reason::Busy).await;
    assert_eq!(receive(&trunk, "BYE").await.1, pbx.address);
}

#[tokio::test]
async fn a_stranger_gains_nothing_from_a_standby_or_from_a_header_of_its_own() {
    let mut pbx = active_line().await;
    let (_standby, fixed) = standby_for(pbx.address, true, SECRET);
    let stranger = UdpSocket::bind((STRANGER, 0)).await.unwrap();
    let invite = Phone::new().request("INVITE", &sound(4000, "sendrecv"));
    assert_eq!(
        repeat(&stranger, &invite, fixed, pbx.events.recv()).await,
        Some(Event::UnknownSender(STRANGER))
    );

    let trunk = Ipv4Addr::LOCALHOST.to_ipv6_mapped().octets();
    let header =
        |secret: Secret| [&[0][..], &secret.0, &trunk, &5060_u16.to_be_bytes(), invite.0.as_bytes()].concat();
    stranger.send_to(&header(Secret([8; 16])), pbx.address).await.unwrap();
    pbx.settle().await;
    assert!(pbx.events.try_recv().is_err());
    stranger.send_to(&header(SECRET), pbx.address).await.unwrap();
    assert!(matches!(pbx.event().await, Event::Arrived(_)), "only the secret was wrong");
}

#[tokio::test]
async fn connections_are_passed_on_with_their_peers_and_follow_the_line() {
    let carrier = TcpListener::bind(LOOPBACK).await.unwrap();
    let port = TcpListener::bind(LOOPBACK).await.unwrap().local_addr().unwrap().port();
    let [first, second] = [4, 5].map(|host| ActivePort {
        address: ([127, 0, 0, host], port).into(),
        is_udp: false,
        secret: Secret([host; 16]),
    });
    let (standby, fixed) = standby_for(first.address, false, first.secret);
    for active in [first, second] {
        let account = Account {
            transport: Transport::Tcp,
            listen: active.address,
            standby_secret: Some(active.secret),
            ..account(carrier.local_addr().unwrap())
        };
        let (dialer, mut events) = sip::open(account).await.unwrap();
        standby.follow(active);
        let _stranger = soon("port", connect(STRANGER, fixed)).await;
        while soon("report", events.recv()).await != Some(Event::UnknownSender(STRANGER)) {}
        for address in [fixed, active.address] {
            let mut stream = connect(Ipv4Addr::LOCALHOST.into(), address).await;
            stream.write_all(Phone::new().request("OPTIONS", "").0.as_bytes()).await.unwrap();
            read(&mut stream).await.has(&["SIP/2.0 200"]);
        }
        dialer.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn the_port_stays_closed_while_the_active_instance_does_not_answer() {
    let deaf = UdpSocket::bind(LOOPBACK).await.unwrap();
    let (standby, fixed) = standby_for(deaf.local_addr().unwrap(), true, SECRET);
    sleep(Duration::from_secs(10)).await;
    assert_eq!(standby.fault(), None, "another instance may be taking the line");
    drop(UdpSocket::bind(fixed).await.unwrap());
    sleep(Duration::from_secs(10)).await;
    assert_eq!(standby.fault(), Some(StandbyFault::Unreachable));
}
