//! Hands out the ports of the configured range.

use crate::server::settings::PortRange;
use crate::server::udp;
use std::io::{self, ErrorKind};
use std::net::{IpAddr, SocketAddr, UdpSocket};
use std::sync::atomic::{AtomicUsize, Ordering};

/// Only the system knows which ports are free, so several servers on one machine can share a range.
pub(in crate::server) struct Ports {
    address: IpAddr,
    range: PortRange,
    numbers: Vec<u16>,
    /// Ports are used in turn, so that the late packets of one call do not reach the next.
    next: AtomicUsize,
}

impl Ports {
    pub(in crate::server) fn new(address: IpAddr, range: PortRange) -> Self {
        let start = u16::from_le_bytes(crate::random_bytes());
        Self { address, range, numbers: range.even_ports().collect(), next: AtomicUsize::new(start.into()) }
    }

    pub(super) fn open(&self) -> io::Result<UdpSocket> {
        for _ in &self.numbers {
            let port = self.numbers[self.next.fetch_add(1, Ordering::Relaxed) % self.numbers.len()];
            match udp::open(SocketAddr::new(self.address, port)) {
                Err(error) if error.kind() == ErrorKind::AddrInUse => {}
                outcome => return outcome,
            }
        }
        Err(io::Error::other("all ports of media_rtp_ports are in use"))
    }

    /// The odd port for the RTCP of an even one.
    pub(super) fn open_after(&self, port: u16) -> Option<UdpSocket> {
        let next = Some(port + 1).filter(|next| self.range.contains(*next))?;
        udp::open(SocketAddr::new(self.address, next)).ok()
    }
}
