//! Registration, and the three transports.

use std::sync::Arc;

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::{ClientConfig, RootCertStore, ServerConfig, crypto};
use voice::sip::{self, Account, Transport};
use voice::{Event, Fault};

use crate::message::{Message, Phone};
use crate::pbx::{LOOPBACK, Pbx, account, ring, skip, soon};

const CHALLENGE: &str = "WWW-Authenticate: Digest realm=\"pbx\", nonce=\"1\"";

#[tokio::test]
async fn a_registration_is_renewed_and_withdrawn() {
    let mut pbx = Pbx::with(|account| account.registers = true).await;
    let first = pbx.expect("REGISTER sip:pbx ").await;
    pbx.send(&first.reply(423, "").with("Min-Expires: 300")).await;
    let second = pbx.expect("REGISTER").await;
    pbx.send(&second.reply(401, "").with(CHALLENGE)).await;
    pbx.answer("REGISTER", 200, "")
        .await
        .has(&["Expires: 300", "response=\"0387dc4e60bacbd80417448efa624b2d\""]);
    assert_eq!(pbx.events.recv().await, Some(Event::Registered));
    skip(151).await;
    skip(7).await;
    assert_eq!(pbx.answer("REGISTER", 200, "").await.header("Call-ID"), first.header("Call-ID"));
    pbx.dialer.stop().await;
    pbx.expect("REGISTER").await.has(&["Expires: 0"]);
}

/// A registrar that has granted ten minutes.
async fn registrar(headers: &[&str]) -> Pbx {
    let mut pbx = Pbx::with(|account| account.registers = true).await;
    let granted = pbx.expect("REGISTER").await.reply(200, "").with("Expires: 600");
    pbx.send(&headers.iter().fold(granted, |response, header| response.with(header))).await;
    assert_eq!(pbx.line_event().await, Event::Registered);
    pbx
}

#[tokio::test]
async fn a_long_registration_is_kept_open_with_options_and_renewed_in_time() {
    let mut pbx = registrar(&[]).await;
    for _ in 0..18 {
        skip(15).await;
        let options = pbx.expect("").await;
        pbx.send(&options.has(&["OPTIONS sip:pbx "]).reply(401, "").with(CHALLENGE)).await;
        pbx.settle().await;
    }
    assert_eq!(pbx.unread, []);
    skip(31).await;
    skip(7).await;
    pbx.expect("REGISTER").await;
}

#[tokio::test]
async fn a_registrar_that_falls_silent_is_asked_at_once_but_not_for_each_ignored_options() {
    let mut pbx = registrar(&[]).await;
    for is_first in [true, false, false] {
        skip(15).await;
        pbx.expect("").await.has(&["OPTIONS sip:pbx "]);
        skip(8).await;
        if is_first {
            let register = pbx.expect("REGISTER").await;
            pbx.send(&register.reply(200, "").with("Expires: 600")).await;
        }
        pbx.settle().await;
        assert_eq!(pbx.unread, []);
    }
    skip(15).await;
    pbx.answer("OPTIONS", 200, "").await;
    pbx.settle().await;
    for request in ["OPTIONS", "REGISTER"] {
        skip(if request == "OPTIONS" { 15 } else { 8 }).await;
        pbx.expect(request).await;
    }
    skip(8).await;
    assert_eq!(pbx.line_event().await, Event::Unreachable(Fault::NoAnswer));
}

#[tokio::test]
async fn a_new_mapping_at_the_nat_is_registered_at_once() {
    let mut pbx = registrar(&[]).await;
    for port in [1024, 1024, 1025] {
        assert!(!pbx.has_unread("REGISTER"));
        skip(15).await;
        let options = pbx.expect("").await;
        let response = options.has(&["OPTIONS sip:pbx "]).reply(200, "").0;
        pbx.send(&Message(response.replace(";rport", &format!(";rport={port};received=127.0.0.8")))).await;
        pbx.settle().await;
    }
    assert!(pbx.has_unread("REGISTER"));
}

#[tokio::test]
async fn a_call_takes_the_service_route_and_names_telephone_numbers() {
    let mut pbx =
        registrar(&["Service-Route: <sip:orig@a;lr>, <sip:b;lr>", "Service-Route: <sip:c;lr>"]).await;
    let party = pbx.dialer.ring(ring("+34600111222")).await.unwrap();
    let invite = pbx.answer("INVITE", 180, "").await;
    assert_eq!(invite.headers("Route"), ["<sip:orig@a;lr>", "<sip:b;lr>", "<sip:c;lr>"]);
    invite.has(&["INVITE sip:+34600111222@pbx;user=phone ", "To: <sip:+34600111222@pbx;user=phone>"]);
    assert_eq!(invite.header("P-Preferred-Identity"), "<sip:+34910000000@pbx;user=phone>");
    pbx.send(&invite.reply(200, &crate::message::sound(4000, "sendrecv"))).await;
    assert!(pbx.expect("ACK").await.headers("Route").is_empty());
    pbx.dialer.hang_up(party, voice::Reason::Busy).await;
    assert!(pbx.expect("BYE").await.headers("Route").is_empty());

    pbx.dialer.ring(ring("201")).await.unwrap();
    let invite = pbx.expect("INVITE sip:201@pbx ").await;
    assert!(!invite.0.contains("user=phone") && invite.headers("P-Preferred-Identity").is_empty());
}

#[tokio::test]
async fn a_wrong_password_is_tried_once() {
    let mut pbx = Pbx::with(|account| account.registers = true).await;
    for _ in 0..2 {
        let register = pbx.expect("REGISTER").await;
        pbx.send(&register.reply(401, "").with(CHALLENGE)).await;
    }
    assert_eq!(pbx.events.recv().await, Some(Event::Unreachable(Fault::Credentials)));
}

/// The next message, without its body.
pub async fn read(stream: &mut (impl AsyncRead + Unpin)) -> Message {
    let mut text = String::new();
    while !text.ends_with("\r\n\r\n") {
        text.push(soon("message", stream.read_u8()).await.unwrap().into());
    }
    let message = Message(text);
    let mut body = vec![0; message.header("Content-Length").parse().unwrap()];
    stream.read_exact(&mut body).await.unwrap();
    message
}

/// Takes a registration, and calls on the same connection.
async fn register_and_call(stream: &mut (impl AsyncRead + AsyncWrite + Unpin)) -> Message {
    let register = read(stream).await;
    let both = register.reply(200, "").0 + "\r\n\r\n" + &Phone::new().request("INVITE", "").0;
    stream.write_all(both.as_bytes()).await.unwrap();
    read(stream).await.has(&["SIP/2.0 180"]);
    register
}

async fn listening(transport: Transport) -> (TcpListener, Account) {
    let listener = TcpListener::bind(LOOPBACK).await.unwrap();
    let account = Account { transport, registers: true, ..account(listener.local_addr().unwrap()) };
    (listener, account)
}

#[tokio::test]
async fn tcp_is_connected_again_and_a_huge_message_closes_its_connection() {
    let (listener, account) = listening(Transport::Tcp).await;
    let (dialer, _events) = sip::open(account).await.unwrap();
    register_and_call(&mut soon("connection", listener.accept()).await.unwrap().0).await;
    let mut second = soon("connection", listener.accept()).await.unwrap().0;
    let register = register_and_call(&mut second).await;

    let contact = register.has(&[";transport=tcp"]).header("Contact");
    let mut theirs = TcpStream::connect(contact.split(['@', ';']).nth(1).unwrap()).await.unwrap();
    theirs.write_all(Phone::new().request("OPTIONS", "").0.as_bytes()).await.unwrap();
    read(&mut theirs).await.has(&["SIP/2.0 200"]);
    let huge = Phone::new().request("INVITE", "").with("Content-Length: 1000000000");
    theirs.write_all(huge.0.as_bytes()).await.unwrap();
    assert!(soon("end", theirs.read_u8()).await.is_err());
    assert_eq!(dialer.parties(), 2);
}

/// A server with a certificate for `pbx.test`, and a client that trusts it.
fn tls_pair() -> (Arc<ServerConfig>, Arc<ClientConfig>) {
    let issued = rcgen::generate_simple_self_signed(["pbx.test".to_owned()]).unwrap();
    let provider = Arc::new(crypto::ring::default_provider());
    let key = PrivateKeyDer::Pkcs8(issued.signing_key.serialize_der().into());
    let server =
        ServerConfig::builder_with_provider(provider.clone()).with_safe_default_protocol_versions().unwrap();
    let server = server.with_no_client_auth().with_single_cert(vec![issued.cert.der().clone()], key).unwrap();
    let mut roots = RootCertStore::empty();
    roots.add(issued.cert.der().clone()).unwrap();
    let client = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions().unwrap();
    (Arc::new(server), Arc::new(client.with_root_certificates(roots).with_no_client_auth()))
}

#[tokio::test]
async fn with_a_certificate_the_pbx_may_open_tls_connections() {
    let (server, config) = tls_pair();
    let name = || "pbx.test".try_into().unwrap();
    let (listener, account) = listening(Transport::Tls { config: config.clone(), name: name() }).await;
    let _open = sip::open(Account { certificate: Some(server.clone()), ..account }).await.unwrap();
    let (ours, _) = soon("connection", listener.accept()).await.unwrap();
    let mut ours = TlsAcceptor::from(server).accept(ours).await.unwrap();
    let register = register_and_call(&mut ours).await;
    let contact = register.header("Contact").split(['@', ';']).nth(1).unwrap();

    let _without_handshake = TcpStream::connect(contact).await.unwrap();
    let theirs = TcpStream::connect(contact).await.unwrap();
    let mut theirs = tokio_rustls::TlsConnector::from(config).connect(name(), theirs).await.unwrap();
    theirs.write_all(Phone::new().request("INVITE", "").0.as_bytes()).await.unwrap();
    read(&mut theirs).await.has(&["SIP/2.0 180", contact]);
}

#[tokio::test]
async fn tls_needs_a_certificate_for_the_name_of_the_pbx() {
    let (server, config) = tls_pair();
    let acceptor = TlsAcceptor::from(server);
    let tls = |name: &'static str| Transport::Tls { config: config.clone(), name: name.try_into().unwrap() };

    let (listener, account) = listening(tls("other.test")).await;
    let accept = async |listener: &TcpListener| acceptor.accept(listener.accept().await?.0).await;
    let (checked, _) = tokio::join!(sip::check(&account), accept(&listener));
    assert!(matches!(checked, Err(Fault::Tls(_))), "{checked:?}");

    let (listener, account) = listening(tls("pbx.test")).await;
    let _open = sip::open(account).await.unwrap();
    let mut stream = soon("connection", accept(&listener)).await.unwrap();
    register_and_call(&mut stream).await.has(&["SIP/2.0/TLS", ";transport=tls"]);
}
