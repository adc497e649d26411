//! Records actions in the audit log.

use crate::Caller;
use crate::Result;
use messages::Store;
use messages::accounts::audit;
use messages::staff::users::User;

/// Performs an action, unless its entry cannot be stored.
pub async fn record<T>(
    store: &Store,
    user: &User,
    action: &str,
    subject: &str,
    act: impl Future<Output = Result<T>>,
) -> Result<T> {
    let id = audit::begin(store, user, action, subject).await?;
    let answer = act.await;
    let outcome = answer.as_ref().err().map_or("OK", |problem| &problem.reason);
    if let Err(error) = audit::finish(store, &id, outcome).await {
        tracing::warn!(id, outcome, %error, "an entry of the audit log lacks its outcome");
    }
    answer
}

/// Records the reading of an ended conversation. Without its entry nothing is read.
pub async fn note_reading(caller: &Caller, action: &str, conversation: &str) -> Result {
    let subject = format!("{}, {conversation}", caller.domain.id);
    record(caller.store(), &caller.user, action, &subject, async { Ok(()) }).await
}
