//! Changes of people, which span the store's users and the cluster's agents.
//!
//! The cluster comes first. If the user is then not stored, an agent without a user is left, and the next save of that
//! name takes it up instead of making another.

mod desks;
pub(crate) mod mails;
mod members;
pub(crate) mod provisioning;
mod provisioning_desks;
mod queues;
pub(crate) mod scim;

pub(crate) use desks::{Desk, SavedDesk, Skill};
pub(crate) use members::Member;

use crate::Result;
use crate::cluster::Cluster;
use messages::accounts::cluster_config::{self, Resource};
use messages::accounts::domains::Domain;
use messages::{Store, wording};
use proto::v1;
use std::time::Duration;
use tokio::sync::{Mutex, OnceCell};
use tokio::time::{Instant, sleep};

/// The longest wait for the store's copy of a change.
const COPY_WAIT_MAX: Duration = Duration::from_secs(8);
const COPY_POLL: Duration = Duration::from_millis(15);

/// Changes the people of one domain, for the duration of one request or import.
pub(crate) struct PeopleEditor<'a> {
    store: &'a Store,
    /// It acts as an administrator.
    cluster: &'a Cluster,
    domain: &'a Domain,
    /// The name in the cluster's events; optional.
    actor: &'a str,
    /// The agents that no user works as, read at the first need.
    vacant: Mutex<Option<Vec<v1::Agent>>>,
    /// Their names in the store's copy, also read at the first need.
    vacant_names: OnceCell<Vec<String>>,
    /// The end of all waiting for the store's copy, set by the first wait.
    copy_deadline: std::sync::OnceLock<Instant>,
}

impl<'a> PeopleEditor<'a> {
    pub(crate) fn new(store: &'a Store, cluster: &'a Cluster, domain: &'a Domain) -> Self {
        Self {
            store,
            cluster,
            domain,
            actor: "",
            vacant: Mutex::default(),
            vacant_names: OnceCell::new(),
            copy_deadline: Default::default(),
        }
    }

    /// The same in the name of a user.
    pub(crate) fn on_behalf_of(self, actor: &'a str) -> Self {
        Self { actor, ..self }
    }

    /// Waits briefly until the store's copy shows a change, so that the list which a page reads next has it.
    async fn await_copy(&self, id: &str, shows_change: impl Fn(&Resource) -> bool) -> Result {
        let end = *self.copy_deadline.get_or_init(|| Instant::now() + COPY_WAIT_MAX);
        while Instant::now() < end && !shows_change(&cluster_config::get(self.store, id).await?) {
            sleep(COPY_POLL).await;
        }
        Ok(())
    }
}

pub(crate) fn desk_changed_meanwhile() -> crate::Problem {
    let message =
        wording!("desk_changed_meanwhile", "this person's desk was changed at the same moment: try again");
    messages::Error::conflict(message).into()
}

fn desk_elsewhere() -> crate::Problem {
    crate::Problem::wrong(wording!(
        "desk_elsewhere",
        "this person has a desk in another workspace: remove it there first"
    ))
}
