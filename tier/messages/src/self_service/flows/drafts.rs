//! Flows and their drafts.

use super::uses::{check_unused, lock};
use crate::base::limits;
use crate::sql::Json;
use crate::touchpoints::touchpoint_configs;
use crate::{Db, Error, Result, Tx, Write, new_id};
use flows::Flow;
use flows::limits::{FLOW_BYTES_MAX, NAME_MAX};

/// Flows of a workspace.
const FLOWS_MAX: usize = 200;

record! {
    /// A flow as a list shows it.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ListedFlow")]
    pub struct Listed {
        pub id: String,
        pub name: String,
        /// The number of its published version.
        pub published: Option<i64>,
        /// Whether its draft differs from that.
        pub has_changes: bool,
        pub changed_at: i64,
        pub changed_by: String,
    }
}

record! {
    /// A flow's draft.
    #[derive(ts_rs::TS)]
    #[ts(rename = "FlowDraft")]
    pub struct Draft { pub id: String, pub revision: i64, pub draft: Json<Flow> }
}

/// A workspace's flows, by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Listed>> {
    let sql = "SELECT f.id, f.name, v.number, CASE WHEN v.content = f.draft THEN 0 ELSE 1 END, f.changed_at, f.changed_by
        FROM flow f LEFT JOIN flow_version v ON v.id = f.published WHERE f.domain = $1 ORDER BY LOWER(f.name)";
    db.all(sql, args![domain]).await
}

/// The draft of a workspace's flow.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<Draft> {
    let sql = "SELECT id, revision, draft FROM flow WHERE domain = $1 AND id = $2";
    db.one(sql, args![domain, id]).await?.ok_or(Error::Unknown("flow"))
}

pub(super) fn changed_meanwhile() -> Error {
    Error::conflict(wording!("flow_changed", "another user has changed this flow meanwhile: load it again"))
}

/// Saves a draft without checking it, if its revision is still current. An empty ID creates a flow.
pub async fn save(
    tx: &mut Tx,
    domain: &str,
    user: &str,
    Draft { id, revision, draft }: Draft,
) -> Result<Draft> {
    let name = limits::required("name", &draft.name)?;
    limits::length("name", &name, NAME_MAX)?;
    let draft = Json(Flow { name: name.clone(), ..draft.0 });
    limits::count(
        "bytes in the flow",
        serde_json::to_vec(&draft).map_or(0, |json| json.len()),
        FLOW_BYTES_MAX,
    )?;
    lock(tx, domain).await?;
    let names: Vec<String> =
        tx.all("SELECT name FROM flow WHERE domain = $1 AND id <> $2", args![domain, id]).await?;
    limits::count("flows", names.len() + 1, FLOWS_MAX)?;
    if names.contains(&name) {
        return Err(Error::conflict(wording!("flow_name_taken", "another flow is called '{name}'", name)));
    }
    let (id, revision) = match id.as_str() {
        "" => (new_id(), 1),
        _ if get(tx, domain, &id).await?.revision == revision => (id, revision + 1),
        _ => return Err(changed_meanwhile()),
    };
    let row = values![id, domain, name, draft, revision, changed_at = tx.now(), changed_by = user];
    Write::insert("flow", row)
        .on_conflict_update("id", &["name", "draft", "revision", "changed_at", "changed_by"])
        .run(tx)
        .await?;
    Ok(Draft { id, revision, draft })
}

/// Deletes a flow with its versions, unless something uses it.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    get(tx, domain, id).await?;
    check_unused(tx, domain, id).await?;
    if touchpoint_configs::list(tx, domain)
        .await?
        .iter()
        .any(|touchpoint_config| touchpoint_config.settings.flow == id)
    {
        return Err(Error::conflict(wording!(
            "flow_in_use",
            "a touchpoint has this flow: give it another first"
        )));
    }
    if tx.any("SELECT flow FROM run WHERE flow = $1 AND ended_at IS NULL LIMIT 1", args![id]).await? {
        return Err(Error::conflict(wording!(
            "flow_has_runs",
            "customers are in this flow: delete it when they have left"
        )));
    }
    tx.run("DELETE FROM flow_version WHERE flow = $1", args![id]).await?;
    tx.run("DELETE FROM flow WHERE id = $1", args![id]).await
}
