//! The store's copy of queues, agents and touchpoints: pages read it without a call to the cluster.

use super::channel_targets::{self, ChannelTargets};
use crate::base::name_comparison::fold;
use crate::base::signals::Topic;
use crate::sql::{Json, Record};
use crate::{Db, Result, Tx, Write};
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

/// The SQL for the `status_version` of a resource of `$domain` that changes.
pub(super) const NEXT_STATUS_VERSION: &str =
    "(SELECT COALESCE(MAX(other.status_version), 0) + 1 FROM resource other WHERE other.domain = $domain)";

words! {
    /// The kind of a resource.
    pub enum Kind { Queue = "queue", Agent = "agent", Touchpoint = "touchpoint" }
}

record! {
    /// A queue, agent or touchpoint.
    #[derive(ts_rs::TS)]
    pub struct Resource in "resource" {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        #[serde(skip)]
        pub kind: Kind,
        pub name: String,
        pub queues: Json<Vec<String>>,
        pub dispositions: Json<Vec<String>>,
        pub disposition_required: bool,
        /// `available`, `draining`, or `unavailable:` and the reason.
        pub presence: String,
        pub online: bool,
        pub paused: bool,
        /// The agent whose own line a touchpoint is.
        pub dedicated_agent: String,
        pub deleted: bool,
        /// A queue's service target: this percentage is answered within this time.
        #[serde(skip)]
        pub target_percent: Option<i64>,
        #[serde(skip)]
        pub target_ms: Option<i64>,
        #[serde(skip)]
        pub short_abandon_ms: Option<i64>,
        /// An agent's capacity, in points.
        #[serde(skip)]
        pub capacity: Option<i64>,
        /// 1 if a touchpoint's conversations start in an inbox, otherwise 0.
        #[serde(skip)]
        pub has_inbox: Option<i64>,
        /// A queue's targets for single channels. Only the store has them, so [`save`] keeps the stored ones.
        #[serde(skip)]
        pub channel_targets: Json<ChannelTargets>,
        /// The time since which an agent has had no session.
        #[serde(skip)]
        pub offline_since: Option<i64>,
        /// The queue that gets the cases of this one when it is deleted; optional.
        #[serde(skip)]
        pub successor: String,
    }
}

/// The domain of a queue, an agent or another of the cluster's ids: `dom_1` for `queue_1_2`.
#[must_use]
pub fn domain_of(id: &str) -> String {
    format!("dom_{}", id.split('_').nth(1).unwrap_or_default())
}

/// A resource; an empty one if it is not known.
pub async fn get(db: &Db, id: &str) -> Result<Resource> {
    Ok(db
        .one(&format!("SELECT {} FROM resource r WHERE id = $1", Resource::columns("r")), args![id])
        .await?
        .unwrap_or_default())
}

/// A resource as the cache has it. Its status, `presence` and `online`, may be out of date.
pub async fn settings_of(db: &Db, id: &str) -> Result<Resource> {
    if id.is_empty() {
        return Ok(Resource::default());
    }
    let sql = format!("SELECT {} FROM resource r WHERE id = $1", Resource::columns("r"));
    Ok(db.cached().one(&sql, args![id]).await?.unwrap_or_default())
}

/// A resource's name; empty if it is not known.
pub async fn name(db: &Db, id: &str) -> Result<String> {
    Ok(settings_of(db, id).await?.name)
}

/// A domain's resources of one kind, deleted ones too, by name.
pub async fn list(db: &Db, domain: &str, kind: Kind) -> Result<Vec<Resource>> {
    db.all(&list_sql(), args![domain, kind]).await
}

/// As [`list`], from the cache. Agents' statuses may be out of date: [`agent_statuses`](super::agent_statuses) has those.
pub async fn cached_list(db: &Db, domain: &str, kind: Kind) -> Result<Arc<Vec<Resource>>> {
    db.cached().even_if_empty().all(&list_sql(), args![domain, kind]).await
}

fn list_sql() -> String {
    format!(
        "SELECT {} FROM resource r WHERE domain = $1 AND kind = $2 ORDER BY LOWER(name), id",
        Resource::columns("r")
    )
}

/// Adds its number to each live resource that shares its name with another: `Billing #7`.
#[must_use]
pub fn with_unique_names(mut resources: Vec<Resource>) -> Vec<Resource> {
    let mut counts: HashMap<String, usize> = HashMap::new();
    for resource in resources.iter().filter(|resource| !resource.deleted) {
        *counts.entry(fold(&resource.name)).or_default() += 1;
    }
    for resource in resources.iter_mut().filter(|resource| !resource.deleted) {
        if counts[&fold(&resource.name)] > 1 {
            let number = resource.id.rsplit('_').next().unwrap_or_default();
            resource.name = format!("{} #{number}", resource.name);
        }
    }
    resources
}

/// Creates or replaces a resource.
pub async fn save(tx: &mut Tx, resource: &Resource) -> Result {
    let Resource { id, domain, kind, .. } = resource;
    tx.wake(if *kind == Kind::Agent { Topic::Agent(id) } else { Topic::Directory(domain) });
    tx.wake(Topic::Statuses(domain));
    let changed = [
        "name",
        "queues",
        "dispositions",
        "disposition_required",
        "presence",
        "online",
        "paused",
        "dedicated_agent",
        "deleted",
        "target_percent",
        "target_ms",
        "short_abandon_ms",
        "capacity",
        "has_inbox",
    ];
    let next_version = values![].computed("status_version", NEXT_STATUS_VERSION);
    let offline_since = (!resource.online).then(|| tx.now());
    let existing = Resource { deleted: false, offline_since, ..resource.clone() };
    Write::insert("resource", existing.values().and(next_version))
        .on_conflict_update("id", &changed)
        .set("status_version = excluded.status_version")
        .set("offline_since = CASE WHEN excluded.online = 0 THEN COALESCE(resource.offline_since, excluded.offline_since) END")
        .run(tx)
        .await
}

/// Chooses the queue that gets the cases of another when that is deleted.
pub async fn set_successor(tx: &Tx, queue: &str, successor: &str) -> Result {
    tx.run("UPDATE resource SET successor = $2 WHERE id = $1", args![queue, successor]).await
}

/// The channel targets of a domain's queues, by the IDs of those that have any.
pub async fn channel_targets_by_queue(db: &Db, domain: &str) -> Result<BTreeMap<String, ChannelTargets>> {
    let mut queues = list(db, domain, Kind::Queue).await?;
    queues.retain(|queue| !queue.deleted && !queue.channel_targets.is_empty());
    Ok(queues.into_iter().map(|queue| (queue.id, queue.channel_targets.0)).collect())
}

/// Replaces a queue's channel targets. It stores the whole queue if that is so new that the store lacks it.
pub async fn save_channel_targets(tx: &Tx, queue: Resource, targets: ChannelTargets) -> Result {
    channel_targets::check(&targets)?;
    let queue = Resource { channel_targets: Json(targets), ..queue };
    Write::insert_record(&queue).on_conflict_update("id", &["channel_targets"]).run(tx).await
}

/// The resources that lack a service target, a capacity or their mode, as an earlier release stored them.
pub async fn incomplete(db: &Db, domain: &str) -> Result<Vec<String>> {
    let sql = "SELECT id FROM resource
        WHERE domain = $1 AND deleted = 0 AND (kind = 'queue' AND short_abandon_ms IS NULL OR kind = 'agent' AND capacity IS NULL
            OR kind = 'touchpoint' AND has_inbox IS NULL)";
    db.all(sql, args![domain]).await
}

/// Marks a resource as deleted. A touchpoint loses its configuration, and an agent's user loses the desk.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    tx.wake(Topic::Directory(domain));
    tx.run("DELETE FROM daily_limit WHERE subject = $1", args![id]).await?;
    store::jobs::throttle::remove(tx, id).await?;
    for table in
        ["entrance", "former_secret", "credential", "feed", "health", "exchange", "sip_trace", "line"]
    {
        tx.run(&format!("DELETE FROM {table} WHERE touchpoint = $1"), args![id]).await?;
    }
    for kind in [
        crate::touchpoints::touchpoint_configs::LISTENERS,
        crate::touchpoints::touchpoint_configs::SWITCHBOARDS,
    ] {
        tx.run("DELETE FROM lease WHERE kind = $1 AND subject = $2", args![kind, id]).await?;
    }
    if let Some(user) =
        tx.one::<String>("UPDATE staff SET agent = '' WHERE agent = $1 RETURNING id", args![id]).await?
    {
        tx.wake(Topic::User(&user));
    }
    tx.run("UPDATE resource SET deleted = 1, online = 0 WHERE id = $1", args![id]).await
}

/// Records whether a queue is within its hours.
pub async fn set_open(tx: &Tx, queue: &str, is_open: bool) -> Result {
    Write::update("resource", values![id = queue], values![online = is_open]).run(tx).await
}
