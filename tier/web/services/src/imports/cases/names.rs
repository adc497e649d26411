//! Finds the mailboxes, queues and agents that rows of cases name.

use crate::imports::Job;
use crate::imports::queue_names::Queues;
use crate::imports::shown::shown;
use messages::accounts::cluster_config::{self, Kind};
use messages::staff::people::fold;
use messages::staff::users::{self, User};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::wording;
use web_base::{Problem, Result};

/// What a workspace has.
pub(super) struct Names {
    /// Each with its folded name.
    mailboxes: Vec<(String, TouchpointConfig)>,
    queues: Queues,
    /// The users who have a desk in it.
    agents: Vec<User>,
}

impl Names {
    pub(super) async fn load(Job { store, domain, .. }: &Job<'_>) -> Result<Self> {
        let live = async |kind| {
            let mut resources = cluster_config::list(store, &domain.id, kind).await?;
            resources.retain(|resource| !resource.deleted);
            Result::Ok(resources)
        };
        let mut mailboxes = Vec::new();
        for touchpoint in live(Kind::Touchpoint).await? {
            let config = touchpoint_configs::get(store, &touchpoint.id).await?;
            let mailbox = config.filter(|config| config.capabilities().is_ok_and(|can| can.has_letters));
            mailboxes.extend(mailbox.map(|mailbox| (fold(&touchpoint.name), mailbox)));
        }
        let desks: std::collections::HashSet<String> =
            live(Kind::Agent).await?.into_iter().map(|agent| agent.id).collect();
        let mut agents = users::list(store, &domain.account).await?;
        agents.retain(|user| desks.contains(&user.agent) && !user.disabled);
        Ok(Self { mailboxes, queues: Queues::new(live(Kind::Queue).await?), agents })
    }

    /// A workspace's only mailbox need not be named.
    pub(super) fn mailbox(&self, typed: &str) -> Result<&TouchpointConfig> {
        let wanted = fold(typed);
        let named: Vec<_> =
            self.mailboxes.iter().filter(|(name, _)| typed.is_empty() || *name == wanted).collect();
        match named[..] {
            [(_, only)] => Ok(only),
            _ if self.mailboxes.is_empty() => Err(Problem::wrong(wording!(
                "needs_mailbox",
                "this needs a mailbox: choose one, or connect one first"
            ))),
            _ => Err(Problem::wrong(wording!(
                "import_which_mailbox",
                "name the mailbox that answers this case in the column mailbox, as it is listed under Touchpoints"
            ))),
        }
    }

    /// A queue's id; empty for an empty cell.
    pub(super) fn queue(&self, typed: &str) -> Result<String> {
        if typed.is_empty() {
            return Ok(String::new());
        }
        self.queues.find(typed, &[])?.pop().ok_or_else(|| {
            let typed = shown(typed);
            Problem::wrong(wording!(
                "import_case_queue",
                "there is no queue '{typed}': create it, or fix the name",
                typed
            ))
        })
    }

    /// An agent's id, by an e-mail address or a name. The owners of old cases may have left, so a row can do without.
    pub(super) fn owner(&self, typed: &str, notes: &mut Vec<Problem>) -> String {
        if typed.is_empty() {
            return String::new();
        }
        let wanted = fold(typed);
        let is_named = |user: &&User| user.email.eq_ignore_ascii_case(typed) || fold(&user.name) == wanted;
        if let [only] = self.agents.iter().filter(is_named).collect::<Vec<_>>()[..] {
            return only.agent.clone();
        }
        let typed = shown(typed);
        notes.push(Problem::wrong(wording!(
            "import_no_owner",
            "'{typed}' is not the e-mail address or the name of one agent, so the case has no owner",
            typed
        )));
        String::new()
    }
}
