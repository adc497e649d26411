//! Changes of people, which span the store's users and the cluster's agents.
//!
//! The cluster comes first. If the user is then not stored, an agent without a user is left, and the next save of that
//! name takes it up instead of making another.

mod desks;
pub mod mails;
mod members;
pub mod provisioning;
mod provisioning_desks;
mod queues;
pub mod scim;
pub mod sign_out;
pub mod user_checks;

pub use desks::{Desk, SavedDesk, Skill};
pub use members::Member;

use messages::accounts::audit;
use messages::accounts::domains::Domain;
use messages::{Store, wording};
use proto::v1;
use tokio::sync::{Mutex, OnceCell};
use web_base::cluster::Cluster;

/// Changes the people of one domain, for the duration of one request or import.
pub struct PeopleEditor<'a> {
    store: &'a Store,
    /// It acts as an administrator.
    cluster: &'a Cluster,
    domain: &'a Domain,
    /// The name in the cluster's events; optional.
    actor: &'a str,
    /// The actor of an import, whose one entry in the audit log cannot hold the changes of all its users.
    importer: Option<&'a audit::Actor>,
    /// The agents that no user works as, read at the first need.
    vacant: Mutex<Option<Vec<v1::Agent>>>,
    /// Their names in the store's copy, also read at the first need.
    vacant_names: OnceCell<Vec<String>>,
}

impl<'a> PeopleEditor<'a> {
    pub fn new(store: &'a Store, cluster: &'a Cluster, domain: &'a Domain) -> Self {
        Self {
            store,
            cluster,
            domain,
            actor: "",
            importer: None,
            vacant: Mutex::default(),
            vacant_names: OnceCell::new(),
        }
    }

    /// The same in the name of a user.
    pub fn on_behalf_of(self, actor: &'a str) -> Self {
        Self { actor, ..self }
    }

    /// The same for an import. Each user that it changes gets an entry in the audit log.
    pub fn importing_as(self, importer: &'a audit::Actor) -> Self {
        Self { actor: &importer.email, importer: Some(importer), ..self }
    }
}

pub fn desk_changed_meanwhile() -> web_base::Problem {
    let message =
        wording!("desk_changed_meanwhile", "this person's desk was changed at the same moment: try again");
    messages::Error::conflict(message).into()
}

fn desk_elsewhere() -> web_base::Problem {
    web_base::Problem::wrong(wording!(
        "desk_elsewhere",
        "this person has a desk in another workspace: remove it there first"
    ))
}
