//! The server. Control connections run on tokio, and rooms run on threads of their own.

mod clips;
mod metrics;
mod outbox;
mod resources;
mod room;
mod round_trips;
mod rtp;
mod session;
mod settings;
mod tick;
mod udp;
mod webrtc;
mod worker;

pub use settings::{PortRange, ServerSettings};

use crate::protocol::frames::Stream;
use crate::protocol::secret::Secret;
use crate::protocol::{ALPN, handshake};
use access::Mode;
use access::tls::{Acceptor, Connection};
use futures::StreamExt;
use resources::Resources;
use std::io::{self, ErrorKind};
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio_util::sync::DropGuard;
use worker::Workers;

const CONNECTIONS_MAX: usize = 1_024;
const CONNECTIONS_PER_ADDRESS_MAX: u32 = 64;
const HANDSHAKE_MAX: Duration = Duration::from_secs(5);
/// A controller sends heartbeats, so one that is silent for this long is gone.
const SILENCE_MAX: Duration = Duration::from_secs(60);
const MEMORY_BUFFER_BYTES: usize = 256 << 10;

/// A running server. Dropping it ends its rooms at once.
pub struct Server {
    resources: Arc<Resources>,
    workers: Arc<Workers>,
    _stop: DropGuard,
}

impl Server {
    /// Opens the port for browsers, and serves the controllers that connect to `listener`.
    ///
    /// # Errors
    /// When the listener is beyond loopback and there is no secret, or the port for browsers cannot be opened.
    pub fn start(
        mut settings: ServerSettings,
        listener: TcpListener,
        tls: Acceptor,
        secret: Option<Secret>,
    ) -> io::Result<Self> {
        let address = listener.local_addr()?;
        if !address.ip().is_loopback() {
            if secret.is_none() {
                let problem = format!(
                    "{address} is beyond loopback and needs a secret: give the media servers and the web instances \
                     the same --media-secret-file"
                );
                return Err(io::Error::new(ErrorKind::InvalidInput, problem));
            }
            if tls.mode != Mode::Required {
                tracing::warn!(
                    "recordings and pressed keys can cross the network in clear: give tls_cert and tls_key"
                );
            }
        }
        // An embedded server can leave these open, but a separate one has its own address and its own firewall rules.
        settings.rtp_public_address = settings.rtp_public_address.or_else(|| Some(settings.local_address()));
        settings.webrtc_port.get_or_insert(webrtc::DEFAULT_PORT);
        let server = Self::embedded(settings);
        server.resources.webrtc_port()?;

        let acceptor = Acceptor { protocols: &[ALPN], per_address: Some(CONNECTIONS_PER_ADDRESS_MAX), ..tls };
        let workers = Arc::clone(&server.workers);
        let accepting = acceptor.incoming(listener).for_each_concurrent(CONNECTIONS_MAX, move |connection| {
            let task = tokio::spawn(admit(connection, secret.clone(), Arc::clone(&workers)));
            async { drop(task.await) }
        });
        tokio::spawn(server.resources.stop.clone().run_until_cancelled_owned(accepting));
        Ok(server)
    }

    pub(crate) fn embedded(settings: ServerSettings) -> Self {
        let resources = Arc::new(Resources::new(settings));
        let workers = Arc::new(Workers::new(Arc::clone(&resources)));
        Self { _stop: resources.stop.clone().drop_guard(), resources, workers }
    }

    pub(crate) fn connect_in_memory(&self) -> Box<dyn Stream> {
        let (client, server) = tokio::io::duplex(MEMORY_BUFFER_BYTES);
        tokio::spawn(session::serve(Box::new(server), Arc::clone(&self.workers), Duration::MAX));
        Box::new(client)
    }

    /// The number of its rooms.
    #[must_use]
    pub fn rooms(&self) -> u32 {
        self.resources.status.borrow().rooms
    }

    /// Refuses new rooms, asks the controllers to move their calls, and waits until no room is left.
    pub async fn drain(&self) {
        self.resources.status.send_modify(|status| status.is_draining = true);
        let _ = self.resources.status.subscribe().wait_for(|status| status.rooms == 0).await;
        // The end of the last room's recording is still on its way to the controller.
        tokio::time::sleep(Duration::from_millis(250)).await;
    }
}

async fn admit(mut connection: Connection, secret: Option<Secret>, workers: Arc<Workers>) {
    let handshake =
        tokio::time::timeout(HANDSHAKE_MAX, handshake::as_server(&mut connection, secret.as_ref()));
    match handshake.await.unwrap_or_else(|late| Err(late.into())) {
        Ok(()) => session::serve(Box::new(connection), workers, SILENCE_MAX).await,
        Err(error) => {
            if error.kind() == ErrorKind::PermissionDenied {
                workers.resources.metrics.refused("secret");
            }
            tracing::debug!(address = %connection.peer.address, %error, "a controller was refused");
        }
    }
}
