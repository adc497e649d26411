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
    record_with_details(store, user, action, subject, async { Ok((act.await?, String::new())) }).await
}

/// The same for an action that adds some text to its subject when it succeeds.
pub async fn record_with_details<T>(
    store: &Store,
    user: &User,
    action: &str,
    subject: &str,
    act: impl Future<Output = Result<(T, String)>>,
) -> Result<T> {
    let id = audit::begin(store, user, action, subject).await?;
    let answer = act.await;
    let (outcome, details) = match &answer {
        Ok((_, details)) => ("OK", details.as_str()),
        Err(problem) => (problem.reason.as_str(), ""),
    };
    if let Err(error) = audit::finish(store, &id, outcome, details).await {
        tracing::warn!(id, outcome, %error, "an entry of the audit log lacks its outcome");
    }
    answer.map(|(value, _)| value)
}

/// The end of a subject that names the settings which an action has changed.
pub fn changed_settings<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    names.into_iter().map(|name| format!(", setting:{name}")).collect()
}

/// Records the reading of an ended conversation. Without its entry nothing is read.
pub async fn note_reading(caller: &Caller, action: &str, conversation: &str) -> Result {
    let subject = format!("{}, {conversation}", caller.domain.id);
    record(caller.store(), &caller.user, action, &subject, async { Ok(()) }).await
}
