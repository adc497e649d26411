//! What all rooms of a server share, and the limits on it.

use super::clips::ClipCache;
use super::metrics::Metrics;
use super::settings::ServerSettings;
use super::{rtp, webrtc};
use crate::protocol::Status;
use crate::state::Error;
use access::limit::{Slot, Slots};
use std::io;
use std::sync::{Arc, Mutex};
use tokio::runtime::Handle;
use tokio::sync::{Semaphore, watch};
use tokio_util::sync::CancellationToken;

const CLIP_CACHE_BYTES: usize = 128 << 20;
/// About 128 MB.
const SPARE_CHUNKS: usize = 8_192;

pub(super) struct Resources {
    pub settings: ServerSettings,
    pub status: watch::Sender<Status>,
    pub metrics: Arc<Metrics>,
    pub clips: Mutex<ClipCache>,
    pub rtp_ports: rtp::Ports,
    /// For the rooms that hold more of their recording than usual.
    pub spare_chunks: Arc<Semaphore>,
    pub stop: CancellationToken,
    accounts: Slots,
    webrtc_port: Mutex<Option<Arc<webrtc::Port>>>,
    runtime: Handle,
}

/// A room's place within the limits, until it is dropped.
pub(super) struct Admission {
    resources: Arc<Resources>,
    _account: Slot,
}

impl Resources {
    pub(super) fn new(settings: ServerSettings) -> Self {
        Self {
            status: watch::Sender::new(Status { rooms_max: settings.rooms_max, ..Status::default() }),
            metrics: Arc::new(Metrics::new(settings.rooms_max)),
            clips: Mutex::new(ClipCache::new(CLIP_CACHE_BYTES)),
            rtp_ports: rtp::Ports::new(settings.address, settings.rtp_ports),
            spare_chunks: Arc::new(Semaphore::new(SPARE_CHUNKS)),
            stop: CancellationToken::new(),
            accounts: Slots::default(),
            webrtc_port: Mutex::default(),
            runtime: Handle::current(),
            settings,
        }
    }

    pub(super) fn admit(self: &Arc<Self>, account: &str) -> Result<Admission, Error> {
        let mut outcome =
            self.accounts.take(account, self.settings.account_rooms_max()).ok_or((Error::ShareUsed, "share"));
        self.status.send_modify(|status| {
            if status.is_draining {
                outcome = Err((Error::Draining, "draining"));
            } else if status.rooms >= status.rooms_max {
                outcome = Err((Error::Full, "full"));
            } else if outcome.is_ok() {
                status.rooms += 1;
            }
        });
        let slot = outcome.map_err(|(error, reason)| {
            self.metrics.refused(reason);
            error
        })?;
        self.metrics.rooms.add(1, &[]);
        Ok(Admission { resources: Arc::clone(self), _account: slot })
    }

    /// Opens the port at its first use.
    pub(super) fn webrtc_port(&self) -> io::Result<Arc<webrtc::Port>> {
        let mut opened = crate::lock(&self.webrtc_port);
        if let Some(port) = &*opened {
            return Ok(Arc::clone(port));
        }
        let _runtime = self.runtime.enter();
        let port = webrtc::Port::open(&self.settings, Arc::clone(&self.metrics), self.stop.clone())?;
        Ok(Arc::clone(opened.insert(port)))
    }
}

impl Drop for Admission {
    fn drop(&mut self) {
        self.resources.status.send_modify(|status| status.rooms -= 1);
        self.resources.metrics.rooms.add(-1, &[]);
    }
}
