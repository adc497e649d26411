//! SRV lookups at a name server on loopback, whose replies are written without the crate's DNS library.

use std::net::SocketAddr;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, UdpSocket};
use voice::sip::{Transport, srv};

use crate::pbx::LOOPBACK;

const NAME: &str = "_sip._udp.carrier.test";
const FOUND: u16 = 0x8180;
const TRUNCATED: u16 = 0x8380;
const SERVER_FAILURE: u16 = 0x8182;
const NO_SUCH_NAME: u16 = 0x8183;
/// The priority, the weight and the encoded target. The last is the root.
const RECORDS: [(u16, u16, &[u8]); 4] = [
    (20, 900, b"\x05spare\x04test\0"),
    (10, 20, b"\x05small\x04test\0"),
    (10, 80, b"\x05large\x04test\0"),
    (5, 0, b"\0"),
];

fn reply(query: &[u8], flags: u16) -> Vec<u8> {
    let records = if flags == FOUND { &RECORDS[..] } else { &[] };
    let mut reply = query.to_vec();
    reply[2..4].copy_from_slice(&flags.to_be_bytes());
    reply[7] = records.len() as u8;
    for &(priority, weight, target) in records {
        // The question's name, the type SRV, the class IN, and a lifetime of 60 s.
        let head = [0xc00c, 33, 1, 0, 60];
        let data = [6 + target.len() as u16, priority, weight, 5080];
        reply.extend(head.into_iter().chain(data).flat_map(u16::to_be_bytes));
        reply.extend(target);
    }
    reply
}

/// Over UDP it first replies with a wrong id, and then with these flags. Over TCP it has the records.
async fn name_server(flags: u16) -> SocketAddr {
    let (listener, socket) = loop {
        let listener = TcpListener::bind(LOOPBACK).await.unwrap();
        if let Ok(socket) = UdpSocket::bind(listener.local_addr().unwrap()).await {
            break (listener, socket);
        }
    };
    let address = socket.local_addr().unwrap();
    tokio::spawn(async move {
        let mut buffer = [0; 512];
        while let Ok((len, client)) = socket.recv_from(&mut buffer).await {
            let mut stray = reply(&buffer[..len], NO_SUCH_NAME);
            stray[0] ^= 1;
            socket.send_to(&stray, client).await.unwrap();
            socket.send_to(&reply(&buffer[..len], flags), client).await.unwrap();
        }
    });
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let mut query = vec![0; stream.read_u16().await.unwrap().into()];
            stream.read_exact(&mut query).await.unwrap();
            let reply = reply(&query, FOUND);
            stream.write_u16(reply.len() as u16).await.unwrap();
            stream.write_all(&reply).await.unwrap();
        }
    });
    address
}

#[tokio::test]
async fn targets_are_ordered_by_priority_and_drawn_by_weight() {
    let server = name_server(FOUND).await;
    let mut large_first = 0;
    for _ in 0..500 {
        let targets = srv::look_up(NAME, &[server]).await;
        assert_eq!((targets.len(), targets[2].host.as_str(), targets[2].port), (3, "spare.test", 5080));
        large_first += u32::from(targets[0].host == "large.test");
    }
    // The bounds are eight standard deviations from 400.
    assert!((328..=472).contains(&large_first), "{large_first}");
}

#[tokio::test]
async fn a_lookup_passes_failed_name_servers_and_uses_tcp_for_a_truncated_reply() {
    let silent = UdpSocket::bind(LOOPBACK).await.unwrap();
    let failing = name_server(SERVER_FAILURE).await;
    let truncating = name_server(TRUNCATED).await;
    assert_eq!(srv::look_up(NAME, &[silent.local_addr().unwrap(), failing, truncating]).await.len(), 3);
    assert_eq!(srv::look_up(NAME, &[name_server(NO_SUCH_NAME).await, truncating]).await, []);
    assert_eq!(srv::look_up(NAME, &[failing]).await, []);
}

#[test]
fn addresses_and_local_names_have_no_records() {
    assert_eq!(srv::record_name("carrier.test", &Transport::Udp).as_deref(), Some(NAME));
    for host in ["127.0.0.1", "::ffff:127.0.0.1", "localhost", "pbx", "pbx.invalid"] {
        assert_eq!(srv::record_name(host, &Transport::Udp), None, "{host}");
    }
}
