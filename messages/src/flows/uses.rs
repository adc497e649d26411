//! The things that published flows use, and that must not be deleted.

use super::names::Binding;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx};

/// Takes turns with other changes of a domain's flows, and of their uses.
pub(super) async fn lock(tx: &Tx, domain: &str) -> Result {
    tx.exclusively(&format!("flows {domain}")).await
}

/// The names of the published flows that use the bot, connection or flow with an id.
async fn users_of(db: &Db, domain: &str, id: &str) -> Result<Vec<String>> {
    let sql = "SELECT f.name, v.bindings FROM flow f JOIN flow_version v ON v.id = f.published
        WHERE f.domain = $1 ORDER BY f.name";
    let flows: Vec<(String, Json<Vec<Binding>>)> = db.all(sql, args![domain]).await?;
    let users = flows.into_iter().filter(|(_, bindings)| bindings.iter().any(|binding| binding.id == id));
    Ok(users.map(|(name, _)| name).collect())
}

/// Refuses the deletion of a thing that a published flow uses.
pub async fn check_unused(tx: &Tx, domain: &str, id: &str) -> Result {
    lock(tx, domain).await?;
    match users_of(tx, domain, id).await?.first() {
        Some(name) => Err(Error::conflict(wording!(
            "used_by_flow",
            "the published flow '{name}' uses this: change that flow first",
            name
        ))),
        None => Ok(()),
    }
}
