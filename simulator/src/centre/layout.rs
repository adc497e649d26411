//! The queues, flows and people of one generator.

use super::account::{self, Account, Ports, create};
use super::channels::voice;
use super::generators::Share;
use super::http::{Caller, Fault};
use super::profile::Profile;
use super::responses::Identified;
use super::shared::QUESTION;
use anyhow::{Context, Result};
use futures::{StreamExt, TryStreamExt, stream};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Calls of the set-up and the removal that run at once.
const AT_ONCE: usize = 8;
const CHANNELS: [&str; 5] =
    ["CHANNEL_CHAT", "CHANNEL_DIGITAL_CONNECT", "CHANNEL_SMS", "CHANNEL_WHATSAPP", "CHANNEL_EMAIL"];
/// Signing in takes minutes for thousands of agents, since the tier hashes each password twice.
const PROGRESS_EVERY_AGENTS: usize = 500;
const POINTS: usize = 100;
/// An agent has one call at most.
const CALL_POINTS_MIN: usize = POINTS / 2 + 1;
const WRAP_UP_MAX_MS: u64 = 3_600_000;

/// How a queue's conversations reach an agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Assignment {
    Offers,
    Inbox,
    /// The flow with this id asks a question first, and offers follow.
    Flow(String),
}

#[derive(Debug, Clone)]
pub(super) struct Queue {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) way: Assignment,
}

/// A user who has signed in.
pub(super) struct Person {
    pub(super) number: u64,
    pub(super) caller: Caller,
    pub(super) login: Login,
    /// An agent's queues that have an inbox.
    pub(super) inboxes: Vec<String>,
}

/// What a user needs to sign in.
pub(super) struct Login {
    /// The user's browser without a session.
    stranger: Caller,
    email: String,
    password: String,
}

impl Login {
    pub(super) async fn sign_in(&self) -> Result<Caller, Fault> {
        account::by_password(&self.stranger, &self.email, &self.password).await
    }
}

#[derive(Deserialize)]
pub(super) struct User {
    pub(super) id: String,
    pub(super) email: String,
    role: String,
    disabled: bool,
}

impl User {
    /// Whether it is an agent or supervisor that can sign in.
    pub(super) fn is_enabled_staff(&self) -> bool {
        self.role != "administrator" && !self.disabled
    }
}

/// Runs some work on each item, a few at a time, and keeps their order.
pub(super) async fn each<Item, Done, Error>(
    items: impl IntoIterator<Item = Item>,
    work: impl AsyncFn(Item) -> Result<Done, Error>,
) -> Result<Vec<Done>, Error> {
    stream::iter(items).map(|item| work(item)).buffered(AT_ONCE).try_collect().await
}

/// An agent has room for the profile's conversations, and stays available after a missed offer. Facts go after a day.
pub(super) async fn configure_domain(account: &Account, profile: &Profile) -> Result<(), Fault> {
    let points = POINTS / profile.staff.conversations_each;
    let mut weights = CHANNELS.map(|channel| json!({ "channel": channel, "points": points })).to_vec();
    weights.push(json!({ "channel": "CHANNEL_VOICE", "points": points.max(CALL_POINTS_MIN) }));
    let settings = json!({ "weights": weights, "overdraft": false, "miss_limit": 0 });
    let mask = ["weights", "overdraft", "miss_limit"];
    let change = json!({ "domain": account.domain, "settings": settings, "mask": mask });
    account.admin.post("/api/Admin/ChangeDomain", change).await?;
    let retention = json!({ "retention_days": 1, "facts_retention_days": 1 });
    account.admin.post("/api/settings/save", json!({ "settings": retention })).await
}

pub(super) async fn add_queue(admin: &Caller, name: String, way: Assignment) -> Result<Queue, Fault> {
    let id = create(admin, "Queue", json!({ "name": name, "wrap_up_max_ms": WRAP_UP_MAX_MS })).await?;
    Ok(Queue { id, name, way })
}

pub(super) async fn add_queues(admin: &Caller, profile: &Profile, share: &Share) -> Result<Vec<Queue>> {
    let counts = &profile.queues;
    each(0..counts.count(), async |index| {
        let name = format!("Queue {}", share.number(index as u64) + 1);
        let way = if index < counts.inbox { Assignment::Inbox } else { Assignment::Offers };
        let mut queue = add_queue(admin, name, way).await?;
        if index >= counts.inbox + counts.offers {
            queue.way = Assignment::Flow(publish_flow(admin, &queue).await?);
        }
        Ok(queue)
    })
    .await
}

#[derive(Deserialize)]
struct Publication {
    number: Option<u32>,
    review: Value,
}

/// The tier learns of a queue a moment after the cluster, and refuses its flow until then.
async fn publish_flow(admin: &Caller, queue: &Queue) -> Result<String> {
    let exits = json!({ "answered": "assign", "invalid": "assign", "timeout": "assign" });
    let steps = json!([
        { "name": "ask", "kind": "question", "text": QUESTION, "expects": "text", "exits": exits },
        { "name": "assign", "kind": "assign", "queues": [queue.name] },
    ]);
    let flow = json!({ "name": queue.name, "fallback_queue": queue.name, "start": "ask", "steps": steps });
    let saved: Value = admin.call("/api/flows/save", json!({ "flow": flow })).await?;
    let mut review = Value::Null;
    for _ in 0..60 {
        let publication: Publication = admin.call("/api/flows/publish", saved.clone()).await?;
        if publication.number.is_some() {
            return Ok(Identified::deserialize(saved)?.id);
        }
        review = publication.review;
        tokio::time::sleep(super::http::PAUSE).await;
    }
    anyhow::bail!("the flow of {} was not published: {review}", queue.name)
}

/// Makes the people. Users cannot be deleted, so those of an earlier run serve again.
pub(super) struct Hiring<'a> {
    account: &'a Account,
    ports: &'a Ports,
    share: &'a Share,
    /// The ids of earlier users, by e-mail address.
    known: BTreeMap<String, String>,
}

impl<'a> Hiring<'a> {
    pub(super) async fn new(account: &'a Account, ports: &'a Ports, share: &'a Share) -> Result<Self> {
        let users: Vec<User> = account.admin.call("/api/users", json!({})).await?;
        Ok(Self {
            account,
            ports,
            share,
            known: users.into_iter().map(|user| (user.email, user.id)).collect(),
        })
    }

    /// Agents take their queues in turn. All have the `common` ones.
    pub(super) async fn agents(
        &self,
        profile: &Profile,
        queues: &[Queue],
        common: &[Queue],
    ) -> Result<Vec<Person>> {
        let count = profile.staff.queues_each.min(queues.len());
        each(0..profile.staff.agents, async |index| {
            if index > 0 && index % PROGRESS_EVERY_AGENTS == 0 {
                eprintln!("  {index} so far");
            }
            let own: Vec<&Queue> =
                (0..count).map(|place| &queues[(index * count + place) % queues.len()]).collect();
            let ids: Vec<&str> = own.iter().copied().chain(common).map(|queue| queue.id.as_str()).collect();
            let number = self.share.number(index as u64) + 1;
            let settings = json!({ "name": format!("agent {number}"), "queues": ids });
            let agent = create(&self.account.admin, "Agent", settings).await?;
            let inboxes =
                own.iter().filter(|queue| queue.way == Assignment::Inbox).map(|queue| queue.id.clone());
            let person = self.user("agent", number, &agent).await?;
            if profile.arrivals.call > 0.0 {
                person.caller.post("/api/phones/save", json!({ "phone": voice::extension(number) })).await?;
            }
            Ok(Person { inboxes: inboxes.collect(), ..person })
        })
        .await
    }

    pub(super) async fn supervisors(&self, profile: &Profile) -> Result<Vec<Person>> {
        let numbers = (0..profile.staff.supervisors).map(|index| self.share.number(index as u64) + 1);
        each(numbers, async |number| self.user("supervisor", number, "").await).await
    }

    async fn user(&self, role: &str, number: u64, agent: &str) -> Result<Person> {
        let Account { admin, password, site, .. } = self.account;
        let email = format!("{role}{number}@{site}");
        let id = self.known.get(&email).map_or("", String::as_str);
        let user = json!({ "id": id, "name": format!("{role} {number}"), "email": email, "role": role, "agent": agent });
        let new_password = if id.is_empty() { password.as_str() } else { "" };
        admin.post("/api/users/save", json!({ "user": user, "password": new_password })).await?;
        let login = Login { stranger: self.ports.of_staff(number), email, password: password.clone() };
        let caller = login.sign_in().await.with_context(|| login.email.clone())?;
        Ok(Person { number, caller, login, inboxes: Vec::new() })
    }
}
