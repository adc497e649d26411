//! The cap on all bodies in flight, in both directions, and the clients who share it.

use crate::{Problem, Result};
use access::budget::{Budget, Room};
use messages::limits::FILE_BYTES_MAX;
use std::time::Duration;

pub(crate) const BODY_MAX: usize = 256 << 10;
/// A body with a file in base64. An eighth more is for line breaks and escapes.
pub(crate) const FILE_BODY_MAX: usize = FILE_BYTES_MAX / 3 * 4 / 8 * 9 + BODY_MAX;
/// The least value of the limit `bodies_mib`.
pub(crate) const CAP_MIB_MIN: u32 = 64;

/// Values of a body. A `Start` with all its earlier messages has 850.
pub(crate) const VALUES_MAX: usize = 2_048;
/// A schedule with all its dates and openings has 19,000, and so has the largest bot.
const STAFF_VALUES_MAX: usize = 20_000;

const _: () = {
    let least_share = Budget::large_share((CAP_MIB_MIN as usize) << 20);
    assert!(FILE_BODY_MAX <= least_share, "a client can send the largest file");
    assert!(access::json::tree_bytes_max(STAFF_VALUES_MAX) <= least_share, "and the largest tree");
};

const RETRY: Duration = Duration::from_secs(1);
/// Pictures in a page cannot retry, so a download waits for room.
const DOWNLOAD_WAIT_MAX: Duration = Duration::from_secs(10);

/// The holder of a share of the cap.
#[derive(Debug, Clone, Hash)]
pub(crate) enum Client {
    /// A visitor or a stranger. Tickets cost nothing, so the address counts.
    Address(String),
    /// An app or a provider, by its touchpoint.
    App(String),
    /// A signed-in user, by id.
    User(String),
}

impl Client {
    pub(super) fn key(&self) -> &str {
        let (Self::Address(key) | Self::App(key) | Self::User(key)) = self;
        key
    }

    pub(super) fn values_max(&self) -> usize {
        if matches!(self, Self::User(_)) { STAFF_VALUES_MAX } else { VALUES_MAX }
    }
}

pub(crate) struct Bodies(Budget);

fn full() -> Problem {
    Problem::too_many("uploads and downloads at once", RETRY)
}

impl Bodies {
    pub(crate) fn new(cap_mib: u32) -> Self {
        let budget = Budget::new((cap_mib as usize) << 20);
        let observed = budget.clone();
        opentelemetry::global::meter("centralita")
            .u64_observable_gauge("centralita.web.bodies")
            .with_unit("By")
            .with_description("Memory reserved for requests and downloads in flight.")
            .with_callback(move |gauge| gauge.observe(observed.held_bytes() as u64, &[]))
            .build();
        Self(budget)
    }

    /// A request never waits: over HTTP/2 its unread bytes would block the others of its connection.
    pub(crate) fn take(&self, client: &Client, bytes: usize) -> Result<Room> {
        self.0.take(client, bytes).ok_or_else(full)
    }

    /// Room for a file that is about to be read from the store.
    pub(crate) async fn wait(&self, client: &Client, bytes: usize) -> Result<Room> {
        tokio::time::timeout(DOWNLOAD_WAIT_MAX, self.0.wait(client, bytes)).await.map_err(|_| full())
    }
}
