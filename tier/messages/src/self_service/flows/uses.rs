//! The things that published flows use, and that must not be deleted.

use super::names::Binding;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx};

/// Serialises changes to a workspace's flows and to the things that they use.
pub(super) async fn lock(tx: &Tx, domain: &str) -> Result {
    tx.exclusively(&format!("flows {domain}")).await
}

/// A published flow, with the things that it names.
#[allow(missing_docs)]
pub struct Bound {
    pub id: String,
    pub name: String,
    pub bindings: Vec<Binding>,
}

impl Bound {
    /// Whether it uses the bot, connection or flow with an id.
    pub(crate) fn uses(&self, id: &str) -> bool {
        self.bindings.iter().any(|binding| binding.id == id)
    }
}

/// A workspace's published flows, by name.
pub async fn bound(db: &Db, domain: &str) -> Result<Vec<Bound>> {
    let sql = "SELECT f.id, f.name, v.bindings FROM flow f JOIN flow_version v ON v.id = f.published
        WHERE f.domain = $1 ORDER BY f.name";
    let flows = db.all(sql, args![domain]).await?.into_iter();
    Ok(flows.map(|(id, (name, Json(bindings)))| Bound { id, name, bindings }).collect())
}

/// Refuses the deletion of a thing that a published flow uses.
pub async fn check_unused(tx: &Tx, domain: &str, id: &str) -> Result {
    lock(tx, domain).await?;
    match bound(tx, domain).await?.iter().find(|flow| flow.uses(id)) {
        Some(Bound { name, .. }) => Err(Error::conflict(wording!(
            "used_by_flow",
            "the published flow '{name}' uses this: change that flow first",
            name
        ))),
        None => Ok(()),
    }
}
