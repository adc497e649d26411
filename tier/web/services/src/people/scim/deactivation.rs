//! Makes sure that a request which deactivates or deletes a user shuts that user out, even if the rest of it is wrong.
//!
//! Such a request is tried as it is, and then without its malformed parts. If that is refused too, the user is disabled
//! and nothing else changes. Each refusal is reported.

use super::change::{self, Change, Verb};
use super::failure::{Failure, Result};
use super::operation;
use super::resources::Resources;
use super::schemas::ResourceType;
use super::user_writes::{self, Attempt};
use super::values::{as_boolean, as_list, field};
use crate::people::sign_out::hand_back;
use messages::accounts::audit::changes::Changes;
use messages::organisation::provisioning::{refused_deactivations, scim_users};
use messages::staff::sessions;
use messages::staff::users::{self, User};
use serde_json::Value;

const DEACTIVATE: &str = "scim/deactivate-user";
const DELETE: &str = "scim/delete-user";

/// The last value that a request gives `active`. Nothing else of the request needs to be valid.
pub(super) fn wanted_state(verb: Verb, body: &Value) -> Option<bool> {
    if verb == Verb::Put {
        return as_boolean(field(body, "active"));
    }
    let root = ResourceType::User.root();
    let operations = as_list(field(body, "Operations")).iter();
    let settings = operations.filter(|one| !operation::is_removal(one)).flat_map(operation::settings);
    settings
        .filter(|(path, _)| operation::names(root, path, "active"))
        .filter_map(|(_, value)| as_boolean(value))
        .next_back()
}

/// Performs a PUT or PATCH that sets `active` to false.
pub(super) async fn update(resources: &Resources, id: &str, verb: Verb, body: Value) -> Result {
    let attempt = |change| user_writes::update(resources, id, change, Some(false));
    let outcome = match Change::read(ResourceType::User, verb, body.clone()) {
        Ok(change) => attempt(Attempt::Strict(change)).await,
        Err(failure) => Err(failure),
    };
    let Err(failure) = outcome else { return Ok(()) };
    if failure.problem.is_transient() {
        return Err(refuse(resources, id, failure).await);
    }
    let outcome = match Change::read_leniently(ResourceType::User, verb, body) {
        Ok(change) => attempt(Attempt::Lenient(change)).await,
        Err(failure) => Err(failure),
    };
    match outcome {
        Ok(()) => report(resources, id, DEACTIVATE, &failure).await,
        Err(failure) => Err(refuse(resources, id, failure).await),
    }
}

/// Performs a DELETE.
pub(super) async fn delete(resources: &Resources, id: &str) -> Result {
    let Err(failure) = user_writes::delete(resources, id).await else { return Ok(()) };
    // The user is disabled first, so only a failure of the store leaves it enabled, and the provider then tries again.
    if !failure.problem.is_transient() {
        report(resources, id, DELETE, &failure).await?;
    }
    Err(failure)
}

/// Disables the user of a request that has failed, and gives the error to answer with.
pub(super) async fn refuse(resources: &Resources, id: &str, failure: Failure) -> Failure {
    let failure = shut_out(resources, id).await.err().unwrap_or(failure);
    report(resources, id, DEACTIVATE, &failure).await.err().unwrap_or(failure)
}

/// It checks none of the stored attributes, since even those may be in conflict with another user by now.
async fn shut_out(resources: &Resources, id: &str) -> Result {
    let mut tx = resources.caller.store().begin().await?;
    let former = users::lock(&tx, resources.account(), id).await?;
    if former.disabled {
        return Ok(());
    }
    let user = User { disabled: true, ..former.clone() };
    users::save_locked(&mut tx, &former, &user).await?;
    scim_users::note_deactivation(&tx, &user).await?;
    sessions::end_others(&mut tx, id, "").await?;
    change::record_changes(resources, &tx, DEACTIVATE, id, Changes::of_user(&former, &user)).await?;
    tx.commit().await?;
    hand_back(&resources.caller, &user).await;
    Ok(())
}

/// Tells the Provisioning page, the metrics and both logs of a refusal. A repeated one writes nothing.
async fn report(resources: &Resources, id: &str, action: &str, failure: &Failure) -> Result {
    let (account, reason) = (resources.account(), &failure.problem.reason);
    let tx = resources.caller.store().begin().await?;
    let user = users::lock(&tx, account, id).await?;
    if !refused_deactivations::record(&tx, &user, reason, &failure.problem.to_string()).await? {
        return Ok(());
    }
    let action = if user.disabled && action == DEACTIVATE { "scim/change-user" } else { action };
    change::record_outcome(resources, &tx, action, id, reason).await?;
    tx.commit().await?;
    if user.disabled {
        tracing::warn!(
            account,
            user = id,
            reason,
            "a user was deactivated, but a part of the request was refused"
        );
    } else {
        tracing::warn!(
            account,
            user = id,
            reason,
            "a deactivation was refused, so the user still has access"
        );
    }
    Ok(())
}
