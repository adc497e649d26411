//! `POST /test/settle` answers when an instance's background work has ended, so that tests need not guess a sign of
//! that. Only debug builds have it.
//!
//! It runs the periodic tasks without waiting for their timers. It sends no signal that they would not send, so a test
//! still notices a change that lacks its signal.

use access::tls::Peer;
use axum::Router;
use axum::extract::Extension;
use axum::response::Response;
use axum::routing::post;
use messages::accounts::domains::{self, Domain};
use messages::accounts::follower_position;
use messages::base::{due_work, jobs};
use outside::Cause;
use reports::aggregates::{self, Progress, Survey};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};
use web_base::cluster::Actor;
use web_base::http::{self, BODY_MAX, Port, REQUEST_MAX, Request};
use web_base::tasks::periodic_tasks::ONLY_DOMAINS;
use web_base::{Problem, Result, Tier};

/// The pauses between two checks of unfinished work double from the first of these to the second.
const PAUSE_MIN: Duration = Duration::from_millis(5);
const PAUSE_MAX: Duration = Duration::from_millis(80);

#[derive(serde::Deserialize)]
struct SettleRequest {
    /// The domains whose work must end. Without any, that of all domains must.
    #[serde(default)]
    domains: Vec<String>,
    /// A time that the store's clock must show first, for a test that has just moved it.
    #[serde(default)]
    not_before: i64,
    time_max_ms: u64,
}

#[derive(serde::Serialize)]
struct Settled {
    /// See [`Settler::work_done`]. A test that has several instances repeats its requests until this stays the same.
    work_done: u64,
}

pub fn routes() -> Router<Arc<Tier>> {
    Router::new().route("/test/settle", post(handle))
}

async fn handle(Extension((peer, _)): Extension<(Peer, Port)>, mut request: Request) -> Result<Response> {
    // It asks for no session, and `cargo run` makes a debug build too.
    if !peer.address.ip().to_canonical().is_loopback() || !request.header("x-forwarded-for").is_empty() {
        return Err(http::no_such_endpoint());
    }
    let input: SettleRequest = request.input(BODY_MAX).await?.read()?;
    let time_max = Duration::from_millis(input.time_max_ms).min(REQUEST_MAX / 2);
    let domains = find_domains(&request.tier, &input.domains).await?;
    let mut settler = Settler { tier: Arc::clone(&request.tier), domains, busy: String::new() };
    let outcome = timeout(time_max, settler.settle(input.not_before)).await;
    let Ok(work_done) = outcome else {
        let message = format!("not settled after {time_max:?}: still waiting for {}", settler.busy);
        return Err(Problem::unavailable(message));
    };
    Ok(http::reply(&Settled { work_done: work_done? }))
}

async fn find_domains(tier: &Tier, ids: &[String]) -> Result<Vec<Domain>> {
    let mut found = Vec::new();
    for id in ids {
        found.push(domains::get(&tier.store, id).await?);
    }
    if ids.is_empty() {
        for (account, _) in domains::accounts(&tier.store).await? {
            found.extend(domains::list(&tier.store, &account).await?);
        }
    }
    Ok(found)
}

struct Settler {
    tier: Arc<Tier>,
    domains: Vec<Domain>,
    /// What it is waiting for.
    busy: String,
}

impl Settler {
    /// Events, jobs and periodic tasks cause each other, so this repeats until a round of the tasks has caused nothing.
    async fn settle(&mut self, not_before: i64) -> Result<u64> {
        self.busy = "the clock".to_owned();
        while self.tier.store.now() < not_before {
            sleep(PAUSE_MIN).await;
        }
        let mut before = self.drain().await?;
        loop {
            self.run_periodic_tasks().await;
            let after = self.drain().await?;
            if let Some(task) = self.task_with_due_work().await? {
                self.busy = format!("the due work of the task '{task}'");
                sleep(PAUSE_MAX).await;
            } else if after == before {
                return Ok(after);
            }
            before = after;
        }
    }

    /// Waits until no event, job or aggregate is outstanding, and returns [`Self::work_done`].
    async fn drain(&mut self) -> Result<u64> {
        let mut last_events = self.last_events().await?;
        loop {
            for (domain, sequence) in self.domains.iter().zip(&last_events) {
                self.busy = format!("the follower of {}", domain.id);
                follower_position::wait_for(&self.tier.store, &domain.id, *sequence).await?;
            }
            self.wait_for_jobs().await?;
            let followed = std::mem::replace(&mut last_events, self.last_events().await?);
            if last_events == followed {
                let work_done = self.work_done(&last_events);
                self.update_aggregates().await?;
                return Ok(work_done);
            }
        }
    }

    /// A number that grows with each event of the domains, and with each job that this instance starts for them.
    fn work_done(&self, last_events: &[u64]) -> u64 {
        let starts: u64 = self.owners().map(|owner| self.tier.tracker.starts(owner)).sum();
        starts + last_events.iter().sum::<u64>()
    }

    /// The ids of the domains and of their accounts.
    fn owners(&self) -> impl Iterator<Item = &String> {
        self.domains.iter().flat_map(|domain| [&domain.id, &domain.account])
    }

    fn has_domain(&self, id: &str) -> bool {
        self.domains.iter().any(|domain| domain.id == id)
    }

    async fn last_events(&mut self) -> Result<Vec<u64>> {
        self.busy = "the cluster".to_owned();
        let mut sequences = Vec::new();
        for domain in &self.domains {
            let cluster = self.tier.cluster.acting(Actor::service(&domain.account));
            sequences.push(cluster.last_event(&domain.id).await?);
        }
        Ok(sequences)
    }

    async fn wait_for_jobs(&mut self) -> Result {
        self.busy = "the store".to_owned();
        let mut pause = PAUSE_MIN;
        while let Some(job) = self.unfinished_job().await? {
            self.busy = job;
            sleep(pause).await;
            pause = PAUSE_MAX.min(pause * 2);
            // Workers learn of jobs that have fallen due from this task.
            for task in self.tier.tracker.tasks() {
                if task.name == web_base::tasks::due::TASK {
                    task.run(&self.tier).await;
                }
            }
        }
        Ok(())
    }

    /// Describes one job that is due or running, at any instance.
    async fn unfinished_job(&self) -> Result<Option<String>> {
        let store = &self.tier.store;
        // A job that was ahead of the follower is retried with this cause, and has not failed.
        let mut unfinished = jobs::unfinished(store, Cause::Cluster.word()).await?;
        unfinished.extend(due_work::unfinished_planning_jobs(store).await?);
        if let Some((domain, kind)) = unfinished.iter().find(|(domain, _)| self.has_domain(domain)) {
            return Ok(Some(format!("the job '{kind}' of {domain}")));
        }
        let running = self.owners().find_map(|owner| Some((owner, self.tier.tracker.oldest_running(owner)?)));
        Ok(running.map(|(owner, name)| format!("the job '{name}' of {owner}")))
    }

    /// The task that keeps the aggregates up to date never ends its round, so this does the same work beside it.
    async fn update_aggregates(&mut self) -> Result {
        self.busy = "the aggregates of reports".to_owned();
        let store = &self.tier.store;
        for domain in Survey::take(store).await?.busy {
            if self.has_domain(&domain) {
                while aggregates::advance(store, &domain).await?.progress == Progress::Behind {}
            }
        }
        Ok(())
    }

    async fn run_periodic_tasks(&mut self) {
        for task in self.tier.tracker.tasks() {
            if task.name != super::report_aggregates::TASK {
                self.busy = format!("the task '{}'", task.name);
                ONLY_DOMAINS.scope(self.domains.clone(), task.run(&self.tier)).await;
            }
        }
    }

    /// A task for which a later one of the same round has left work. The search index is not among them: its task comes
    /// after those that write messages, and any other domain's messages would keep it due.
    async fn task_with_due_work(&self) -> Result<Option<&'static str>> {
        let due = due_work::read(&self.tier.store).await?;
        let tasks = [
            ("runs", due.next_run_at.is_some_and(|at| at <= self.tier.store.now())),
            ("snoozes", due.has_snoozes),
            ("case timers", due.has_case_timers),
            ("deadlines", due.has_recalculations),
            ("earlier cases", due.lacks_cases),
            ("bulk changes", due.has_bulk_changes),
            ("notices", due.has_notices),
            ("group mappings", due.has_mappings),
            ("configurations", due.has_configurations),
            ("adherence", due.has_adherence),
            ("embeddings", due.has_embeddings),
        ];
        Ok(tasks.into_iter().find(|(_, is_due)| *is_due).map(|(name, _)| name))
    }
}
