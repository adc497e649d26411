//! Makes a workspace equal to a configuration.
//!
//! The cluster and the store share no transaction, so an apply can be interrupted between any two changes. It keeps no
//! record of its progress: each pass compares the request with the workspace anew, and so the next apply finishes it.

use super::cluster_json;
use super::files::Request;
use super::names::{Kind, Names};
use super::plan::{self, Finding, Plan};
use super::sections::SECTIONS;
use crate::call::Call;
use crate::errors::unknown_reference;
use futures::future::BoxFuture;
use messages::accounts::configuration_lock::{self, Lock};
use messages::cases::policies;
use messages::self_service::flows as stored_flows;
use serde_json::json;
use std::collections::BTreeSet;
use std::task::Poll;
use std::time::{Duration, Instant};
use web_base::Caller;
use web_base::audit;
use web_base::cluster::changes;
use web_base::{Problem, Result};

const LOCK_RETRY: Duration = Duration::from_secs(2);

const _: () = assert!(
    changes::WAIT_MAX.as_millis() < configuration_lock::EXPIRY.as_millis(),
    "an apply keeps its lock while it waits for the store"
);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Pass {
    /// Saves every item, without its references to things that do not exist yet.
    First,
    /// Adds those references, and puts items into their order.
    Second,
}

/// An apply that holds the workspace's lock.
pub(super) struct Run<'a> {
    pub(super) caller: &'a Caller,
    lock: &'a mut Lock,
    /// The number of changes so far.
    changes: usize,
}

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
        let plan = plan::make(self.caller, request).await?;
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

    /// Makes one change, with its entry in the audit log. `work` gets the request id with which to create a queue.
    pub(super) async fn change<'w>(
        &mut self,
        action: &str,
        section: &'static str,
        name: &str,
        names: &Names,
        work: impl FnOnce(String) -> BoxFuture<'w, Result> + Send,
    ) -> Result {
        let Caller { user, domain, .. } = self.caller;
        let request_id = client::request_id();
        let work = until_expiry(Instant::now() + configuration_lock::EXPIRY, work(request_id.clone()));
        self.lock.begin_change(self.caller.store(), &request_id).await?;
        let subject = format!("{}, {section}, {name:.200}", domain.id);
        let outcome =
            audit::record(self.caller.store(), user, action, subject.trim_end_matches(", "), work).await;
        if let Err(problem) = outcome.map_err(unknown_reference) {
            let cause =
                Finding { section, name: name.to_owned(), message: names.replace_ids(&problem.to_string()) };
            let message =
                format!("{cause}. The changes before it stay, and the next apply continues from here");
            return Err(Problem::new(problem.code, &problem.reason, message));
        }
        self.changes += 1;
        Ok(())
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
            if stored != names.of_kind(kind).map(|(id, _)| id).collect() {
                return Ok(false);
            }
        }
        let schedules: Vec<&String> = names.of_kind(Kind::Hours).map(|(_, name)| name).collect();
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

/// Takes no further step of a change once the lock may have expired. An instance that wakes from a freeze would otherwise
/// repeat what another apply has done since. A timer is not enough, as it may fire only after that step.
async fn until_expiry(expiry: Instant, mut work: BoxFuture<'_, Result>) -> Result {
    std::future::poll_fn(|context| {
        if Instant::now() < expiry {
            work.as_mut().poll(context)
        } else {
            Poll::Ready(Err(Problem::unavailable("this change took too long, and may not have been made")))
        }
    })
    .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_change_stops_at_its_next_step_after_the_lock_expires() {
        let expiry = Instant::now() + Duration::from_millis(20);
        let mut has_gone_on = false;
        let work = async {
            std::thread::sleep(expiry.saturating_duration_since(Instant::now()));
            tokio::task::yield_now().await;
            has_gone_on = true;
            Ok(())
        };
        let problem = until_expiry(expiry, Box::pin(work)).await.unwrap_err();
        assert!(problem.is_transient() && !has_gone_on);
    }
}
