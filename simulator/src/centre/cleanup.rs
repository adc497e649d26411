//! Empties a run's account. The account, its domain and its disabled users stay, since none of them can be deleted.

use super::http::{Caller, Fault, PAUSE};
use super::layout::{User, each};
use super::responses::{Identified, Live, Page};
use anyhow::{Result, ensure};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// Time for which the same conversations may stay in a list.
const STALL_MAX: Duration = Duration::from_secs(60);
/// People of one call.
const PEOPLE_MAX: usize = 50;

pub(super) async fn empty(admin: &Caller) -> Result<()> {
    end_conversations(admin).await?;
    delete_at_cluster(admin, "Touchpoint").await?;
    erase_contacts(admin).await?;
    delete_at_tier(admin, "flows").await?;
    delete_at_tier(admin, "templates").await?;
    disable_users(admin).await?;
    delete_at_cluster(admin, "Agent").await?;
    delete_at_cluster(admin, "Queue").await
}

/// Tells a list that shrinks from one that stands.
struct Progress {
    first: Option<String>,
    since: Instant,
}

impl Progress {
    fn new() -> Self {
        Self { first: None, since: Instant::now() }
    }

    /// False once the list is empty.
    async fn goes_on(&mut self, page: &Page, what: &str) -> Result<bool> {
        let first = page.rows.first().map(|row| row.id.clone());
        if first.is_some() && first == self.first {
            ensure!(self.since.elapsed() < STALL_MAX, "{what}: try again with --remove");
            sleep(PAUSE).await;
        } else {
            *self = Self { first, since: Instant::now() };
        }
        Ok(self.first.is_some())
    }
}

/// A refusal means that the thing has gone by itself. If not, it stays in its list.
async fn attempt(admin: &Caller, path: &str, input: Value) -> Result<(), Fault> {
    admin.post(path, input).await.or_else(|fault| if fault.is_final() { Ok(()) } else { Err(fault) })
}

async fn end_conversations(admin: &Caller) -> Result<()> {
    let mut progress = Progress::new();
    loop {
        let Live { conversations } = admin.call("/api/live", json!({})).await?;
        if !progress.goes_on(&conversations, "some conversations do not end").await? {
            return Ok(());
        }
        each(conversations.rows, async |row| match row.routing.as_str() {
            "" => attempt(admin, "/api/conversations/leave-flow", json!({ "id": row.id })).await,
            routing => {
                let close = json!({ "conversation": routing, "reason": "The load test is over" });
                attempt(admin, "/api/Supervisor/ForceClose", close).await
            }
        })
        .await?;
    }
}

async fn erase_contacts(admin: &Caller) -> Result<()> {
    let mut progress = Progress::new();
    loop {
        let page: Page = admin.call("/api/conversations/history", json!({})).await?;
        if !progress.goes_on(&page, "some contacts cannot be erased").await? {
            return Ok(());
        }
        let contacts: BTreeSet<String> = page.rows.into_iter().map(|row| row.contact).collect();
        each(contacts, async |id| attempt(admin, "/api/contacts/erase", json!({ "id": id })).await).await?;
    }
}

/// The tier learns a moment later that a touchpoint is gone, and keeps its flow until then.
async fn delete_at_tier(admin: &Caller, kind: &str) -> Result<()> {
    let began = Instant::now();
    loop {
        let all: Vec<Identified> = admin.call(&format!("/api/{kind}"), json!({})).await?;
        let path = format!("/api/{kind}/delete");
        match each(all, async |one| admin.post(&path, json!({ "id": one.id })).await).await {
            Err(fault) if fault.is_final() && began.elapsed() < STALL_MAX => sleep(PAUSE).await,
            outcome => return Ok(outcome.map(drop)?),
        }
    }
}

async fn delete_at_cluster(admin: &Caller, kind: &str) -> Result<()> {
    let (list, delete) = (format!("/api/Admin/List{kind}s"), format!("/api/Admin/Delete{kind}"));
    loop {
        let mut answer: BTreeMap<String, Value> = admin.call(&list, json!({ "limit": 1_000 })).await?;
        let page = answer.remove(&format!("{}s", kind.to_lowercase())).unwrap_or_default();
        let page = Vec::<Identified>::deserialize(page)?;
        if page.is_empty() {
            return Ok(());
        }
        each(page, async |one| admin.post(&delete, json!({ "id": one.id })).await).await?;
    }
}

async fn disable_users(admin: &Caller) -> Result<(), Fault> {
    let users: Vec<User> = admin.call("/api/users", json!({})).await?;
    let ids: Vec<String> = users.into_iter().filter(User::is_enabled_staff).map(|user| user.id).collect();
    for people in ids.chunks(PEOPLE_MAX) {
        admin.post("/api/people/disable", json!({ "people": people })).await?;
    }
    Ok(())
}
