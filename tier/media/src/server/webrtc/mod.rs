//! A browser. `str0m` does ICE-lite, DTLS and SRTP, and passes RTP packets to and from the mixer.

mod negotiation;
mod port;
mod routes;
mod tcp;

pub(super) use port::{DEFAULT_PORT, Port};

use super::metrics::Counts;
use super::round_trips::RoundTrips;
use super::tick::{DATAGRAMS_MAX, Tick};
use crate::lock;
use crate::state::Measurement;
use audio::Format;
use audio::rtp::Packet;
use negotiation::Session;
use routes::{Datagram, Source};
use std::panic::catch_unwind;
use std::sync::Arc;
use std::time::Duration;
use str0m::media::Mid;
use str0m::net::Receive;
use str0m::rtp::{RtpPacket, RtpWrite};
use str0m::stats::MediaEgressStats;
use str0m::{Event, Input, Output, Rtc};
use tokio::sync::mpsc;

const INBOX_DATAGRAMS_MAX: usize = 256;
/// A browser has a source for each of its networks and protocols.
const SOURCES_MAX: usize = 64;

pub(super) struct Peer {
    pub offer: String,
    pub answer: String,
    rtc: Rtc,
    mid: Mid,
    format: Format,
    port: Arc<Port>,
    user_name: String,
    inbox: mpsc::Receiver<Datagram>,
    sources: Vec<Source>,
    /// With their times of arrival.
    received: Vec<(RtpPacket, Duration)>,
    /// That of the last datagram.
    arrival: Duration,
    /// What the browser has reported of our stream.
    reported: Measurement,
    round_trips: RoundTrips,
    /// The mixer's sequence can wrap at any time, whereas SRTP needs a new connection to start in the first cycle.
    sequence: u64,
    is_connected: bool,
    /// Whether something authentic has arrived in this tick.
    was_heard: bool,
}

impl Peer {
    pub(super) fn accept(offer: &str, port: Arc<Port>) -> Option<Self> {
        let addresses = std::iter::once(port.local).chain(port.public);
        // An offer that ended its room would be applied again in the next one, and end that too.
        let Session { mut rtc, answer, mid, format } =
            catch_unwind(|| negotiation::answer(offer, addresses)).ok()??;
        let user_name = rtc.direct_api().local_ice_credentials().ufrag;
        let (sender, inbox) = mpsc::channel(INBOX_DATAGRAMS_MAX);
        lock(&port.routes).inboxes.insert(user_name.clone(), sender);
        port.browser_added.notify_one();
        Some(Self {
            offer: offer.to_owned(),
            answer,
            rtc,
            mid,
            format,
            port,
            user_name,
            inbox,
            sources: Vec::new(),
            received: Vec::new(),
            arrival: Duration::ZERO,
            reported: Measurement::default(),
            round_trips: RoundTrips::default(),
            sequence: crate::random_number() % (1 << 15),
            is_connected: false,
            was_heard: false,
        })
    }

    /// `None` before the handshake has finished, and after the connection has closed.
    pub(super) fn format(&self) -> Option<Format> {
        (self.is_connected && self.rtc.is_alive()).then_some(self.format)
    }

    /// Returns whether the browser has sent anything.
    pub(super) fn receive(
        &mut self,
        tick: &mut Tick<'_>,
        deliver: &mut impl FnMut(&Packet<'_>, Duration),
    ) -> bool {
        if !self.is_connected {
            // Later, sending a packet moves the clock.
            self.handle(Input::Timeout(tick.now), tick.counts);
        }
        for _ in 0..DATAGRAMS_MAX {
            let Ok(Datagram { source, bytes, arrival }) = self.inbox.try_recv() else { break };
            self.arrival = arrival;
            let is_within_limit = self.sources.len() < SOURCES_MAX || self.sources.contains(&source);
            let (protocol, address) = source;
            let input = Receive::new(protocol, address, self.port.local, &bytes)
                .map(|receive| Input::Receive(tick.now, receive));
            match input {
                Ok(input) if is_within_limit && self.rtc.accepts(&input) => self.handle(input, tick.counts),
                _ => tick.counts.invalid += 1,
            }
            if tick.is_late && !self.received.is_empty() {
                break;
            }
        }
        for (RtpPacket { header, payload, .. }, arrival) in self.received.drain(..) {
            self.was_heard = true;
            tick.counts.received += 1;
            let packet = Packet {
                marker: header.marker,
                payload_type: *header.payload_type,
                sequence: header.sequence_number,
                timestamp: header.timestamp,
                ssrc: *header.ssrc,
                payload: &payload,
            };
            deliver(&packet, arrival);
        }
        std::mem::take(&mut self.was_heard)
    }

    pub(super) fn send(&mut self, packet: &Packet<'_>, tick: &mut Tick<'_>) {
        if self.format().is_none() {
            return;
        }
        let browser_listens = self.rtc.media(self.mid).is_some_and(|media| media.direction().is_sending());
        // Without a path, the packets would pile up.
        let has_path = self.rtc.is_connected();
        if browser_listens
            && has_path
            && let Some(stream) = self.rtc.direct_api().stream_tx_by_mid(self.mid, None)
        {
            self.sequence += 1;
            let write = RtpWrite::new(
                packet.payload_type.into(),
                self.sequence.into(),
                packet.timestamp,
                tick.now,
                packet.payload,
            );
            stream.write_rtp(write.marker(packet.marker));
        }
        self.handle(Input::Timeout(tick.now), tick.counts);
    }

    fn handle(&mut self, input: Input<'_>, counts: &mut Counts) {
        if let Err(error) = self.rtc.handle_input(input) {
            tracing::debug!(%error, "a browser's packet was dropped");
            counts.invalid += 1;
        }
        self.flush(counts);
    }

    fn flush(&mut self, counts: &mut Counts) {
        loop {
            match self.rtc.poll_output() {
                Ok(Output::Timeout(_)) => return,
                Ok(Output::Transmit(transmit)) => {
                    let source = (transmit.proto, transmit.destination);
                    if routes::is_binding_success(&transmit.contents) {
                        self.trust(source);
                    }
                    counts.count_sending(self.port.send(source, &transmit.contents));
                }
                Ok(Output::Event(Event::Connected)) => self.is_connected = true,
                Ok(Output::Event(Event::Closed)) => self.is_connected = false,
                Ok(Output::Event(Event::RtpPacket(packet))) => self.received.push((packet, self.arrival)),
                Ok(Output::Event(Event::MediaEgressStats(statistics))) => self.note(&statistics),
                Ok(Output::Event(_)) => {}
                Err(error) => {
                    tracing::debug!(%error, "a browser's connection has failed");
                    return self.rtc.disconnect();
                }
            }
        }
    }

    fn note(&mut self, statistics: &MediaEgressStats) {
        self.reported.sent = statistics.packets;
        self.reported.sent_lost =
            statistics.remote.as_ref().map(|remote| remote.packets_lost.min(statistics.packets));
        if let Some(round_trip) = statistics.rtt {
            self.round_trips.add(round_trip);
        }
    }

    pub(super) fn measurement(&self) -> Measurement {
        Measurement { round_trip_ms: self.round_trips.mean_ms(), ..self.reported }
    }

    fn trust(&mut self, source: Source) {
        self.was_heard = true;
        lock(&self.port.routes).sources.insert(source, self.user_name.clone());
        if !self.sources.contains(&source) {
            self.sources.push(source);
        }
    }
}

impl Drop for Peer {
    fn drop(&mut self) {
        let mut routes = lock(&self.port.routes);
        routes.inboxes.remove(&self.user_name);
        for source in &self.sources {
            // The browser's next connection may have the same source.
            if routes.sources.get(source) == Some(&self.user_name) {
                routes.sources.remove(source);
            }
        }
    }
}
