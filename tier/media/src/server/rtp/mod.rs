//! A phone or a trunk. It has a UDP port of its own, which accepts packets from one address only.

mod ports;
mod srtp;

pub(super) use ports::Ports;

use super::settings::ServerSettings;
use super::tick::{DATAGRAMS_MAX, Tick};
use access::Network;
use audio::rtp::Packet;
use audio::{LocalEndpoint, RemoteEndpoint, SrtpKey};
use srtp::{Decryption, Encryption};
use std::io;
use std::net::{SocketAddr, UdpSocket};

pub(super) struct Peer {
    pub local: LocalEndpoint,
    socket: UdpSocket,
    remote: Option<RemoteEndpoint>,
    latch_networks: Vec<Network>,
    /// The source of the first valid packet since the address in the SDP last changed.
    latched: Option<SocketAddr>,
    /// It lasts as long as our key, since a new one would repeat the key stream.
    encryption: Option<Encryption>,
    decryption: Option<Decryption>,
}

impl Peer {
    pub(super) fn open(ports: &Ports, settings: &ServerSettings) -> io::Result<Self> {
        let socket = ports.open()?;
        let ip = settings.rtp_public_address.unwrap_or(settings.address);
        let address = SocketAddr::new(ip, socket.local_addr()?.port());
        Ok(Self {
            local: LocalEndpoint { address, key: SrtpKey(crate::random_bytes()) },
            socket,
            remote: None,
            latch_networks: settings.latch_networks.clone(),
            latched: None,
            encryption: None,
            decryption: None,
        })
    }

    pub(super) fn remote(&self) -> Option<RemoteEndpoint> {
        self.remote
    }

    pub(super) fn set_remote(&mut self, remote: Option<RemoteEndpoint>) {
        if self.remote.map(|old| old.address) != remote.map(|new| new.address) {
            self.latched = None;
        }
        let key = remote.and_then(|remote| remote.key);
        if self.decryption.as_ref().map(|cipher| cipher.key) != key {
            self.decryption = key.map(Decryption::new);
        }
        self.remote = remote;
    }

    /// `None` before the peer has answered, and while it has put us on hold.
    pub(super) fn destination(&self) -> Option<SocketAddr> {
        let RemoteEndpoint { address, receives, .. } = self.remote?;
        let is_listening = receives && !address.ip().is_unspecified() && address.port() != 0;
        is_listening.then_some(self.latched.unwrap_or(address))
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
    pub(super) fn receive(&mut self, tick: &mut Tick<'_>, deliver: &mut impl FnMut(&Packet<'_>)) -> bool {
        let mut was_heard = false;
        for _ in 0..DATAGRAMS_MAX {
            let Ok((length, source)) = self.socket.recv_from(&mut tick.incoming) else { break };
            let source = SocketAddr::new(source.ip().to_canonical(), source.port());
            if !self.accepts(source) {
                // A peer's first packets often overtake its answer, and are not worth an alert.
                tick.counts.from_strangers += u64::from(self.remote.is_some());
                continue;
            }
            let datagram = &tick.incoming[..length];
            let plain = match &mut self.decryption {
                Some(cipher) => cipher.decrypt(datagram),
                None => Some(datagram),
            };
            let Some(packet) = plain.and_then(Packet::parse) else {
                tick.counts.invalid += 1;
                continue;
            };
            deliver(&packet);
            self.latched = Some(source);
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
}
