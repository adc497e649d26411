//! Makes the single changes of an apply, while it holds its lock.

use super::names::Names;
use super::outcome::Finding;
use crate::errors::unknown_reference;
use futures::future::BoxFuture;
use messages::accounts::audit::changes::Changes;
use messages::accounts::configuration_lock::{self, Lock};
use std::task::Poll;
use std::time::Instant;
use web_base::{Caller, Problem, Result, audit};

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
    pub(super) lock: &'a mut Lock,
    /// The number of changes so far.
    pub(super) changes: usize,
}

impl Run<'_> {
    /// Makes one change, with its entry in the audit log. `work` gets the request id with which to create a queue.
    pub(super) async fn change<'w>(
        &mut self,
        action: &str,
        section: &'static str,
        name: &str,
        names: &Names,
        changes: Changes,
        work: impl FnOnce(String) -> BoxFuture<'w, Result> + Send,
    ) -> Result {
        let (actor, domain) = (self.caller.audit_actor(), &self.caller.domain);
        let request_id = client::request_id();
        let work = until_expiry(Instant::now() + configuration_lock::EXPIRY, work(request_id.clone()));
        self.lock.begin_change(self.caller.store(), &request_id).await?;
        let subject = format!("{}, {section}, {name:.200}", domain.id);
        let work = async { work.await.map(|()| ((), changes)) };
        let outcome = audit::record_with_changes(
            self.caller.store(),
            &actor,
            action,
            subject.trim_end_matches(", "),
            work,
        )
        .await;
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
    use std::time::Duration;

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
