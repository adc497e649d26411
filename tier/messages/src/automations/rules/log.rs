//! Reads the automation log. Its lists hold nothing that a customer has said; [`open`] does.

pub use super::log_filter::Filter;

use super::dry_run;
use crate::accounts::cluster_config::{self, Kind};
use crate::automations::connections;
use crate::automations::rule_runs::{ActionRun, LogCipher, RuleRun, State};
use crate::automations::trigger_event::TriggerEvent;
use crate::base::jobs::HELD_UNTIL;
use crate::base::limits::PAGE;
use crate::lists::conversation_lists::{self, Summary};
use crate::sql::{Json, Parameter, Statement, marks};
use crate::{ConversationId, Db, Error, Result, Store};
use automations::{LoggedRequest, ShownRequest};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// A page of the log.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "RuleLog")]
pub struct Page {
    /// Newest first.
    pub rows: Vec<Entry>,
    /// The position of the next page, if there is one.
    pub next: Option<String>,
}

/// A rule run, with names.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "RuleRun")]
#[allow(missing_docs)]
pub struct Entry {
    #[serde(flatten)]
    pub head: Head,
    /// Its conversation's contact.
    pub contact: Option<Named>,
    pub queue_name: String,
    /// In their order.
    #[serde(rename = "deeds")]
    pub action_runs: Vec<ListedActionRun>,
}

record! {
    /// The columns of a rule run that lists show.
    #[derive(ts_rs::TS)]
    pub struct Head {
        pub id: String,
        #[serde(rename = "at")]
        pub fired_at: i64,
        /// Empty for a flow's step.
        pub rule: String,
        /// The name that its rule or flow had at the time.
        pub name: String,
        pub event: String,
        pub state: State,
        /// The reason that it has no action runs.
        pub cause: String,
        /// The user who ran it manually.
        #[serde(rename = "by_name")]
        pub fired_by: String,
        /// Empty for a queue's trigger.
        pub conversation: ConversationId,
        #[serde(skip)]
        trigger_event as "occasion": Json<TriggerEvent>,
    }
}

/// The parts of which pages make a contact's name.
#[derive(Debug, Clone, Serialize, ts_rs::TS)]
#[ts(rename = "RunContact")]
pub struct Named {
    name: String,
    unverified_name: String,
    visitor: i64,
}

impl From<&Summary> for Named {
    fn from(Summary { labels, unverified_name, .. }: &Summary) -> Self {
        Self { name: labels.name.clone(), unverified_name: unverified_name.clone(), visitor: labels.visitor }
    }
}

record! {
    /// An action run's progress.
    #[derive(ts_rs::TS)]
    pub struct Progress {
        pub id: String,
        /// The kind of its action.
        pub kind: String,
        pub connection: String,
        pub connection_name: String,
        pub state: State,
        pub attempts: i64,
        pub cause: String,
        /// The time of its next try, if it waits for that.
        pub next_at: Option<i64>,
        #[serde(skip)]
        rule_run as "firing": String,
    }
}

record! {
    /// A ticket or a case.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ActionRunLink")]
    pub struct Made { pub id: String, pub url: String }
}

/// An action run as lists show it.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "ActionRun")]
#[allow(missing_docs)]
pub struct ListedActionRun {
    #[serde(flatten)]
    pub progress: Progress,
    /// The ticket or case that it has written.
    pub link: Option<Made>,
}

/// A rule run with all of its requests and responses.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "OpenedRun")]
#[allow(missing_docs)]
pub struct Opened {
    #[serde(flatten)]
    pub entry: Entry,
    /// The error of its condition.
    pub detail: String,
    /// By action run.
    pub traffic: BTreeMap<String, Traffic>,
}

/// An action run's requests and responses, without secrets.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "ActionRunTraffic")]
pub struct Traffic {
    /// Its request, until a logged request shows it.
    pub request: Option<ShownRequest>,
    /// Its last requests.
    pub exchanges: Vec<LoggedRequest>,
    /// The text of its last error.
    pub detail: String,
}

/// A page of a domain's log, of at most `length` rule runs.
pub async fn page(store: &Store, domain: &str, filter: &Filter, length: usize) -> Result<Page> {
    let length = length.clamp(1, PAGE);
    let mut select = Statement::default();
    select.push(&format!("SELECT {} FROM firing f WHERE f.id IN (", Head::columns("f")), args![]);
    filter.push_ids(&mut select, domain);
    select.push(&format!("LIMIT {}) AND f.domain || '' = ? ORDER BY f.id DESC", length + 1), args![domain]);
    let mut heads: Vec<Head> = store.all(&select.sql, select.parameters).await?;
    let next = (heads.len() > length).then(|| heads[length - 1].id.clone());
    heads.truncate(length);
    Ok(Page { rows: entries(store, domain, heads).await?, next })
}

async fn entries(store: &Store, domain: &str, heads: Vec<Head>) -> Result<Vec<Entry>> {
    if heads.is_empty() {
        return Ok(Vec::new());
    }
    let conversations: BTreeSet<_> = heads.iter().map(|head| head.conversation.clone()).collect();
    let summaries = conversation_lists::summaries(store, &Vec::from_iter(conversations)).await?;
    let queues = cluster_config::list(store, domain, Kind::Queue).await?;
    let mut action_runs = action_runs_of(store, &heads).await?;
    let entry = |head: Head| {
        let summary = summaries.iter().find(|one| one.conversation.id == head.conversation);
        let queue = queues.iter().find(|queue| queue.id == head.trigger_event.queue);
        Entry {
            contact: summary.map(Named::from),
            queue_name: queue.map(|queue| queue.name.clone()).unwrap_or_default(),
            action_runs: action_runs.remove(&head.id).unwrap_or_default(),
            head,
        }
    };
    Ok(heads.into_iter().map(entry).collect())
}

/// By rule run.
async fn action_runs_of(db: &Db, heads: &[Head]) -> Result<BTreeMap<String, Vec<ListedActionRun>>> {
    let mut select = Statement::default();
    select.push(
        "SELECT d.id, d.kind, d.connection, c.name, d.state, d.tries, d.cause, j.due_at, d.firing, l.id, l.url
        FROM deed d LEFT JOIN connection c ON c.id = d.connection
        LEFT JOIN job j ON j.id = d.job AND j.is_running = 0 AND j.due_at > ? AND j.due_at <> ?
        LEFT JOIN outside_link l
          ON l.conversation = d.conversation AND l.connection = d.connection AND l.place = '' AND d.state = ?",
        args![db.now(), HELD_UNTIL, State::Done],
    );
    let ids = heads.iter().map(|head| head.id.value()).collect();
    select.push(&format!("WHERE d.firing IN ({}) ORDER BY d.firing, d.position", marks(heads.len())), ids);
    let mut action_runs: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (progress, made) in db.all::<(Progress, Made)>(&select.sql, select.parameters).await? {
        let link = Some(made).filter(|made| !made.id.is_empty());
        action_runs.entry(progress.rule_run.clone()).or_default().push(ListedActionRun { progress, link });
    }
    Ok(action_runs)
}

/// One of a domain's rule runs, with its requests and responses.
pub async fn open(store: &Store, domain: &str, id: &str) -> Result<Opened> {
    let columns = format!("{}, {}", Head::columns("f"), RuleRun::columns("f"));
    let sql = format!("SELECT {columns} FROM firing f WHERE id = $1 AND domain = $2");
    let (head, rule_run): (Head, RuleRun) =
        store.one(&sql, args![id, domain]).await?.ok_or(Error::Unknown("run"))?;
    let cipher = LogCipher::of(store, &head.conversation).await?;
    let sql = format!("SELECT {} FROM deed d WHERE firing = $1", ActionRun::columns("d"));
    let mut traffic = BTreeMap::new();
    for action_run in store.all::<ActionRun>(&sql, args![id]).await? {
        traffic.insert(action_run.id.clone(), traffic_of(store, &action_run, &cipher).await?);
    }
    let entry = entries(store, domain, vec![head]).await?.pop().ok_or(Error::Unknown("run"))?;
    Ok(Opened { entry, detail: rule_run.detail(&cipher)?, traffic })
}

async fn traffic_of(db: &Db, action_run: &ActionRun, cipher: &LogCipher) -> Result<Traffic> {
    let exchanges = action_run.exchanges(cipher)?;
    let request = match action_run.request(cipher)? {
        Some(request) if exchanges.is_empty() => match connections::open(db, &action_run.connection).await {
            Err(Error::Unknown(_)) => None,
            connection => Some(dry_run::shown(db, &request, &connection?, &action_run.conversation).await?),
        },
        _ => None,
    };
    Ok(Traffic { request, exchanges, detail: action_run.detail(cipher)? })
}
