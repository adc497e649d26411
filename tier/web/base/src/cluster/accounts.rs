//! Opens an account at the cluster.

use super::{Actor, directory};
use crate::{Result, Tier};
use messages::accounts::domains;
use serde_json::json;

/// An account of the cluster with at least one domain; a new one if `id` is empty.
pub async fn open_account(tier: &Tier, id: &str, name: &str, administrator: &str) -> Result<String> {
    let account = match id {
        "" => tier.cluster.create("Admin/CreateAccount", json!({ "name": name })).await?,
        id => id.to_owned(),
    };
    directory::sync_domains(tier, &account).await?;
    if domains::list(&tier.store, &account).await?.is_empty() {
        let role = access::token::Role::Administrator;
        let cluster =
            tier.cluster.acting(Actor { role, name: administrator.to_owned(), ..Actor::service(&account) });
        let create = |settings| {
            cluster.create("Admin/CreateDomain", json!({ "account": account, "settings": settings }))
        };
        let domain =
            match create(json!({ "name": name, "handling": directory::handling_of_new_domains() })).await {
                // Such a cluster has only the basic settings, and an administrator can add the others later.
                Err(problem) if problem.reason == "LEVEL_TOO_LOW" => create(json!({ "name": name })).await?,
                created => created?,
            };
        directory::save_domain(tier, &account, &domain, name).await?;
        let mut tx = tier.store.begin().await?;
        domains::configure(&mut tx, &domain, domains::Settings::of_new_workspace()).await?;
        tx.commit().await?;
    }
    Ok(account)
}
