//! The endpoints for SLA policies, typed fields, and the cases of a queue that is deleted.

use crate::done;
use messages::Tx;
use messages::accounts::{cluster_config, domains};
use messages::base::signals::Topic;
use messages::cases::policy::Policy;
use messages::cases::{actions, policies};
use messages::customers::companies;
use messages::customers::custom_fields::{self, Entity, Field};
use std::collections::HashMap;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub(crate) struct SavePolicy {
        policy: Policy,
    }

    pub(crate) struct MovePolicy {
        id: String,
        /// Counted from 0.
        position: usize,
    }

    pub(crate) struct SetSuccessor {
        /// The queue that is about to be deleted.
        id: String,
        /// The queue that gets its unsolved cases.
        successor: String,
    }

    pub(crate) struct SaveField {
        field: Field,
    }

    pub(crate) struct DeleteField {
        entity: Entity,
        name: String,
    }
}

answers! {
    pub struct SlaPolicies {
        /// The first one whose conditions hold applies to a case.
        policies: Vec<Policy>,
        /// The names of the companies in their conditions, by id.
        companies: HashMap<String, String>,
    }
}

pub(crate) async fn policies(caller: &Caller, _: Nothing) -> Result<SlaPolicies> {
    let policies = policies::list(caller.store(), &caller.domain.id).await?;
    let named: Vec<String> = policies.iter().flat_map(|policy| policy.applies_to.companies.clone()).collect();
    Ok(SlaPolicies { companies: companies::names(caller.store(), &named).await?, policies })
}

pub(crate) async fn save_policy(caller: &Caller, SavePolicy { policy }: SavePolicy) -> Result<Id> {
    let mut tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(policies::list(&tx, &caller.domain.id)
                .await?
                .into_iter()
                .find(|stored| stored.id == policy.id))
        })
        .await?;
    let id = policies::save(&mut tx, &caller.domain.id, policy).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn move_policy(caller: &Caller, MovePolicy { id, position }: MovePolicy) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    policies::reorder(&mut tx, &caller.domain.id, &id, position).await?;
    done(tx).await
}

pub(crate) async fn delete_policy(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    policies::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

pub(crate) async fn set_successor(
    caller: &Caller,
    SetSuccessor { id, successor }: SetSuccessor,
) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    for queue in [&id, &successor] {
        actions::check_queue(&tx, &caller.domain.id, queue).await?;
    }
    cluster_config::set_successor(&tx, &id, &successor).await?;
    done(tx).await
}

/// Starts a change that the pages of all of an account's domains must hear of.
pub async fn begin_for_account(caller: &Caller) -> Result<Tx> {
    let domains = domains::list(caller.store(), &caller.user.account).await?;
    let tx = caller.store().begin().await?;
    domains.iter().for_each(|domain| tx.wake(Topic::Directory(&domain.id)));
    Ok(tx)
}

/// Returns the field's name.
pub(crate) async fn save_field(caller: &Caller, SaveField { field }: SaveField) -> Result<Id> {
    let tx = begin_for_account(caller).await?;
    caller
        .require_unchanged(&tx, async {
            Ok(custom_fields::of(&tx, &caller.user.account, field.entity)
                .await?
                .into_iter()
                .find(|stored| stored.name == field.name))
        })
        .await?;
    let id = custom_fields::save(&tx, &caller.user.account, field).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn delete_field(
    caller: &Caller,
    DeleteField { entity, name }: DeleteField,
) -> Result<Nothing> {
    let tx = begin_for_account(caller).await?;
    custom_fields::delete(&tx, &caller.user.account, entity, &name).await?;
    done(tx).await
}
