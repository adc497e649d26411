//! Agents' sessions and statuses. They change too often to be cached as settings, so an instance keeps them all in
//! memory, and after a signal reads those that have changed.

use super::cluster_config::{self, Kind, NEXT_STATUS_VERSION};
use crate::base::signals::{Subscription, Topic};
use crate::{Db, Doubt, Memory, Result, Store, Tx, Write};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

/// Changes are read this often without a signal, in case one was lost.
const CHANGES_READ_EVERY: Duration = Duration::from_secs(2);
/// The follower's changes commit in the order of their versions. Others, such as one by hand, may not.
const ALL_READ_EVERY: Duration = Duration::from_secs(60);
const AVAILABLE: &str = "available";

record! {
    /// An agent's session and status.
    pub struct AgentStatus {
        pub is_online: bool,
        /// As in [`cluster_config::Resource::presence`].
        pub presence: String,
        /// The last change of those two.
        pub since: Option<i64>,
    }
}

/// By the agents' ids.
pub type AgentStatuses = Arc<HashMap<String, AgentStatus>>;

#[derive(Default)]
struct Domains(Mutex<HashMap<String, Arc<tokio::sync::Mutex<Option<Reading>>>>>);

impl Memory for Domains {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::UnknownCommit);
}

struct Reading {
    statuses: AgentStatuses,
    /// The highest version among them.
    version: i64,
    /// It is older than the reading.
    changes: Subscription,
    read_at: Instant,
    all_read_at: Instant,
}

/// What a planned transaction has changed, by agent. No query shows it before the commit.
#[derive(Default)]
struct Unsaved {
    is_online: HashMap<String, bool>,
    is_available: HashMap<String, bool>,
}

/// The statuses of a domain's agents.
pub async fn all(store: &Store, domain: &str) -> Result<AgentStatuses> {
    read(store, domain, || store.subscribe(Topic::Statuses(domain))).await
}

async fn read(db: &Db, domain: &str, subscribe: impl FnOnce() -> Subscription) -> Result<AgentStatuses> {
    let domains = db.memory::<Domains>();
    let place = Arc::clone(
        domains.0.lock().unwrap_or_else(PoisonError::into_inner).entry(domain.to_owned()).or_default(),
    );
    let mut last = place.lock().await;
    if let Some(Reading { statuses, changes, read_at, .. }) = &*last
        && !changes.has_pending_signal()
        && read_at.elapsed() < CHANGES_READ_EVERY
    {
        return Ok(Arc::clone(statuses));
    }
    let (changes, read_at) = (subscribe(), Instant::now());
    let mut reading = match last.take().filter(|last| last.all_read_at.elapsed() < ALL_READ_EVERY) {
        Some(last) => Reading { changes, read_at, ..last },
        None => Reading { statuses: Arc::default(), version: -1, changes, read_at, all_read_at: read_at },
    };
    let sql = "SELECT id, status_version, online, presence,
            (SELECT began_at FROM presence WHERE agent = resource.id ORDER BY number DESC LIMIT 1)
        FROM resource WHERE domain = $1 AND status_version > $2 AND kind = 'agent'";
    let changed: Vec<((String, i64), AgentStatus)> =
        db.committed().all(sql, args![domain, reading.version]).await?;
    for ((agent, version), status) in changed {
        reading.version = reading.version.max(version);
        Arc::make_mut(&mut reading.statuses).insert(agent, status);
    }
    Ok(Arc::clone(&last.insert(reading).statuses))
}

async fn change(tx: &Tx, agent: &str, update: Write) -> Result {
    let domain = cluster_config::settings_of(tx, agent).await?.domain;
    tx.wake(Topic::Statuses(&domain));
    update
        .set(&format!("status_version = {NEXT_STATUS_VERSION}"))
        .bind(values![domain])
        .uncached()
        .run(tx)
        .await
}

/// Records whether an agent has a session.
pub async fn set_online(tx: &Tx, agent: &str, online: bool) -> Result {
    tx.with_notes(|unsaved: &mut Unsaved| unsaved.is_online.insert(agent.to_owned(), online));
    let update = Write::update("resource", values![id = agent], values![online])
        .set("offline_since = CASE WHEN $online = 0 THEN COALESCE(offline_since, $now) END")
        .bind(values![now = tx.now()]);
    change(tx, agent, update).await
}

/// Records an agent's status.
pub async fn set_presence(tx: &Tx, agent: &str, presence: &str) -> Result {
    tx.with_notes(|unsaved: &mut Unsaved| {
        unsaved.is_available.insert(agent.to_owned(), presence == AVAILABLE)
    });
    change(tx, agent, Write::update("resource", values![id = agent], values![presence])).await
}

/// Whether an agent has a session.
pub async fn is_online(db: &Db, agent: &str) -> Result<bool> {
    let sql = "SELECT id FROM resource WHERE id = $1 AND online = 1";
    if !db.is_planned() {
        return db.any(sql, args![agent]).await;
    }
    match db.with_notes(|unsaved: &mut Unsaved| unsaved.is_online.get(agent).copied()).flatten() {
        Some(is_online) => Ok(is_online),
        None => db.committed().any(sql, args![agent]).await,
    }
}

/// Whether one of these queues is open and not paused. For offers it also needs an available agent; an inbox does not.
/// Work for a dedicated agent, in no queue, counts as served.
pub(crate) async fn are_served(tx: &Tx, domain: &str, queues: &[String], by_offers: bool) -> Result<bool> {
    for id in queues {
        let queue = cluster_config::settings_of(tx, id).await?;
        if queue.online && !queue.paused && (!by_offers || is_staffed(tx, domain, id).await?) {
            return Ok(true);
        }
    }
    Ok(queues.is_empty())
}

async fn is_staffed(tx: &Tx, domain: &str, queue: &String) -> Result<bool> {
    if !tx.is_planned() {
        let sql = "SELECT id FROM resource
            WHERE domain = $1 AND kind = 'agent' AND online = 1 AND presence = $3
            AND queues LIKE '%\"' || $2 || '\"%' LIMIT 1";
        return tx.any(sql, args![domain, queue, AVAILABLE]).await;
    }
    let agents = cluster_config::cached_list(tx, domain, Kind::Agent).await?;
    let statuses = read(tx, domain, || tx.subscribe(Topic::Statuses(domain))).await?;
    let has_available_member = |unsaved: &mut Unsaved| {
        let members = agents.iter().filter(|agent| !agent.deleted && agent.queues.contains(queue));
        members.filter_map(|agent| statuses.get_key_value(&agent.id)).any(|(id, stored)| {
            unsaved.is_online.get(id).copied().unwrap_or(stored.is_online)
                && unsaved.is_available.get(id).copied().unwrap_or(stored.presence == AVAILABLE)
        })
    };
    Ok(tx.with_notes(has_available_member) == Some(true))
}
