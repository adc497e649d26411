//! A dialer with its PBX, whose every move a test makes.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use audio::{LocalEndpoint, RemoteEndpoint, SrtpKey};
use tokio::net::UdpSocket;
use tokio::task::JoinHandle;
use tokio::time;
use voice::sip::{self, Account, AudioRules, Srtp, Transport};
use voice::{Caller, Dialer, End, Event, Events, Number, Party, Prefixes, Refusal, Ring};

use crate::message::{Message, Phone, sound};

pub const LOOPBACK: &str = "127.0.0.1:0";
const PATIENCE: Duration = Duration::from_secs(60);

pub fn number(text: &str) -> Number {
    Number::new(text).unwrap()
}

pub fn ring(to: &str) -> Ring {
    Ring { to: number(to), shown: Caller::default(), from: None, with: None }
}

pub fn account(server: SocketAddr) -> Account {
    Account {
        servers: vec![server],
        domain: "pbx".to_owned(),
        user: number("centre"),
        auth_user: None,
        password: "secret".to_owned(),
        transport: Transport::Udp,
        registers: false,
        other_peers: Vec::new(),
        may_reach: Arc::new(|_| true),
        listen: LOOPBACK.parse().unwrap(),
        advertised: None,
        number: Some(number("+34910000000")),
        prefixes: Prefixes::new(["2", "+34"]),
        written: Arc::new(Number::clone),
        lookup: None,
        certificate: None,
        audio: None,
        traces: None,
        standby_secret: None,
        second: None,
    }
}

/// A media server's endpoint. Nothing is sent to it.
pub fn server(port: u16) -> LocalEndpoint {
    LocalEndpoint { address: ([0, 0, 0, 0], port).into(), key: SrtpKey([0; 30]) }
}

pub fn audio_rules(srtp: Srtp) -> AudioRules {
    AudioRules { srtp, may_reach: Arc::new(|ip| ip == std::net::Ipv4Addr::LOCALHOST), latches: false }
}

/// Fails a test that would hang.
pub async fn soon<T>(what: &str, future: impl Future<Output = T>) -> T {
    time::timeout(PATIENCE, future).await.unwrap_or_else(|_| panic!("no {what}"))
}

/// Moves the clock on, for all but rsipstack's own timers.
pub async fn skip(seconds: u64) {
    time::pause();
    time::advance(Duration::from_secs(seconds)).await;
    time::resume();
}

pub struct Pbx {
    pub dialer: Arc<dyn Dialer>,
    pub events: Events,
    /// The dialer's.
    pub address: SocketAddr,
    socket: UdpSocket,
    seen: Vec<Message>,
    /// Messages that came before they were expected.
    pub unread: Vec<Message>,
}

impl Pbx {
    /// A trunk that has answered the first OPTIONS.
    pub async fn new() -> Self {
        Self::with(|_| {}).await
    }

    pub async fn with(change: impl FnOnce(&mut Account)) -> Self {
        let mut registers = false;
        let mut pbx = Self::silent(|account| {
            change(account);
            registers = account.registers;
        })
        .await;
        if !registers {
            pbx.answer("OPTIONS", 200, "").await;
            assert_eq!(pbx.events.recv().await, Some(Event::Registered));
        }
        pbx
    }

    /// One that has not answered anything yet.
    pub async fn silent(change: impl FnOnce(&mut Account)) -> Self {
        let socket = UdpSocket::bind(LOOPBACK).await.unwrap();
        let mut account = account(socket.local_addr().unwrap());
        change(&mut account);
        let (dialer, events) = sip::open(account).await.unwrap();
        let address = soon("first request", socket.peek_sender()).await.unwrap();
        Self { dialer, events, address, socket, seen: Vec::new(), unread: Vec::new() }
    }

    /// Returns once the dialer has read all that was sent to it, and we have read all that it had sent.
    pub async fn settle(&mut self) {
        for _ in 0..2 {
            self.ask(&Phone::new().request("OPTIONS", ""), 200).await;
        }
    }

    pub fn has_unread(&self, start: &str) -> bool {
        self.unread.iter().any(|message| message.0.starts_with(start))
    }

    /// The next event about the line.
    pub async fn line_event(&mut self) -> Event {
        loop {
            let event = soon("event", self.events.recv()).await.unwrap();
            if event.party().is_none() {
                return event;
            }
        }
    }

    pub async fn with_audio(srtp: Srtp) -> Self {
        Self::with(|account| account.audio = Some(audio_rules(srtp))).await
    }

    /// Another server of the same dialer, once that has written to it. The events stay with this one.
    pub async fn beside(&self, socket: UdpSocket) -> Self {
        let address = soon("first request", socket.peek_sender()).await.unwrap();
        let (_, events) = tokio::sync::mpsc::channel(1);
        Self { dialer: self.dialer.clone(), events, address, socket, seen: Vec::new(), unread: Vec::new() }
    }

    /// Stops the dialer, and opens a successor with audio on another port.
    pub async fn replace_dialer(&mut self) {
        self.dialer.stop().await;
        let account = Account {
            audio: Some(audio_rules(Srtp::Optional)),
            ..account(self.socket.local_addr().unwrap())
        };
        (self.dialer, self.events) = sip::open(account).await.unwrap();
        let options = self.expect("OPTIONS").await;
        self.address = options.header("Via").split([' ', ';']).nth(1).unwrap().parse().unwrap();
        self.send(&options.reply(200, "")).await;
    }

    pub async fn media(&mut self) -> RemoteEndpoint {
        match self.event().await {
            Event::Media { remote, .. } => remote,
            other => panic!("no media but {other:?}"),
        }
    }

    /// A caller who is connected to a media server at port 6000, with our 200 and the negotiated endpoint.
    pub async fn connected(&mut self, offer: &str) -> (Party, Phone, Message, RemoteEndpoint) {
        let (party, mut phone, invite) = self.arrived(offer).await;
        self.dialer.connect_media(party, server(6000)).await.unwrap();
        let answer = self.response(&invite, 200).await;
        self.send(&phone.request("ACK", "")).await;
        (party, phone, answer, self.media().await)
    }

    pub async fn send(&self, message: &Message) {
        self.send_bytes(message.0.as_bytes()).await;
    }

    pub async fn send_bytes(&self, bytes: &[u8]) {
        self.socket.send_to(bytes, self.address).await.unwrap();
    }

    /// The first unread message that fits. Repeats are left out.
    async fn find(&mut self, what: &str, fits: impl Fn(&Message) -> bool) -> Message {
        let mut buffer = vec![0; 65_536];
        // One deadline for all, since the dialer's OPTIONS never stop.
        let deadline = time::Instant::now() + PATIENCE;
        loop {
            if let Some(found) = self.unread.iter().position(&fits) {
                return self.unread.remove(found);
            }
            let received = time::timeout_at(deadline, self.socket.recv(&mut buffer)).await;
            let len = received.unwrap_or_else(|_| panic!("no {what} but {:?}", self.unread)).unwrap();
            let message = Message(String::from_utf8_lossy(&buffer[..len]).into_owned());
            if !self.seen.contains(&message) {
                self.seen.push(message.clone());
                self.unread.push(message);
            }
        }
    }

    pub async fn expect(&mut self, start: &str) -> Message {
        self.find(start, |message| message.0.starts_with(start)).await
    }

    /// Gives the request that it has answered.
    pub async fn answer(&mut self, start: &str, status: u16, body: &str) -> Message {
        let request = self.expect(start).await;
        self.send(&request.reply(status, body)).await;
        request
    }

    pub async fn response(&mut self, request: &Message, status: u16) -> Message {
        let start = format!("SIP/2.0 {status}");
        let is_for_it = |message: &Message| {
            ["Call-ID", "CSeq"].iter().all(|name| message.headers(name) == request.headers(name))
        };
        self.find(&start, |message| message.0.starts_with(&start) && is_for_it(message)).await
    }

    pub async fn ask(&mut self, request: &Message, status: u16) -> Message {
        self.send(request).await;
        self.response(request, status).await
    }

    /// The next event about the state of a party.
    pub async fn event(&mut self) -> Event {
        loop {
            let event = soon("event", self.events.recv()).await.unwrap();
            if event.party().is_some() && !matches!(event, Event::Attempted(..)) {
                return event;
            }
        }
    }

    pub async fn ends(&mut self, party: Party, end: End) {
        assert_eq!(self.event().await, Event::Ended { party, end });
    }

    /// A phone that we have rung, and that has answered with its audio at `port`.
    pub async fn answered(&mut self, port: u16) -> (Party, Phone) {
        let party = self.dialer.ring(ring("201")).await.unwrap();
        let invite = self.answer("INVITE sip:201@", 200, &sound(port, "sendrecv")).await;
        assert_eq!(self.event().await, Event::Answered(party));
        (party, Phone::rung_by(&invite))
    }

    /// A caller who hears ringing.
    pub async fn arrived(&mut self, offer: &str) -> (Party, Phone, Message) {
        let mut phone = Phone::new();
        let invite = phone.request("INVITE", offer);
        phone.learn_tag(&self.ask(&invite, 180).await);
        let Event::Arrived(arrival) = self.event().await else { panic!("no arrival") };
        (arrival.party, phone, invite)
    }

    pub fn join(&self, one: Party, other: Party) -> JoinHandle<Result<(), Refusal>> {
        let dialer = self.dialer.clone();
        tokio::spawn(async move { dialer.join(one, other).await })
    }

    /// A caller at port 4000 and an agent at port 5000, who hear each other.
    pub async fn talking(&mut self) -> [(Party, Phone); 2] {
        let (caller, mut phone, invite) = self.arrived(&sound(4000, "sendrecv")).await;
        let agent = self.answered(5000).await;
        let joined = self.join(caller, agent.0);
        self.answer("INVITE", 200, &sound(5000, "sendrecv")).await.has(&["m=audio 4000 "]);
        self.response(&invite, 200).await.has(&["m=audio 5000 "]);
        assert_eq!(joined.await.unwrap(), Ok(()));
        self.send(&phone.request("ACK", "")).await;
        // Once this is answered, the ACK has been read.
        self.ask(&phone.request("OPTIONS", ""), 200).await;
        self.ask(&phone.request("OPTIONS", ""), 200).await;
        [(caller, phone), agent]
    }
}
