//! Applies the group mappings to the people who are due: roles and teams in the store, and then desks at the cluster.

use super::provisioning_desks::{self, ChangedDesk};
use super::{PeopleEditor, desk_changed_meanwhile};
use futures::future::join_all;
use messages::accounts::{audit, domains};
use messages::organisation::provisioning::due::{self, DueUser};
use messages::organisation::provisioning::results::{self, MappingRefusal};
use messages::organisation::provisioning::{apply, claims};
use messages::staff::users::{self, Role, User};
use messages::{Error, Store, Tx};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::Instant;
use web_base::cluster::{Actor, Cluster, domain_of};
use web_base::{Problem, Result, Tier};

/// The name in the cluster's events.
const ACTOR: &str = "provisioning";
const PEOPLE_AT_ONCE: usize = 10;
/// After this time a batch starts on nobody else, so that it ends within its lease.
const BATCH_TIME_MAX: Duration = Duration::from_millis(due::LEASE_MS.cast_unsigned() / 3);
/// The groups that an entry of the audit log names.
const AUDITED_GROUPS_MAX: usize = 50;

fn admin_cluster(tier: &Tier, account: &str) -> Cluster {
    let role = access::token::Role::Administrator;
    tier.cluster.acting(Actor { role, name: ACTOR.to_owned(), ..Actor::service(account) })
}

/// Works off one batch. Returns false if nobody was due.
pub(crate) async fn apply_due(tier: &Tier) -> Result<bool> {
    let batch = due::take_batch(&tier.store).await?;
    apply_batch(tier, &batch).await?;
    Ok(!batch.is_empty())
}

/// Stores the groups of a single sign-on. When it returns, the user has exactly the roles and teams that they give.
pub async fn apply_claimed(
    tier: &Tier,
    user: &User,
    actor: &audit::Actor,
    groups: &BTreeSet<String>,
) -> Result {
    let store = &tier.store;
    let has_changed = claims::of_user(store, &user.id).await? != *groups;
    if !has_changed && !due::has(store, &user.id).await? {
        return Ok(());
    }
    let mut tx = store.begin().await?;
    claims::save(&tx, user, groups).await?;
    if has_changed {
        let names: Vec<&str> = groups.iter().map(String::as_str).take(AUDITED_GROUPS_MAX).collect();
        audit::add(&tx, actor, "provisioning/claim-groups", &names.join(", "), "OK").await?;
    }
    apply::roles_and_teams(&mut tx, &user.account, &user.id).await?;
    tx.commit().await?;
    // If an instance is at work on the account, the desk follows with its next batch.
    apply_batch(tier, &due::take_user(store, &user.id).await?).await
}

async fn apply_batch(tier: &Tier, batch: &[DueUser]) -> Result {
    let Some(first) = batch.first() else { return Ok(()) };
    let (store, began) = (&tier.store, Instant::now());
    let cluster = admin_cluster(tier, &first.account);
    let domains = domains::list(store, &first.account).await?;
    let editors: Vec<PeopleEditor<'_>> =
        domains.iter().map(|domain| PeopleEditor::new(store, &cluster, domain).on_behalf_of(ACTOR)).collect();
    let mut outcome: Result = Ok(());
    for people in batch.chunks(PEOPLE_AT_ONCE) {
        let mut changes = Vec::new();
        for person in people {
            changes.push(apply_to(store, &editors, person));
        }
        outcome = join_all(changes).await.into_iter().fold(outcome, Result::and);
        if began.elapsed() > BATCH_TIME_MAX {
            break;
        }
    }
    due::release(store, batch).await?;
    outcome
}

/// A refusal is stored with the person. Only a failure of the store is returned.
async fn apply_to(store: &Store, editors: &[PeopleEditor<'_>], person: &DueUser) -> Result {
    let mut tx = store.begin().await?;
    let applied = match apply::roles_and_teams(&mut tx, &person.account, &person.staff).await {
        Ok(applied) => applied,
        Err(error) => {
            drop(tx);
            return finish(store, person, None, Some(error.into())).await;
        }
    };
    let noted = provisioning_desks::note_first_desk(&tx, &applied).await?;
    tx.commit().await?;
    let changed = match provisioning_desks::change(store, editors, &applied, &noted).await {
        Ok(changed) => changed,
        Err(problem) => return finish(store, person, None, Some(problem)).await,
    };
    let agent = changed.as_ref().map_or(&applied.user.agent, |changed| &changed.agent);
    let refusal = applied.refusal.map(Problem::from);
    let refusal = refusal.or(provisioning_desks::check_domains(agent, &applied.desks).err());
    match finish(store, person, changed.as_ref(), refusal).await {
        Err(problem) if !problem.is_transient() => {
            if let Some(changed) = &changed {
                provisioning_desks::undo_creation(editors, changed).await?;
            }
            finish(store, person, None, Some(problem)).await
        }
        outcome => outcome,
    }
}

/// Stores the outcome. After a failure that may pass, the person stays due.
async fn finish(
    store: &Store,
    person: &DueUser,
    desk: Option<&ChangedDesk>,
    refusal: Option<Problem>,
) -> Result {
    let mut tx = store.begin().await?;
    match users::lock(&tx, &person.account, &person.staff).await {
        Ok(user) => {
            results::set_refusal(&tx, &user, refusal.as_ref().map(stored_form).as_ref()).await?;
            if let Some(desk) = desk {
                store_desk(&mut tx, &user, desk).await?;
            }
        }
        // The user was deleted meanwhile.
        Err(Error::Unknown(_)) if desk.is_none() => {}
        Err(error) => return Err(error.into()),
    }
    if refusal.is_some_and(|problem| problem.is_transient()) {
        due::postpone(&tx, person).await?;
    } else {
        due::finish(&tx, person).await?;
    }
    Ok(tx.commit().await?)
}

async fn store_desk(tx: &mut Tx, locked: &User, desk: &ChangedDesk) -> Result {
    if locked.agent != desk.former_agent {
        return Err(desk_changed_meanwhile());
    }
    results::set_desk(tx, locked, &desk.given).await?;
    if locked.agent != desk.agent {
        let mut user = User { agent: desk.agent.clone(), ..locked.clone() };
        let domain = domain_of(&user.agent);
        if user.role == Role::None && !user.domains.contains(&domain) {
            user.domains.0.push(domain);
        }
        users::save_locked(tx, locked, &user).await?;
    }
    Ok(())
}

fn stored_form(problem: &Problem) -> MappingRefusal {
    let converted = serde_json::to_value(problem.refusal()).and_then(serde_json::from_value);
    converted.unwrap_or_else(|_| MappingRefusal { message: problem.to_string(), ..MappingRefusal::default() })
}

/// Gives a renamed user's desk the new name, unless it has a name of its own for customers.
pub(crate) async fn rename_desk(tier: &Tier, user: &User, former_name: &str) -> Result {
    let domain = domains::get(&tier.store, &domain_of(&user.agent)).await?;
    let cluster = admin_cluster(tier, &user.account);
    let editor = PeopleEditor::new(&tier.store, &cluster, &domain).on_behalf_of(ACTOR);
    if editor.desk(&user.agent).await?.is_some_and(|desk| desk.name == former_name) {
        editor.save_desk(&user.agent, &user.name, |desk| desk.name.clone_from(&user.name)).await?;
    }
    Ok(())
}

/// Removes a user's desk, in whichever domain it is.
pub(crate) async fn remove_desk(tier: &Tier, user: &User) -> Result {
    if user.agent.is_empty() {
        return Ok(());
    }
    let domain = domains::get(&tier.store, &domain_of(&user.agent)).await?;
    let cluster = admin_cluster(tier, &user.account);
    PeopleEditor::new(&tier.store, &cluster, &domain).on_behalf_of(ACTOR).remove_desk(&user.agent).await
}
