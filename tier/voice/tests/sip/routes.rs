//! Where the requests within a call are sent.

use std::net::SocketAddr;

use tokio::io::AsyncWriteExt;
use tokio::net::{TcpListener, UdpSocket};
use voice::sip::{self, Account, Transport};
use voice::{Event, Reason};

use crate::message::{Phone, sound};
use crate::pbx::{LOOPBACK, Pbx, account, ring, server, skip, soon};
use crate::registration::read;

/// Another machine of the carrier.
const NODE: &str = "127.0.0.2";

async fn socket_at(host: &str) -> (UdpSocket, SocketAddr) {
    let socket = UdpSocket::bind((host, 0)).await.unwrap();
    let address = socket.local_addr().unwrap();
    (socket, address)
}

fn admit_node(account: &mut Account) {
    account.other_peers = vec![NODE.parse().unwrap()];
}

fn admit_node_beyond_reach(account: &mut Account) {
    admit_node(account);
    account.may_reach = std::sync::Arc::new(|_| false);
}

#[tokio::test]
async fn a_gateway_is_probed_and_hung_up_at_the_port_of_its_contact() {
    let mut pbx = Pbx::with_audio(sip::Srtp::Off).await;
    let (socket, listening) = socket_at("127.0.0.1").await;
    let mut phone = Phone::new();
    let invite = phone.request("INVITE", &sound(4000, "sendrecv")).at(listening);
    phone.learn_tag(&pbx.ask(&invite, 180).await);
    let Event::Arrived(arrival) = pbx.event().await else { panic!("no arrival") };
    pbx.dialer.connect_media(arrival.party, server(6000)).await.unwrap();
    pbx.response(&invite, 200).await;
    pbx.send(&phone.request("ACK", "")).await;
    pbx.settle().await;

    skip(121).await;
    let mut gateway = pbx.beside(socket).await;
    let probe = gateway.expect("INVITE").await;
    gateway.send(&probe.reply(200, &sound(4000, "sendrecv")).at(listening)).await;
    gateway.expect("ACK").await;
    pbx.dialer.hang_up(arrival.party, Reason::Busy).await;
    gateway.expect("BYE").await;
}

#[tokio::test]
async fn requests_go_to_the_first_route_or_else_to_the_contact() {
    // The 200's Contact and Record-Route, and the URI and the routes of the requests that follow.
    let table: [(_, _, _, &[&str]); 4] = [
        ("NODE", "", "sip:phone@NODE", &[]),
        ("far", "<sip:b;lr>, <sip:NODE;lr=on>", "sip:phone@far", &["<sip:NODE;lr=on>", "<sip:b;lr>"]),
        ("far", "<sip:b;lr>, <sip:%2B1@NODE>", "sip:%2B1@NODE", &["<sip:b;lr>", "<sip:phone@far>"]),
        ("far", "<sip:NODE;method=INVITE;x=1?a=b>", "sip:NODE;x=1", &["<sip:phone@far>"]),
    ];
    for (contact, recorded, uri, routes) in table {
        let mut proxy = Pbx::with(admit_node).await;
        let (socket, address) = socket_at(NODE).await;
        let filled = |text: &str| text.replace("NODE", &address.to_string());
        let party = proxy.dialer.ring(ring("201")).await.unwrap();
        let mut answer =
            proxy.expect("INVITE").await.reply(200, &sound(4000, "sendrecv")).at(filled(contact));
        if !recorded.is_empty() {
            answer = answer.with(&format!("Record-Route: {}", filled(recorded)));
        }
        proxy.send(&answer).await;
        assert_eq!(proxy.event().await, Event::Answered(party));
        let mut node = proxy.beside(socket).await;
        let mut requests = vec![node.expect("ACK").await];
        skip(121).await;
        let probe = node.expect("INVITE").await;
        node.send(&probe.reply(200, &sound(4000, "sendrecv")).at(filled(contact))).await;
        requests.extend([probe, node.expect("ACK").await]);
        proxy.dialer.hang_up(party, Reason::Busy).await;
        requests.push(node.answer("BYE", 200, "").await);
        for request in requests {
            assert_eq!(request.0.split(' ').nth(1), Some(filled(uri).as_str()), "{}", request.0);
            assert_eq!(
                request.headers("Route"),
                routes.iter().map(|route| filled(route)).collect::<Vec<_>>()
            );
        }
        proxy.settle().await;
        assert!(!proxy.has_unread("ACK") && !proxy.has_unread("BYE"));
    }
}

#[tokio::test]
async fn an_address_that_the_line_may_not_use_gets_nothing() {
    let table =
        [((|_| {}) as fn(&mut Account), ""), (admit_node_beyond_reach, ""), (admit_node, ";transport=tcp")];
    for (change, parameters) in table {
        let mut pbx = Pbx::with(change).await;
        let (socket, address) = socket_at(NODE).await;
        let party = pbx.dialer.ring(ring("201")).await.unwrap();
        let answer = pbx.expect("INVITE").await.reply(200, &sound(4000, "sendrecv"));
        pbx.send(&answer.at(format!("{address}{parameters}"))).await;
        pbx.expect("ACK").await;
        pbx.dialer.hang_up(party, Reason::Busy).await;
        pbx.expect("BYE").await;
        assert!(socket.into_std().unwrap().recv(&mut [0; 1]).is_err());
    }
}

#[tokio::test]
async fn what_a_silent_contact_leaves_unanswered_also_goes_where_the_call_began() {
    let mut pbx = Pbx::new().await;
    let (socket, unforwarded) = socket_at("127.0.0.1").await;
    let party = pbx.dialer.ring(ring("201")).await.unwrap();
    let answer = pbx.expect("INVITE").await.reply(200, &sound(4000, "sendrecv")).at(unforwarded);
    for _ in 0..3 {
        pbx.send(&answer).await;
    }
    pbx.beside(socket).await.expect("ACK").await;
    pbx.expect("ACK").await;
    pbx.dialer.hang_up(party, Reason::Busy).await;
    pbx.expect("BYE").await;
}

#[tokio::test]
async fn over_tcp_only_another_host_gets_a_connection_of_its_own() {
    for host in [NODE, "127.0.0.1"] {
        let [listener, other] =
            [TcpListener::bind(LOOPBACK).await, TcpListener::bind((host, 0)).await].map(Result::unwrap);
        let mut account = Account { transport: Transport::Tcp, ..account(listener.local_addr().unwrap()) };
        admit_node(&mut account);
        let (dialer, mut events) = sip::open(account).await.unwrap();
        let mut stream = soon("connection", listener.accept()).await.unwrap().0;
        let options = read(&mut stream).await;
        stream.write_all(options.reply(200, "").0.as_bytes()).await.unwrap();
        let party = dialer.ring(ring("201")).await.unwrap();
        let answer = read(&mut stream).await.reply(200, &sound(4000, "sendrecv"));
        let answer = answer.at(format!("{};transport=TCP", other.local_addr().unwrap()));
        stream.write_all(answer.0.as_bytes()).await.unwrap();
        while soon("answer", events.recv()).await != Some(Event::Answered(party)) {}
        dialer.hang_up(party, Reason::Busy).await;

        let mut own =
            if host == NODE { Some(soon("connection", other.accept()).await.unwrap().0) } else { None };
        for start in ["ACK sip:phone@", "BYE sip:phone@"] {
            read(own.as_mut().unwrap_or(&mut stream)).await.has(&[start]);
        }
    }
}
