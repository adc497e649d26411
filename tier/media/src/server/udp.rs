//! The UDP sockets that carry audio.

use nix::sys::socket::{ControlMessageOwned, MsgFlags, SockaddrStorage, recvmsg, setsockopt, sockopt};
use socket2::SockRef;
use std::io::{self, IoSliceMut};
use std::net::{SocketAddr, UdpSocket};
use std::os::fd::AsRawFd;
use std::time::{Duration, SystemTime};

/// More than fits in an Ethernet frame.
pub(super) const DATAGRAM_BYTES_MAX: usize = 2_000;

/// The DSCP class that networks give priority as voice, in its place in the IP header.
const EXPEDITED_FORWARDING: u32 = 46 << 2;

pub(super) fn open(address: SocketAddr) -> io::Result<UdpSocket> {
    let socket = UdpSocket::bind(address)?;
    socket.set_nonblocking(true)?;
    // Audio works without the mark too, and without the times of arrival.
    let _ = SockRef::from(&socket).set_tos_v4(EXPEDITED_FORWARDING);
    let _ = setsockopt(&socket, sockopt::ReceiveTimestamp, &true);
    Ok(socket)
}

pub(super) struct Received {
    pub length: usize,
    pub source: SocketAddr,
    /// By the clock of [`since_1970`]. The system notes it, because sockets are read only every 20 ms.
    pub arrival: Duration,
}

/// Room for the system's note of the time.
#[repr(align(8))]
struct ControlMessages([u8; 64]);

/// `None` if no datagram waits.
pub(super) fn receive(socket: &UdpSocket, buffer: &mut [u8]) -> Option<Received> {
    let mut control = ControlMessages([0; 64]);
    let mut buffers = [IoSliceMut::new(buffer)];
    let message =
        recvmsg::<SockaddrStorage>(socket.as_raw_fd(), &mut buffers, Some(&mut control.0), MsgFlags::empty())
            .ok()?;
    let address = message.address?;
    let source = match address.as_sockaddr_in() {
        Some(address) => SocketAddr::from(*address),
        None => SocketAddr::from(*address.as_sockaddr_in6()?),
    };
    let arrival = match message.cmsgs().ok().and_then(|mut all| all.next()) {
        Some(ControlMessageOwned::ScmTimestamp(time)) => {
            Duration::from_secs(time.tv_sec() as u64) + Duration::from_micros(time.tv_usec() as u64)
        }
        _ => since_1970(),
    };
    Some(Received { length: message.bytes, source, arrival })
}

pub(super) fn since_1970() -> Duration {
    SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default()
}
