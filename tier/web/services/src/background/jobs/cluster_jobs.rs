//! The jobs that send the outbox's requests to the cluster. These carry only ids: no text, name or address.

use super::{assignments, retry};
use access::token::Role;
use channels::Connector;
use messages::Store;
use messages::base::jobs;
use messages::base::signals::Topic;
use messages::cases::detaching;
use messages::conversations::conversation::{self, Conversation, Ending, Origin, Stage};
use messages::conversations::routing_events::{self, Change, End};
use messages::delivery::outbox::{Destination, Job, Start, Task};
use messages::self_service::runs;
use messages::touchpoints::touchpoint_configs::{self, Route};
use messages::voice::calls;
use outside::Cause;
use serde_json::{Value, json};
use std::time::Duration;
use tokio::time::{Instant, timeout_at};
use tracing::{Instrument, Span};
use web_base::cluster::{Actor, Cluster};
use web_base::{Problem, Result, Tier, admission};

/// The supervisor in whose name a conversation follows its case.
const CASE_SUPERVISOR: &str = "case";
/// The one in whose name it moves within its queue, which is no transfer.
pub(crate) const QUIET_SUPERVISOR: &str = "assignment";
/// Time for which a route's skill is required.
const SKILL_MS: u64 = 60_000;
/// Between the starts of a conversation that the cluster refuses.
const REFUSED_PAUSE_MAX_MS: i64 = 60_000;
/// From a start's response to its event. After that the job gives its place to others, and the start is repeated.
const ARRIVAL_MAX: Duration = Duration::from_millis(500);
const FOLLOWER_BEHIND_FROM: Duration = Duration::from_millis(250);
/// The follower may be late by this much without a fault, as when it takes a domain over.
const FOLLOWER_LATE_MAX_MS: i64 = 2 * messages::leases::LEASE_MS;

/// The reason why a job needs another attempt.
enum Setback {
    /// The follower has not stored the conversation's arrival yet.
    NotArrived,
    Problem(Problem),
}

impl<E: Into<Problem>> From<E> for Setback {
    fn from(error: E) -> Self {
        Self::Problem(error.into())
    }
}

type Attempt<T = ()> = std::result::Result<T, Setback>;

/// Makes a job's request, and ends the job. An error asks for another attempt.
pub(crate) async fn make(tier: &Tier, store: &Store, job: &mut Job) -> Result {
    let problem = match send_request(tier, store, job).await {
        Ok(()) => return Ok(()),
        Err(Setback::Problem(problem)) => return Err(problem),
        Err(Setback::NotArrived) => Problem::unavailable("its arrival is not among the followed events yet"),
    };
    if tier.store.now() - job.created_at >= FOLLOWER_LATE_MAX_MS {
        return Err(problem);
    }
    // The cluster has the start, and a repetition would only slow the follower down. If that fails, the end of the
    // job's lease brings it back.
    if matches!(job.task, Task::Start(_))
        && admission::follower_lag(tier, &job.place.domain).await? >= FOLLOWER_BEHIND_FROM
    {
        return Ok(());
    }
    // This is no failure yet, so it is not logged as one.
    let tx = tier.store.begin().await?;
    // The follower holds a start's job while it stores the arrival. Dozens of jobs that waited for it would take all
    // connections. If the follower fails, the end of the lease brings the job back.
    if matches!(job.task, Task::Start(_)) && !jobs::try_lock(&tx, job).await? {
        return Ok(());
    }
    let error = Cause::Cluster.with(problem).job_error();
    jobs::retry(&tx, job, &error, retry::pause_ms(job.attempts, FOLLOWER_LATE_MAX_MS / 2)).await?;
    Ok(tx.commit().await?)
}

async fn send_request(tier: &Tier, store: &Store, job: &mut Job) -> Attempt {
    let conversation = &conversation::get(store, &job.place.subject.clone().into()).await?;
    if let Task::TakeBack(turn) | Task::CallBack(turn) = job.task
        && !runs::is_at_turn(&tier.store, &conversation.id, turn).await?
    {
        return Ok(retry::never(&tier.store, job).await?);
    }
    let is_booked = conversation.is_call && calls::get(store, &conversation.id).await?.is_booked;
    let refusal = match request(&job.task, conversation, is_booked)? {
        Some((method, mut request)) => {
            request["mutation"] = json!({ "request_id": job.request_id });
            let cluster = acting(tier, &job.task, &conversation.domain).await?;
            let span = match conversation.routing.as_str() {
                "" => Span::none(),
                id => tracing::debug_span!(target: "conversation", "outbox.call", conversation = %id, method),
            };
            match cluster.command(&conversation.domain, method, request).instrument(span).await {
                Ok(()) if matches!(job.task, Task::Start(_)) => {
                    admission::note_start(tier, &conversation.domain, tier.store.now() - job.created_at);
                    return await_arrival(tier, job, conversation).await;
                }
                Ok(()) => None,
                Err(problem) => classify_refusal(tier, job, conversation, problem).await?,
            }
        }
        None => None,
    };
    let Some(reason) = refusal else {
        return Ok(retry::never(&tier.store, job).await?);
    };
    let mut tx = tier.store.begin().await?;
    if let Task::Start(start) = &mut job.task
        && start.assignment.take().is_some()
    {
        // Without a run to choose again, the touchpoint's own routing is left.
        if !runs::refuse(&mut tx, &conversation.id, &reason).await? {
            job.request_id = client::request_id();
            retry::later(&tx, job, &Cause::NotRouted.with(reason), 0).await?;
        }
        return Ok(tx.commit().await?);
    }
    // A provider's customer who has written would not learn of an end, so the conversation waits for any agent.
    let has_written = conversation.origin == Origin::Inbound || conversation.last_text > 0;
    if has_written
        && touchpoint_configs::connector(&tx, &conversation.touchpoint)
            .await?
            .is_some_and(Connector::has_provider)
    {
        if let Task::Start(start) = &mut job.task {
            start.desk = None;
        }
        let fault = Cause::NotRouted.with(reason);
        job.request_id = client::request_id();
        retry::later(&tx, job, &fault, retry::pause_after(&fault, job, REFUSED_PAUSE_MAX_MS)).await?;
        return Ok(tx.commit().await?);
    }
    let end = End { ending: Ending::Refused, reason, ..End::default() };
    routing_events::apply(&mut tx, &conversation.id, Change::Ended(end), tier.store.now()).await?;
    jobs::finish(&tx, job).await?;
    Ok(tx.commit().await?)
}

/// The follower ends a start's job. A write of that job would wait for the follower's commit, with a connection of the store.
async fn await_arrival(tier: &Tier, job: &Job, conversation: &Conversation) -> Attempt {
    let mut changes = tier.store.subscribe(Topic::Thread(&conversation.thread));
    let deadline = Instant::now() + ARRIVAL_MAX;
    let cached = tier.store.with_cached_rows();
    while timeout_at(deadline, changes.changed()).await.is_ok() {
        if conversation::get(&cached, &conversation.id).await?.routing != conversation.routing {
            return Ok(());
        }
    }
    if jobs::exists(&tier.store, job).await? { Err(Setback::NotArrived) } else { Ok(()) }
}

async fn service(tier: &Tier, domain: &str) -> Result<Actor> {
    let domain = messages::accounts::domains::get(&tier.store, domain).await?;
    Ok(Actor { domain: Some(domain.id), ..Actor::service(&domain.account) })
}

/// The cluster, with the least role that a task needs.
async fn acting(tier: &Tier, task: &Task, domain: &str) -> Result<Cluster> {
    let service = service(tier, domain).await?;
    Ok(tier.cluster.acting(match task {
        Task::Start(Start { desk: Some((agent, _)), .. }) => {
            Actor { role: Role::Agent, agent: Some(agent.clone()), ..service }
        }
        Task::Idle
        | Task::MoveToInbox(_)
        | Task::Prioritise(_)
        | Task::Transfer(_)
        | Task::MoveQuietly(_)
        | Task::EndWithCase(_) => Actor { role: Role::Supervisor, ..service },
        _ => service,
    }))
}

/// `None` if the task is out of date. `is_booked` marks a callback.
fn request(
    task: &Task,
    conversation: &Conversation,
    is_booked: bool,
) -> Attempt<Option<(&'static str, Value)>> {
    let about = json!({ "conversation": conversation.routing });
    Ok(match (task, conversation.stage) {
        (Task::Start(start), Stage::Starting) => Some(start_request(start, conversation)),
        (Task::Start(_), _) | (_, Stage::Flow | Stage::Wrapping | Stage::Ended) => None,
        // Its next wait asks again.
        (Task::Prioritise(_), Stage::Starting | Stage::Assigned | Stage::Transferring) => None,
        (_, Stage::Starting | Stage::Transferring) => {
            return Err(Setback::NotArrived);
        }
        (Task::Idle, _) => Some((
            "Supervisor/SetIdle",
            json!({ "conversation": conversation.routing, "supervisor": "web", "idle": true }),
        )),
        (Task::Wake, _) => Some(("Routing/Wake", about)),
        (Task::Leave, _) if is_booked => Some(("Routing/CancelCallback", about)),
        (Task::Leave, _) => Some(("Routing/Abandon", about)),
        (Task::TakeBack(_), _) => Some((
            "Routing/Close",
            json!({ "conversation": conversation.routing, "reason": runs::TAKE_BACK_REASON }),
        )),
        (Task::CallBack(_), _) => Some(("Routing/RequestCallback", about)),
        (Task::MoveToInbox(assign), _) => assignments::move_to_inbox(assign, conversation),
        (Task::Prioritise(priority), _) => Some((
            "Supervisor/Reprioritise",
            json!({ "conversation": conversation.routing, "supervisor": "rule", "priority": priority }),
        )),
        (Task::Transfer(target), _) => Some((
            "Supervisor/Transfer",
            json!({ "conversation": conversation.routing, "supervisor": CASE_SUPERVISOR, "target": target }),
        )),
        (Task::MoveQuietly(Destination::Inbox(_)), Stage::Inbox) if conversation.queues.len() > 1 => None,
        (Task::MoveQuietly(target), _) => Some((
            "Supervisor/Transfer",
            json!({ "conversation": conversation.routing, "supervisor": QUIET_SUPERVISOR, "target": target }),
        )),
        // Its agent still gets the queue's wrap-up.
        (Task::EndWithCase(state), Stage::Assigned) if state.is_finished() => Some((
            "Supervisor/EndContact",
            json!({ "conversation": conversation.routing, "supervisor": CASE_SUPERVISOR }),
        )),
        (Task::EndWithCase(state), _) => Some((
            "Supervisor/ForceClose",
            json!({ "conversation": conversation.routing, "supervisor": CASE_SUPERVISOR, "reason": End::reason_for(*state) }),
        )),
        // The other lanes have their own workers.
        _ => None,
    })
}

fn start_request(
    Start { continues, route, desk, assignment, is_emergency, is_level_low }: &Start,
    conversation: &Conversation,
) -> (&'static str, Value) {
    let Conversation { id, touchpoint, contact, .. } = conversation;
    let mut request =
        json!({ "touchpoint": touchpoint, "customer": contact, "reference": id, "continues": continues });
    // The switchboard watches the agent's phone, which may work while the desk is disconnected.
    if conversation.is_call && !is_level_low {
        request["stays_with_agent"] = json!(true);
    }
    if let Some((agent, epoch)) = desk {
        (request["agent"], request["epoch"]) = (json!(agent), json!(epoch));
        if *is_emergency && !is_level_low {
            request["ignores_capacity"] = json!(true);
        }
        return ("AgentDesk/Start", request);
    }
    request["priority"] = json!(route.priority);
    if !route.queue.is_empty() {
        request["queues"] = json!([route.queue]);
    }
    if !route.skill.is_empty() {
        request["criteria"] =
            json!({ "steps": [{ "required": [{ "name": route.skill, "level": 1 }], "lasts_ms": SKILL_MS }] });
    }
    if let Some(assign) = assignment {
        assignments::add_to_start(&mut request, assign);
    }
    ("Routing/Start", request)
}

/// An error asks for another attempt; a text is the reason why the start is refused.
async fn classify_refusal(
    tier: &Tier,
    job: &mut Job,
    conversation: &Conversation,
    problem: Problem,
) -> Attempt<Option<String>> {
    match (problem.reason.as_str(), &mut job.task) {
        ("REQUEST_TOO_OLD", Task::Start(_)) if has_started(tier, conversation).await? => {
            return Err(Setback::NotArrived);
        }
        ("FULL", Task::Start(_)) => return Ok(Some(problem.to_string())),
        ("LEVEL_TOO_LOW", Task::Start(start)) if conversation.is_call => start.is_level_low = true,
        // The cluster would repeat these refusals for the same id.
        ("REQUEST_TOO_OLD" | "REQUEST_ID_REUSED" | "FULL" | "LEVEL_TOO_LOW" | "QUARANTINED", _) => {}
        _ if problem.is_transient() => return Err(problem.into()),
        // The conversation has ended or moved, and the store will say which.
        ("WRONG_STATE" | "UNKNOWN_CONVERSATION", Task::Leave | Task::EndWithCase(_)) => {}
        // An agent is being connected, which ends the run unless it fails.
        ("WRONG_STATE", Task::CallBack(_)) => {}
        // Its flow continues, and takes the exit `error`.
        (_, &mut Task::CallBack(turn)) => job.task = Task::TakeBack(turn),
        (_, Task::Start(start)) if start.route != Route::default() => {
            tracing::warn!(touchpoint = conversation.touchpoint, %problem, "a refused route is skipped");
            start.route = Route::default();
        }
        (_, Task::Start(start)) => {
            if !start.assignment.as_deref_mut().is_some_and(assignments::offer_instead) {
                return Ok(Some(problem.to_string()));
            }
        }
        (_, Task::MoveQuietly(_) | Task::Transfer(Destination::Inbox(_) | Destination::Queue(_))) => {
            let mut tx = tier.store.begin().await?;
            detaching::follow_refused_move(&mut tx, &conversation.id).await?;
            tx.commit().await?;
            return Ok(None);
        }
        _ => return Ok(None),
    }
    job.request_id = client::request_id();
    Err(problem.into())
}

async fn has_started(tier: &Tier, Conversation { id, domain, .. }: &Conversation) -> Result<bool> {
    let cluster = tier.cluster.acting(service(tier, domain).await?);
    let mut after = json!("");
    loop {
        let request = json!({ "domain": domain, "reference": id, "after": after });
        let mut page = cluster.call(domain, "Supervisor/ListConversations", request).await?;
        let found = page["conversations"].get(0).is_some();
        after = page["next"].take();
        if found || after == "" {
            return Ok(found);
        }
    }
}
