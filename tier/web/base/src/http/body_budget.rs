//! The memory budget for all request and response bodies in flight, and each client's share of it.

use crate::config::CAP_MIB_MIN;
use crate::{Problem, Result};
use access::budget::{Budget, Room, SMALL_BYTES_MAX};
use messages::base::limits::FILE_BYTES_MAX;
use messages::staff::users::User;
use std::time::Duration;

pub const BODY_MAX: usize = 256 << 10;
/// A body with a file in base64. An eighth more is for line breaks and escapes.
pub const FILE_BODY_MAX: usize = FILE_BYTES_MAX / 3 * 4 / 8 * 9 + BODY_MAX;

/// Values of a body. A `Start` with all its earlier messages has 850.
pub const VALUES_MAX: usize = 2_048;
/// A schedule with all its dates and openings has 19,000, and so has the largest bot.
const STAFF_VALUES_MAX: usize = 20_000;
/// A workspace's whole configuration. A tree of this size needs about 25 MiB, which the default cap's share has.
const CONFIGURATION_VALUES_MAX: usize = 100_000;

const _: () = {
    let least_share = Budget::large_share((CAP_MIB_MIN as usize) << 20);
    assert!(FILE_BODY_MAX <= least_share, "a client can send the largest file");
    assert!(access::json::tree_bytes_max(STAFF_VALUES_MAX) <= least_share, "and the largest tree");
};

const RETRY: Duration = Duration::from_secs(1);
/// Images in a page cannot retry, so a download waits for room.
const DOWNLOAD_WAIT_MAX: Duration = Duration::from_secs(10);

/// The holder of a share of the cap.
#[derive(Debug, Clone)]
pub struct Client {
    /// Empty until the request is known to be for an account. All such requests have one account's share.
    pub account: String,
    kind: Kind,
    pub(super) key: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Kind {
    Address,
    App,
    User,
    Configuration,
}

impl Client {
    /// A visitor, a provider or an unknown sender. Anyone can get a visitor's token, so the IP address counts.
    pub(super) fn address(address: String) -> Self {
        Self { account: String::new(), kind: Kind::Address, key: address }
    }

    /// An app by its touchpoint, or a reporting key by its id.
    pub fn app(account: &str, id: &str) -> Self {
        Self { account: account.to_owned(), kind: Kind::App, key: id.to_owned() }
    }

    /// An API key, while it sends configuration files.
    pub fn configuration(account: &str, id: &str) -> Self {
        Self { kind: Kind::Configuration, ..Self::app(account, id) }
    }

    pub fn user(user: &User) -> Self {
        Self { account: user.account.clone(), kind: Kind::User, key: user.id.clone() }
    }

    pub(super) fn is_address(&self) -> bool {
        self.kind == Kind::Address
    }

    pub(super) fn values_max(&self) -> usize {
        match self.kind {
            Kind::Address | Kind::App => VALUES_MAX,
            Kind::User => STAFF_VALUES_MAX,
            Kind::Configuration => CONFIGURATION_VALUES_MAX,
        }
    }

    /// The small bodies of an address count for no account, so that a few strangers cannot shut its staff out.
    fn account_for(&self, bytes: usize) -> Option<&str> {
        (bytes > SMALL_BYTES_MAX || !self.is_address()).then_some(self.account.as_str())
    }
}

pub struct BodyBudget(Budget);

fn full() -> Problem {
    Problem::too_many("uploads and downloads at once", RETRY)
}

impl BodyBudget {
    pub fn new(cap_mib: u32) -> Self {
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
    pub fn take(&self, client: &Client, bytes: usize) -> Result<Room> {
        self.0.take_within(client.account_for(bytes), (client.kind, &client.key), bytes).ok_or_else(full)
    }

    /// Room for a file that is about to be read from the store.
    pub async fn wait(&self, client: &Client, bytes: usize) -> Result<Room> {
        let room = self.0.wait(client.account_for(bytes), (client.kind, &client.key), bytes);
        tokio::time::timeout(DOWNLOAD_WAIT_MAX, room).await.map_err(|_| full())
    }
}
