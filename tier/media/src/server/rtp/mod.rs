//! A phone or a trunk. It has a UDP port of its own, which accepts packets from one address only, and the next port for RTCP.

mod ports;
mod reports;
mod srtp;

pub(super) use ports::Ports;

use super::settings::ServerSettings;
use super::tick::{DATAGRAMS_MAX, TICKS_PER_SECOND, Tick};
use super::udp::{self, Received};
use crate::state::{Measurement, MissingAudio};
use access::Network;
use audio::rtp::{Packet, Reception};
use audio::{LocalEndpoint, RemoteEndpoint, SrtpKey};
use reports::Reports;
use srtp::{Decryption, Encryption};
use std::io;
use std::net::{SocketAddr, UdpSocket};
use std::time::Duration;

/// The first report leaves after half of this (RFC 3550, section 6.2).
const REPORT_TICKS: u32 = 5 * TICKS_PER_SECOND;
/// The peer's reports have their time of arrival, so they can wait.
const READ_REPORTS_TICKS: u32 = TICKS_PER_SECOND / 2;
const REPORTS_MAX: usize = 8;

pub(super) struct Peer {
    pub local: LocalEndpoint,
    socket: UdpSocket,
    /// `None` if that port is taken, or lies outside the range.
    report_socket: Option<UdpSocket>,
    remote: Option<RemoteEndpoint>,
    latch_networks: Vec<Network>,
    /// The source of the first valid packet since the address in the SDP last changed.
    latched: Option<SocketAddr>,
    /// The same for the peer's reports. NAT does not keep its two ports next to each other.
    latched_reports: Option<SocketAddr>,
    /// The first reason for which a packet was dropped since the last valid one.
    pub refusal: Option<MissingAudio>,
    /// It lasts as long as our key, since a new one would repeat the key stream.
    encryption: Option<Encryption>,
    decryption: Option<Decryption>,
    reports: Reports,
    ticks: u32,
}

impl Peer {
    pub(super) fn open(ports: &Ports, settings: &ServerSettings) -> io::Result<Self> {
        let socket = ports.open()?;
        let ip = settings.rtp_public_address.unwrap_or(settings.address);
        let address = SocketAddr::new(ip, socket.local_addr()?.port());
        Ok(Self {
            local: LocalEndpoint { address, key: SrtpKey(crate::random_bytes()) },
            socket,
            report_socket: ports.open_after(address.port()),
            remote: None,
            latch_networks: settings.latch_networks.clone(),
            latched: None,
            latched_reports: None,
            refusal: None,
            encryption: None,
            decryption: None,
            reports: Reports::default(),
            ticks: 0,
        })
    }

    pub(super) fn remote(&self) -> Option<RemoteEndpoint> {
        self.remote
    }

    pub(super) fn set_remote(&mut self, remote: Option<RemoteEndpoint>) {
        if self.remote.map(|old| old.address) != remote.map(|new| new.address) {
            self.latched = None;
            self.latched_reports = None;
        }
        let key = remote.and_then(|remote| remote.key);
        if self.decryption.as_ref().map(|cipher| cipher.key) != key {
            self.decryption = key.map(Decryption::new);
        }
        self.refusal = None;
        self.remote = remote;
    }

    /// `None` before the peer has answered. If its SDP has no usable address, its first packet must have come too.
    fn address(&self) -> Option<SocketAddr> {
        let negotiated = self.remote?.address;
        self.latched.or((!negotiated.ip().is_unspecified() && negotiated.port() != 0).then_some(negotiated))
    }

    /// Also `None` while the peer has put us on hold.
    pub(super) fn destination(&self) -> Option<SocketAddr> {
        self.address().filter(|_| self.remote.is_some_and(|remote| remote.receives))
    }

    /// The negotiated address is always accepted, so a stranger who was latched first cannot lock the peer out.
    fn accepts(&self, source: SocketAddr) -> bool {
        let Some(remote) = self.remote else { return false };
        source == remote.address
            || match self.latched {
                Some(latched) => source == latched,
                None => Network::any_has(&self.latch_networks, source.ip()),
            }
    }

    /// Returns whether the peer has sent anything.
    pub(super) fn receive(
        &mut self,
        tick: &mut Tick<'_>,
        deliver: &mut impl FnMut(&Packet<'_>, Duration),
    ) -> bool {
        let mut was_heard = false;
        for _ in 0..DATAGRAMS_MAX {
            let Some(Received { length, source, arrival }) = receive(&self.socket, tick) else { break };
            let datagram = &tick.incoming[..length];
            if !self.accepts(source) {
                // A peer's first packets often overtake its answer, and are not worth an alert.
                tick.counts.from_strangers += u64::from(self.remote.is_some());
                if Packet::parse(datagram).is_some() {
                    self.refusal.get_or_insert(MissingAudio::OtherAddress(source));
                }
                continue;
            }
            if reports::is_report(datagram) {
                self.read_report(datagram, arrival);
                continue;
            }
            let plain = match &mut self.decryption {
                Some(cipher) => cipher.decrypt(datagram),
                None => Some(datagram),
            };
            let Some(packet) = plain.and_then(Packet::parse) else {
                tick.counts.invalid += 1;
                if Packet::parse(datagram).is_some() {
                    self.refusal.get_or_insert(MissingAudio::WrongKey);
                }
                continue;
            };
            deliver(&packet, arrival);
            self.latched = Some(source);
            self.refusal = None;
            tick.counts.received += 1;
            was_heard = true;
            if tick.is_late {
                break;
            }
        }
        was_heard
    }

    pub(super) fn send(&mut self, packet: &Packet<'_>, tick: &mut Tick<'_>) {
        let Some(destination) = self.destination() else { return };
        self.reports.note_sent(packet);
        packet.write(&mut tick.outgoing);
        let datagram = match self.decryption {
            Some(_) => {
                self.encryption.get_or_insert_with(|| Encryption::new(self.local.key)).encrypt(&tick.outgoing)
            }
            None => Some(&tick.outgoing[..]),
        };
        let was_sent = datagram.is_some_and(|datagram| self.socket.send_to(datagram, destination).is_ok());
        tick.counts.count_sending(was_sent);
    }

    /// Reads and sends the reports that are due in this tick. They go on during a hold (RFC 3264, section 5.1).
    pub(super) fn exchange_reports(
        &mut self,
        tick: &mut Tick<'_>,
        reception: impl FnOnce() -> Option<Reception>,
    ) {
        self.ticks += 1;
        if self.ticks.is_multiple_of(READ_REPORTS_TICKS) {
            self.read_reports(tick);
        }
        if self.ticks % REPORT_TICKS == REPORT_TICKS / 2 {
            self.send_report(reception());
        }
    }

    fn read_reports(&mut self, tick: &mut Tick<'_>) {
        for _ in 0..REPORTS_MAX {
            let received = self.report_socket.as_ref().and_then(|socket| receive(socket, tick));
            let Some(Received { length, source, arrival }) = received else { return };
            let is_from_peer = self.address().is_some_and(|address| address.ip() == source.ip());
            if is_from_peer && self.read_report(&tick.incoming[..length], arrival) {
                self.latched_reports = Some(source);
            }
        }
    }

    fn read_report(&mut self, datagram: &[u8], arrival: Duration) -> bool {
        match &self.decryption {
            Some(cipher) => {
                cipher.decrypt_report(datagram).is_some_and(|plain| self.reports.read(&plain, arrival))
            }
            None => self.reports.read(datagram, arrival),
        }
    }

    fn send_report(&mut self, reception: Option<Reception>) -> Option<()> {
        let address = self.address()?;
        let next_port = SocketAddr::new(address.ip(), address.port().checked_add(1)?);
        let clock_rate = self.remote?.format.codec.clock_rate();
        let plain = self.reports.write(reception, clock_rate, udp::since_1970())?;
        let datagram = match self.decryption {
            Some(_) => self.encryption.as_mut()?.encrypt_report(&plain)?,
            None => &plain,
        };
        self.report_socket
            .as_ref()?
            .send_to(datagram, self.latched_reports.unwrap_or(next_port))
            .ok()
            .map(drop)
    }

    /// What the peer has reported of our stream.
    pub(super) fn measurement(&self) -> Measurement {
        Measurement {
            sent: self.reports.sent,
            sent_lost: self.reports.sent_lost,
            round_trip_ms: self.reports.round_trips.mean_ms(),
            ..Measurement::default()
        }
    }
}

fn receive(socket: &UdpSocket, tick: &mut Tick<'_>) -> Option<Received> {
    let mut received = udp::receive(socket, &mut tick.incoming)?;
    received.source.set_ip(received.source.ip().to_canonical());
    Some(received)
}
