//! Records actions in the audit log.

use crate::{Caller, Problem, Result};
use messages::Store;
use messages::accounts::audit::changes::Changes;
use messages::accounts::audit::{self, Actor};

/// Performs an action, unless its entry cannot be stored.
pub async fn record<T>(
    store: &Store,
    actor: &Actor,
    action: &str,
    subject: &str,
    act: impl Future<Output = Result<T>>,
) -> Result<T> {
    record_with_changes(store, actor, action, subject, async { Ok((act.await?, Changes::default())) }).await
}

/// The same for an action that says what it has changed.
pub async fn record_with_changes<T>(
    store: &Store,
    actor: &Actor,
    action: &str,
    subject: &str,
    act: impl Future<Output = Result<(T, Changes)>>,
) -> Result<T> {
    let id = audit::begin(store, actor, action, subject).await?;
    let answer = act.await;
    let (outcome, changes) = match &answer {
        Ok((_, changes)) => ("OK", changes),
        Err(problem) => (problem.reason.as_str(), &Changes::default()),
    };
    if let Err(error) = audit::finish(store, &id, outcome, changes).await {
        tracing::warn!(id, outcome, %error, "an entry of the audit log lacks its outcome");
    }
    answer.map(|(value, _)| value).map_err(Problem::audited)
}

/// Records the reading of an ended conversation. Without its entry nothing is read.
pub async fn note_reading(caller: &Caller, action: &str, conversation: &str) -> Result {
    let subject = format!("{}, {conversation}", caller.domain.id);
    record(caller.store(), &caller.audit_actor(), action, &subject, async { Ok(()) }).await
}
