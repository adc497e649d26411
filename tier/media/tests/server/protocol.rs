//! Who may control a server, and what the messages of other releases do.

use crate::fixture::*;
use access::Mode;
use access::tls::{Acceptor, Identity, authority};
use media::{Error, RemoteServers, Server};
use serde_json::{Value, json};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

async fn is_refused(remote: RemoteServers) -> bool {
    client(remote).create("acme").await.err() == Some(Error::Unreachable)
}

async fn server_without_secret() -> (Server, String) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let name = listener.local_addr().unwrap().to_string();
    (Server::start(settings(), listener, Acceptor::default(), None).unwrap(), name)
}

#[tokio::test]
async fn both_sides_need_the_secret() {
    let (_server, name) = server(Acceptor::default()).await;
    for secret in [None, Some("another secret than that".parse().unwrap())] {
        assert!(is_refused(RemoteServers { secret, ..remote(&[&name]) }).await);
    }
    let rotating = format!("\u{feff}another secret than that\r\n {SECRET} \r\n\r\n");
    create(&client(RemoteServers { secret: rotating.parse().ok(), ..remote(&[&name]) })).await;

    let (_impostor, name) = server_without_secret().await;
    assert!(is_refused(remote(&[&name])).await);
}

#[tokio::test]
async fn tls_checks_the_configured_name() {
    let folder = tempfile::tempdir().unwrap();
    let file = |name: &str, text: &str| {
        let path = folder.path().join(name);
        std::fs::write(&path, text).unwrap();
        path
    };
    let day = Duration::from_secs(86_400);
    let root = authority::create(day).unwrap();
    let own = authority::issue(&root, &["localhost".into()], None, day).unwrap();
    let identity = Identity::open(&file("own.crt", &own.certificate), &file("own.key", &own.key)).ok();
    let (_server, address) = server(Acceptor { mode: Mode::Required, identity, ..Acceptor::default() }).await;
    let name = address.replace("127.0.0.1", "localhost");
    let authorities = Some(file("ca.crt", &root.certificate));

    create(&client(RemoteServers { authorities: authorities.clone(), ..remote(&[&name]) })).await;
    assert!(is_refused(RemoteServers { authorities, ..remote(&[&address]) }).await);
    assert!(is_refused(remote(&[&name])).await);
}

async fn send(stream: &mut TcpStream, message: Value) {
    let json = message.to_string();
    stream.write_u32(json.len() as u32).await.unwrap();
    stream.write_all(json.as_bytes()).await.unwrap();
}

async fn ask(stream: &mut TcpStream, message: Value) -> Value {
    send(stream, message).await;
    let mut json = vec![0; eventually(stream.read_u32()).await.unwrap() as usize];
    stream.read_exact(&mut json).await.unwrap();
    serde_json::from_slice(&json).unwrap()
}

#[tokio::test]
async fn a_newer_controller_is_served_and_a_huge_frame_is_not_read() {
    let (server, name) = server_without_secret().await;
    let stream = &mut TcpStream::connect(name).await.unwrap();
    let hello = ask(stream, json!({ "versions": [1, 2], "nonce": vec![0; 16], "new": true })).await;
    assert_eq!(hello["versions"], json!([1]));
    ask(stream, json!({ "signatures": [] })).await;

    send(stream, json!({ "new_message": {} })).await;
    let request = |action| json!({ "request": { "room": 1, "controller": 1, "id": 1, "action": action } });
    let created = ask(stream, request(json!({ "create": { "account": "acme", "new": true } }))).await;
    assert_eq!(created["reply"]["result"]["Ok"]["account"], "acme");
    let refused = ask(stream, request(json!({ "new_action": {} }))).await;
    assert_eq!(refused["reply"]["result"]["Err"], "unsupported");

    stream.write_u32(2 << 20).await.unwrap();
    assert!(eventually(stream.read_u8()).await.is_err());
    assert_eq!(server.rooms(), 1);
}
