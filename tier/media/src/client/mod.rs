//! The client, with which a web instance controls rooms.

mod dial;
mod link;
mod pool;
mod room;

pub use dial::RemoteServers;
pub use room::{Acknowledger, Room};

use crate::protocol::Action;
use crate::server::{Server, ServerSettings};
use crate::state::{Error, RoomAddress, RoomId};
use link::Link;
use pool::Pool;
use std::sync::{Arc, Mutex};
use tokio_util::sync::{CancellationToken, DropGuard};

/// Where an instance's calls have their audio.
#[derive(Debug, Clone)]
pub enum Deployment {
    /// In its own process. No port is opened and no thread is started before the first room.
    Embedded(ServerSettings),
    /// On servers of their own.
    Remote(RemoteServers),
}

impl Default for Deployment {
    fn default() -> Self {
        Self::Embedded(ServerSettings::default())
    }
}

/// The media servers of an instance. Dropping the last clone closes the connections to them.
#[derive(Clone)]
pub struct Servers {
    source: Source,
    _stop: Arc<DropGuard>,
}

#[derive(Clone)]
enum Source {
    Embedded(Arc<Embedded>),
    Remote(Arc<Pool>),
}

struct Embedded {
    server: Server,
    link: Mutex<Option<Arc<Link>>>,
    stop: CancellationToken,
}

impl Embedded {
    fn link(&self) -> Arc<Link> {
        let mut link = crate::lock(&self.link);
        link.take_if(|link| link.is_closed());
        Arc::clone(link.get_or_insert_with(|| Link::start(self.server.connect_in_memory(), None, &self.stop)))
    }
}

impl Servers {
    /// Connects in the background, so the servers need not be reachable yet.
    #[must_use]
    pub fn start(deployment: Deployment) -> Self {
        let stop = CancellationToken::new();
        let guard = Arc::new(stop.clone().drop_guard());
        let source = match deployment {
            Deployment::Embedded(settings) => {
                let server = Server::embedded(settings);
                Source::Embedded(Arc::new(Embedded { server, link: Mutex::default(), stop }))
            }
            Deployment::Remote(servers) => Source::Remote(Pool::start(servers, stop)),
        };
        Self { source, _stop: guard }
    }

    /// Whether the rooms end with this process.
    #[must_use]
    pub fn is_embedded(&self) -> bool {
        matches!(self.source, Source::Embedded(_))
    }

    /// Creates an empty room on the least loaded server that accepts it.
    ///
    /// # Errors
    /// When every server is unreachable, draining or full.
    pub async fn create(&self, account: &str) -> Result<Room, Error> {
        let mut links = match &self.source {
            Source::Embedded(embedded) => vec![embedded.link()],
            Source::Remote(pool) => pool.links().await,
        };
        links.sort_by_cached_key(|link| link.rank());
        let mut refusal = None;
        for link in links {
            link.count_new_room();
            let action = Action::Create { account: account.to_owned() };
            match Room::open(link, RoomId(crate::random_number()), action).await {
                Ok(room) => return Ok(room),
                Err(Error::Lost) => {}
                Err(error) => refusal = refusal.or(Some(error)),
            }
        }
        Err(refusal.unwrap_or(Error::Unreachable))
    }

    /// Takes a room over. From then on it no longer obeys its previous controller.
    ///
    /// # Errors
    /// When the room or its server is gone.
    pub async fn attach(&self, address: &RoomAddress) -> Result<Room, Error> {
        let link = match (&self.source, &address.server) {
            (Source::Embedded(embedded), None) => embedded.link(),
            (Source::Remote(pool), Some(server)) => pool.link_to(server).await.ok_or(Error::Lost)?,
            _ => return Err(Error::Lost),
        };
        Room::open(link, address.room, Action::Attach {}).await
    }
}
