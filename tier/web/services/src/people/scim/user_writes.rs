//! Creates, changes, deactivates and deletes users.

use super::change::{self, Change};
use super::failure::{Result, ScimType};
use super::resources::{Resources, user_attributes};
use super::schemas::ResourceType;
use super::values::{self, Object, as_list, is_primary, text};
use super::{names, patch};
use crate::people::provisioning;
use crate::people::sign_out::hand_back;
use messages::accounts::audit::changes::{Changes, Target};
use messages::customers::backfill;
use messages::organisation::provisioning::mappings::{self, Mapping};
use messages::organisation::provisioning::scim_users::{self, ScimUser, creation_time};
use messages::organisation::provisioning::{deletion, due, refused_deactivations};
use messages::sql::Json;
use messages::staff::sessions;
use messages::staff::users::{self, Role, User};
use messages::{Db, Error, Tx, new_id};
use serde_json::{Value, json};

/// The most bytes of one user's attributes.
const STORED_BYTES_MAX: usize = 64 << 10;

/// A change, and what becomes of its malformed attributes.
pub(super) enum Attempt {
    /// They refuse all of it.
    Strict(Change),
    /// They are passed over.
    Lenient(Change),
}

/// Creates a user, who has no rights until groups or an administrator give some. Returns the id.
pub(super) async fn create(resources: &Resources, change: Change) -> Result<String> {
    let blank = User {
        account: resources.account().to_owned(),
        role: Role::None,
        domains: Json(vec![resources.caller.domain.id.clone()]),
        ..User::default()
    };
    let attributes = changed_attributes(&blank, Object::new(), change)?;
    let mut tx = resources.caller.store().begin().await?;
    tx.exclusively("users").await?;
    let user = save(resources, &mut tx, &blank, &ScimUser::default(), attributes).await?;
    change::record_changes(resources, &tx, "scim/create-user", &user.id, Changes::of_user(&blank, &user))
        .await?;
    note_first_record(&tx, &user).await?;
    tx.commit().await?;
    Ok(user.id)
}

/// When it returns, a deactivated user is signed out, and the user's conversations are back in their queues.
///
/// `active` is the value that the request gives that attribute, if any. Removing it afterwards undoes no deactivation.
pub(super) async fn update(
    resources: &Resources,
    id: &str,
    attempt: Attempt,
    active: Option<bool>,
) -> Result {
    let mut tx = resources.caller.store().begin().await?;
    let ((former, mut record), was_refused) = scim_users::lock(&tx, resources.account(), id).await?;
    let present = user_attributes(&former, &record);
    let is_lenient = matches!(attempt, Attempt::Lenient(_));
    let change = match attempt {
        Attempt::Strict(change) => change,
        Attempt::Lenient(change) => change.without_malformed(ResourceType::User.root(), &present),
    };
    // A whole resource may just repeat the name that it was given, but an operation means it.
    let sets_name = matches!(&change, Change::Patch(all) if all.iter().any(|one| one.changes("displayName")));
    let mut attributes = changed_attributes(&former, present.clone(), change)?;
    if active == Some(false) {
        attributes.insert("active".to_owned(), Value::Bool(false));
    }
    record.is_name_made_up = (record.staff.is_empty() || record.is_name_made_up)
        && !sets_name
        && attributes.get("displayName") == present.get("displayName");
    if record.is_name_made_up {
        names::follow_parts(&mut attributes, &present);
    }
    let is_repeated = is_lenient && was_refused && former.disabled && attributes == present;
    let (former_ids, ids) = (provider_ids(&present), provider_ids(&attributes));
    let user = save(resources, &mut tx, &former, &record, attributes).await?;
    let mut changes = Changes::of_user(&former, &user);
    changes.compare(Target::user(&user), former_ids, ids);
    if was_refused && !is_lenient && (user.disabled || active.is_some()) {
        refused_deactivations::clear(&tx, &user.account, id).await?;
    }
    let action = match (former.disabled, user.disabled) {
        (false, true) => "scim/deactivate-user",
        (true, false) => "scim/reactivate-user",
        _ => "scim/change-user",
    };
    if !is_repeated {
        change::record_changes(resources, &tx, action, id, changes).await?;
    }
    if record.staff.is_empty() {
        note_first_record(&tx, &user).await?;
    }
    if user.disabled {
        sessions::end_others(&mut tx, id, "").await?;
    }
    tx.commit().await?;

    if user.disabled {
        hand_back(&resources.caller, &user).await;
    }
    if user.name != former.name
        && !user.agent.is_empty()
        && let Err(problem) = provisioning::rename_desk(&resources.caller.tier, &user, &former.name).await
    {
        tracing::warn!(agent = user.agent, %problem, "a renamed user's desk has kept its name");
    }
    Ok(())
}

/// The attributes by which the provider finds a user.
fn provider_ids(attributes: &Object) -> Value {
    json!({ "userName": text(attributes, "userName"), "externalId": text(attributes, "externalId") })
}

/// The user is shut out first. If the cluster is then unavailable, the provider's next attempt finishes the deletion.
pub(super) async fn delete(resources: &Resources, id: &str) -> Result {
    let (caller, account) = (&resources.caller, resources.account());
    let mut tx = caller.store().begin().await?;
    let former = users::lock(&tx, account, id).await?;
    let user = User { disabled: true, ..former.clone() };
    users::save_locked(&mut tx, &former, &user).await?;
    sessions::end_others(&mut tx, id, "").await?;
    let mut changes = Changes::default();
    changes.compare(Target::user(&former), json!(former), Value::Null);
    change::record_changes(resources, &tx, "scim/delete-user", &format!("{id}, {}", user.email), changes)
        .await?;
    tx.commit().await?;

    hand_back(caller, &user).await;
    match provisioning::remove_desk(&caller.tier, &user).await {
        Err(problem) if problem.is_transient() => return Err(problem.into()),
        Err(problem) => tracing::warn!(agent = user.agent, %problem, "a deleted user's desk was not removed"),
        Ok(()) => {}
    }

    let mut tx = caller.store().begin().await?;
    let latest = users::lock(&tx, account, id).await?;
    deletion::delete(&mut tx, &latest).await?;
    tx.commit().await?;
    // A mapping may have given a desk meanwhile.
    if latest.agent != user.agent {
        provisioning::remove_desk(&caller.tier, &latest).await?;
    }
    Ok(())
}

/// A whole resource without `active` leaves the user enabled or disabled as before.
fn changed_attributes(user: &User, present: Object, change: Change) -> Result<Object> {
    let root = ResourceType::User.root();
    let attributes = match change {
        Change::Patch(operations) => patch::apply(root, present, &operations)?,
        Change::Whole(resource) => {
            let mut attributes = values::read_resource(root, &resource)?;
            attributes.entry("active").or_insert(Value::Bool(!user.disabled));
            attributes
        }
    };
    if serde_json::to_string(&attributes).map_or(0, |json| json.len()) > STORED_BYTES_MAX {
        let detail = format!("a user's attributes can have at most {STORED_BYTES_MAX} bytes");
        return Err(ScimType::InvalidValue.because(detail));
    }
    Ok(attributes)
}

/// Stores the attributes, and the address, name and state that follow from them. The caller holds the lock.
async fn save(
    resources: &Resources,
    tx: &mut Tx,
    former: &User,
    stored: &ScimUser,
    attributes: Object,
) -> Result<User> {
    change::check_names(resources, tx, ResourceType::User, &former.id, &attributes).await?;
    let email = match address(tx, &attributes).await? {
        Some(address) => address,
        None if former.email.is_empty() => deletion::placeholder_address(&new_id()),
        None => former.email.clone(),
    };
    let disabled =
        attributes.get("active").and_then(Value::as_bool).map_or(former.disabled, |active| !active);
    let mut user = User { email, name: names::full_name(&attributes), disabled, ..former.clone() };
    if user != *former {
        user.id = users::save_locked(tx, former, &user).await?;
    }
    let record = ScimUser {
        staff: user.id.clone(),
        account: user.account.clone(),
        user_name: text(&attributes, "userName").to_lowercase(),
        external_id: text(&attributes, "externalId").to_owned(),
        created_at: if former.id.is_empty() { tx.now() } else { creation_time(&user.id) },
        changed_at: tx.now(),
        is_name_made_up: stored.is_name_made_up,
        attributes: Json(attributes),
    };
    scim_users::save(tx, &record, &stored.attributes).await?;
    Ok(user)
}

/// From now on the user is provisioned, so the mappings for everybody apply.
async fn note_first_record(tx: &Tx, user: &User) -> Result {
    if mappings::candidates(tx, &user.account, &[]).await?.iter().any(Mapping::is_for_everybody) {
        due::add(tx, std::slice::from_ref(&user.id)).await?;
    }
    Ok(())
}

/// The first valid one of: the primary address, the work address, the `userName`, and an address without a type.
async fn address(db: &Db, attributes: &Object) -> Result<Option<String>> {
    let emails = attributes.get("emails").map(as_list).unwrap_or_default();
    let first =
        |is_wanted: fn(&Value) -> bool| emails.iter().find(|entry| is_wanted(entry))?["value"].as_str();
    let candidates = [
        first(is_primary),
        first(|entry| entry["type"].as_str().is_some_and(|kind| kind.eq_ignore_ascii_case("work"))),
        Some(text(attributes, "userName")),
        first(|entry| entry["type"].is_null()),
    ];
    for candidate in candidates {
        match backfill::stored_email(db, candidate.unwrap_or_default()).await {
            Err(Error::Invalid(_)) => {}
            found => return Ok(Some(found?)),
        }
    }
    Ok(None)
}
