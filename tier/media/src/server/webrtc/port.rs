//! The one port that all browsers share.

use super::routes::{Routes, Source};
use super::tcp;
use crate::lock;
use crate::server::metrics::{Counts, Metrics};
use crate::server::settings::ServerSettings;
use crate::server::udp::{self, DATAGRAM_BYTES_MAX, Received};
use std::io;
use std::net::{SocketAddr, TcpListener, UdpSocket};
use std::sync::{Arc, Condvar, Mutex};
use std::time::Duration;
use str0m::net::Protocol;
use tokio_util::sync::CancellationToken;

pub(in crate::server) const DEFAULT_PORT: u16 = 7491;

/// The socket is emptied more often than rooms tick, because the system may grant a much smaller buffer than this.
const RECEIVE_BUFFER_BYTES: usize = 4 << 20;
const READ_EVERY: Duration = Duration::from_millis(5);
const READ_WHILE_IDLE_EVERY: Duration = Duration::from_secs(1);

pub(in crate::server) struct Port {
    pub(super) local: SocketAddr,
    pub(super) public: Option<SocketAddr>,
    pub(super) routes: Arc<Mutex<Routes>>,
    pub(super) browser_added: Condvar,
    socket: UdpSocket,
}

impl Port {
    pub(in crate::server) fn open(
        settings: &ServerSettings,
        metrics: Arc<Metrics>,
        stop: CancellationToken,
    ) -> io::Result<Arc<Self>> {
        let wanted = SocketAddr::new(settings.local_address(), settings.webrtc_port.unwrap_or(DEFAULT_PORT));
        let mut bound = bind(wanted);
        if matches!(settings.webrtc_port, None | Some(0)) {
            // A port that is free for TCP can be taken for UDP.
            for _ in 0..8 {
                bound = bound.or_else(|_| bind(SocketAddr::new(wanted.ip(), 0)));
            }
        }
        let (socket, listener) = bound.map_err(|error| {
            io::Error::other(format!(
                "cannot listen for browsers at {wanted}: {error}; check media_address and media_webrtc_port"
            ))
        })?;
        let _ = socket2::SockRef::from(&socket).set_recv_buffer_size(RECEIVE_BUFFER_BYTES);
        let local = socket.local_addr()?;
        let public = settings.webrtc_public_address.map(|ip| SocketAddr::new(ip, local.port()));
        let port =
            Arc::new(Self { local, public, routes: Arc::default(), browser_added: Condvar::new(), socket });

        let accepting = tcp::serve(tokio::net::TcpListener::from_std(listener)?, Arc::clone(&port.routes));
        tokio::spawn(stop.clone().run_until_cancelled_owned(accepting));
        let reader = Arc::clone(&port);
        std::thread::Builder::new().name("webrtc".into()).spawn(move || reader.read(&metrics, &stop))?;
        tracing::info!(address = %local, "listening for the audio of browsers");
        Ok(port)
    }

    /// Returns whether the datagram is on its way.
    pub(super) fn send(&self, (protocol, address): Source, bytes: &[u8]) -> bool {
        match protocol {
            Protocol::Udp => self.socket.send_to(bytes, address).is_ok(),
            _ => lock(&self.routes)
                .streams
                .get(&address)
                .is_some_and(|stream| stream.try_send(tcp::frame(bytes)).is_ok()),
        }
    }

    fn read(&self, metrics: &Metrics, stop: &CancellationToken) {
        let mut buffer = [0; DATAGRAM_BYTES_MAX];
        let mut counts = Counts::default();
        while !stop.is_cancelled() {
            while let Some(Received { length, source, arrival }) = udp::receive(&self.socket, &mut buffer) {
                let is_known =
                    lock(&self.routes).deliver((Protocol::Udp, source), &buffer[..length], arrival);
                counts.from_strangers += u64::from(!is_known);
            }
            if counts.from_strangers > 0 {
                metrics.report(&mut counts);
            }
            let routes = lock(&self.routes);
            let pause = if routes.inboxes.is_empty() { READ_WHILE_IDLE_EVERY } else { READ_EVERY };
            drop(self.browser_added.wait_timeout(routes, pause));
        }
    }
}

fn bind(address: SocketAddr) -> io::Result<(UdpSocket, TcpListener)> {
    let listener = TcpListener::bind(address)?;
    listener.set_nonblocking(true)?;
    Ok((udp::open(listener.local_addr()?)?, listener))
}
