//! The UDP sockets that carry audio.

use socket2::SockRef;
use std::io;
use std::net::{SocketAddr, UdpSocket};

/// More than fits in an Ethernet frame.
pub(super) const DATAGRAM_BYTES_MAX: usize = 2_000;

/// The DSCP class that networks give priority as voice, in its place in the IP header.
const EXPEDITED_FORWARDING: u32 = 46 << 2;

pub(super) fn open(address: SocketAddr) -> io::Result<UdpSocket> {
    let socket = UdpSocket::bind(address)?;
    socket.set_nonblocking(true)?;
    // Audio works without the mark too.
    let _ = SockRef::from(&socket).set_tos_v4(EXPEDITED_FORWARDING);
    Ok(socket)
}
