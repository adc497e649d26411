//! Makes a workspace equal to a configuration.
//!
//! The cluster and the store share no transaction, so an apply can be interrupted between any two changes. It keeps no
//! record of its progress: each pass compares the request with the workspace anew, and so the next apply finishes it.

use super::cluster_json;
use super::files::Request;
use super::names::Names;
use super::outcome::Plan;
use super::plan;
use super::run::{Pass, Run};
use super::sections::SECTIONS;
use crate::call::Call;
use messages::accounts::configuration_lock::{self, Lock};
use messages::cases::policies;
use messages::self_service::flows as stored_flows;
use serde_json::json;
use std::collections::BTreeSet;
use std::time::Duration;
use web_base::Caller;
use web_base::cluster::changes;
use web_base::{Problem, Result};
use web_catalogue::Kind;

const LOCK_RETRY: Duration = Duration::from_secs(2);

const _: () = assert!(
    changes::WAIT_MAX.as_millis() < configuration_lock::EXPIRY.as_millis(),
    "an apply keeps its lock while it waits for the store"
);

pub(crate) async fn apply(call: &Call, request: Request) -> Result<Plan> {
    let caller = &call.caller;
    let lock = Lock::take(caller.store(), &caller.domain.id).await?;
    let mut lock = lock.ok_or_else(|| Problem::too_many("applies at once in this workspace", LOCK_RETRY))?;
    let outcome = Run { caller, lock: &mut lock, changes: 0 }.perform(&request).await;
    let freed = match outcome {
        Ok(_) => lock.release(caller.store()).await,
        Err(_) => lock.abandon(caller.store()).await,
    };
    if let Err(error) = freed {
        tracing::warn!(domain = caller.domain.id, %error, "the lock of an apply stays until it expires");
    }
    outcome
}

impl Run<'_> {
    async fn perform(&mut self, request: &Request) -> Result<Plan> {
        if let Some(request_id) = self.lock.request_id() {
            fence(self.caller, request_id).await?;
        }
        let mut plan = plan::make(self.caller, request).await?;
        plan.problems.append(&mut plan.without_content);
        if let Some(first) = plan.problems.first() {
            let count = plan.problems.len();
            let message =
                format!("nothing was applied. The plan has problems ({count}), and the first is {first}");
            return Err(Problem::invalid(message));
        }
        for pass in [Pass::First, Pass::Second] {
            self.save(request, pass).await?;
        }
        if request.delete_others {
            self.delete(request).await?;
        }
        Ok(plan)
    }

    async fn save(&mut self, request: &Request, pass: Pass) -> Result {
        let mut names = self.names().await?;
        for section in SECTIONS {
            let Some(given) = request.given(section) else { continue };
            let changes = self.changes;
            let comparison = (section.compare)(self.caller, &names, given).await?;
            comparison.save(self, &names, pass).await?;
            if self.changes > changes {
                names = self.names().await?;
            }
        }
        Ok(())
    }

    /// An item can go only after those that use it, so this repeats for as long as a round deletes anything.
    async fn delete(&mut self, request: &Request) -> Result {
        loop {
            let (names, changes, mut refusal) = (self.names().await?, self.changes, None);
            for section in SECTIONS.iter().rev() {
                let Some(given) = request.given(section) else { continue };
                let comparison = (section.compare)(self.caller, &names, given).await?;
                refusal = refusal.or(comparison.delete(self, &names).await?);
            }
            match refusal {
                None => return Ok(()),
                Some(refusal) if self.changes == changes => return Err(refusal),
                Some(_) => {}
            }
        }
    }

    /// The workspace's names, once the store has heard of all that the cluster has. The store checks references.
    async fn names(&self) -> Result<Names> {
        let names = Names::load(self.caller).await?;
        let (store, domain) = (self.caller.store(), &self.caller.domain.id);
        self.lock.renew(store).await?;
        if !self.is_in_store(&names).await? {
            changes::catch_up(store, &self.caller.admin_cluster(), domain, changes::WAIT_MAX).await?;
            self.lock.renew(store).await?;
        }
        Ok(names)
    }

    async fn is_in_store(&self, names: &Names) -> Result<bool> {
        use flows::check::Kind::{Queue, Touchpoint};
        let (store, domain) = (self.caller.store(), &self.caller.domain.id);
        for (kind, in_store) in [(Kind::Queue, Queue), (Kind::Touchpoint, Touchpoint)] {
            let stored = stored_flows::of_kind(store, domain, in_store).await?;
            let stored: BTreeSet<&String> = stored.iter().map(|thing| &thing.id).collect();
            if stored != names.index.of_kind(kind).map(|(id, _)| id).collect() {
                return Ok(false);
            }
        }
        let schedules: Vec<&String> = names.index.of_kind(Kind::Hours).map(|(_, name)| name).collect();
        for name in schedules {
            if policies::schedule(store, domain, name).await?.is_none() {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

/// Uses up the request id of an unfinished apply, whose request may still be on its way to the cluster.
///
/// The cluster runs one command for an id, and remembers refusals too. So either that request has already created its
/// queue, or it never will.
async fn fence(caller: &Caller, request_id: &str) -> Result {
    // Queues are numbered from 1, so this deletes nothing.
    let no_queue = format!("{}_0", caller.domain.id.replace("dom", "queue"));
    let request = json!({ "id": no_queue, "mutation": { "request_id": request_id } });
    match cluster_json::call(caller, "DeleteQueue", request).await {
        Err(problem) if problem.is_transient() => Err(problem),
        _ => Ok(()),
    }
}
