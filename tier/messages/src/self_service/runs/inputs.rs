//! Starts runs, and passes them messages, results, timeouts and routing events.

use super::answers::CustomerMessage;
use super::locked_run::{LockedRun, Row};
use super::variables;
use crate::base::due_work::page_in_turns;
use crate::base::limits::PAGE;
use crate::conversations::conversation::{self, Conversation, Stage};
use crate::conversations::threads::Thread;
use crate::delivery::auto_reply_limits;
use crate::delivery::outbox::{self, Start, Task};
use crate::reporting::facts::flow_runs;
use crate::self_service::flows::VersionSet;
use crate::sql::Json;
use crate::thread_cache::access as thread_cache;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{ConversationId, Db, Error, Result, Store, Tx};
use flows::check::Kind;
use flows::run::{Awaited, Ending, Input, Request, Run};
use futures::{StreamExt, stream};

/// The reason with which the cluster closes a conversation that goes back to its flow.
pub const TAKE_BACK_REASON: &str = "flow: its wait has run out";
/// An auto-responder could reply to each run's last message, and so start runs without end.
const RUNS_OF_ADDRESS: auto_reply_limits::Limit =
    auto_reply_limits::Limit { of: "runs ", hour_max: 10, day_max: 50 };
/// Due runs that are woken at once. PostgreSQL's pool must keep room for other work.
const WOKEN_AT_ONCE: usize = 8;

/// Puts a new conversation into its touchpoint's flow. False if there is none.
pub(crate) async fn begin(
    tx: &mut Tx,
    touchpoint_config: &TouchpointConfig,
    thread: &mut Thread,
    conversation: &mut Conversation,
) -> Result<bool> {
    let flow = &touchpoint_config.settings.flow;
    let versions = if flow.is_empty() { None } else { VersionSet::published(tx, flow).await? };
    let Some(VersionSet { version, sub_versions }) = versions else { return Ok(false) };
    (conversation.stage, conversation.has_run) = (Stage::Flow, true);

    let mut facts = variables::first(tx, touchpoint_config, thread).await?;
    variables::add_case(tx, thread, conversation, &mut facts).await?;
    let run = Run::new(facts, tx.now());
    let place = Row { conversation: conversation.id.clone(), ..Row::default() }.place();
    let state = thread.key(tx)?.encrypt_json(&place, &run);
    let row = Row {
        conversation: conversation.id.clone(),
        flow: flow.clone(),
        version,
        sub_versions: Json(sub_versions),
        started_at: tx.now(),
        due_at: run.due_at,
        state,
        ..Row::default()
    };
    thread_cache::change_conversation(tx, &conversation.id, |state| {
        state.row.stage = Stage::Flow;
        state.row.has_run = true;
        state.run = Some(row);
    })
    .await?;
    flow_runs::begin(tx, conversation, flow).await?;

    if let Some(input) = run.opening_input() {
        if let Some(mut locked) = LockedRun::of(tx, thread, conversation).await? {
            locked.apply(input).await?;
        }
    } else if touchpoint_config.connector()?.has_provider()
        && !auto_reply_limits::admit(tx, touchpoint_config, &thread.details(tx)?.reply_to, &RUNS_OF_ADDRESS)
            .await?
        && let Some(mut locked) = LockedRun::of(tx, thread, conversation).await?
    {
        locked
            .apply(Input::Interrupted(
                "this address has started too many runs: it may be a program".to_owned(),
            ))
            .await?;
    }
    Ok(true)
}

/// Gives a customer's stored message to its conversation's run, if it has a live one.
pub(crate) async fn receive_message(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &mut Conversation,
    incoming: CustomerMessage,
) -> Result {
    let Some(mut locked) = LockedRun::of(tx, thread, conversation).await? else { return Ok(()) };
    if locked.skip_if_unrelated(&incoming).await? {
        return Ok(());
    }
    // The facts of a run without a step yet are fresh.
    let reads_contact = locked.compiled.program.reads_contact && !locked.run.place.step.is_empty();
    let mut facts =
        variables::refreshed(locked.tx, locked.thread, locked.run.facts.clone(), reads_contact).await?;
    variables::add_case(locked.tx, locked.thread, locked.conversation, &mut facts).await?;
    if locked.compiled.program.asks_dates {
        facts.set_now(locked.tx.now());
    }
    if facts != locked.run.facts {
        locked.apply(Input::Facts(Box::new(facts))).await?;
    }
    locked.apply(Input::Says(incoming.text)).await.map(drop)
}

/// An event in a conversation that may end its run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RunEvent {
    /// The cluster has it.
    Arrived,
    /// An agent or another workspace has it.
    Taken,
    /// It has become a callback.
    Booked,
    /// It is over for its customer.
    Left,
}

/// Whether a call's run has asked for a callback, and so has counted it towards the daily limit.
pub(crate) async fn has_asked_for_callback(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &mut Conversation,
) -> Result<bool> {
    Ok(LockedRun::of(tx, thread, conversation).await?.is_some_and(|locked| locked.has_asked_for_callback()))
}

/// Notifies the conversation's run of an event, if the run is still active.
pub(crate) async fn note(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &mut Conversation,
    moment: RunEvent,
) -> Result {
    let Some(mut locked) = LockedRun::of(tx, thread, conversation).await? else { return Ok(()) };
    match moment {
        RunEvent::Left => locked.apply(Input::Left).await.map(drop),
        // The store was restored to a time before the assignment.
        _ if !matches!(locked.run.awaited(), Some(Awaited::Agent | Awaited::Callback)) => {
            outbox::withdraw(locked.tx, locked.conversation, &Task::Request(0)).await?;
            flow_runs::end(locked.tx, &locked.row.conversation, Ending::Assigned).await?;
            let ended_at = Some(locked.tx.now());
            Row::change(locked.tx, &locked.row.conversation, |row| {
                (row.due_at, row.ended_at) = (None, ended_at)
            })
            .await
        }
        RunEvent::Booked => locked.note_booked().await,
        RunEvent::Arrived
            if locked.run.due_at.is_some() || locked.run.awaited() == Some(Awaited::Callback) =>
        {
            Ok(())
        }
        RunEvent::Arrived | RunEvent::Taken => locked.apply(Input::Taken).await.map(drop),
    }
}

/// Continues with a conversation that the cluster has closed for [`TAKE_BACK_REASON`].
pub(crate) async fn take_back(tx: &mut Tx, thread: &mut Thread, conversation: &mut Conversation) -> Result {
    conversation.stage = Stage::Flow;
    if let Some(mut locked) = LockedRun::of(tx, thread, conversation).await? {
        locked.resume_replay();
        return locked.apply(Input::Timeout).await.map(drop);
    }
    // An agent has had it, and given it back, since the wait ran out.
    conversation.stage = Stage::Starting;
    let start = chosen_route(tx, &conversation.id).await?.unwrap_or_default();
    outbox::push_start(tx, conversation, start).await
}

/// The route that a conversation's flow has chosen.
pub(crate) async fn chosen_route(db: &Db, conversation: &ConversationId) -> Result<Option<Start>> {
    Ok(Row::get(db, conversation).await?.map(|row| row.start.0))
}

/// Gives a run the result of a turn. False if that turn is over.
pub async fn answer(tx: &mut Tx, id: &ConversationId, turn: i64, result: Input) -> Result<bool> {
    let (mut thread, mut conversation) = conversation::lock(tx, id).await?;
    match LockedRun::of(tx, &mut thread, &mut conversation).await? {
        Some(mut locked) if locked.run.turn == turn => {
            locked.resume_replay();
            locked.apply(result).await
        }
        _ => Ok(false),
    }
}

/// Passes an action's result to the waiting run: the ID of its ticket or case, or the cause of its failure.
pub async fn finish_action(
    tx: &mut Tx,
    id: &ConversationId,
    turn: i64,
    result: std::result::Result<String, String>,
) -> Result {
    let input =
        result.map_or_else(|cause| Input::Failure(format!("the action has failed: {cause}")), Input::Done);
    refresh_case(tx, id, turn).await?;
    answer(tx, id, turn, input).await.map(drop)
}

/// Lets the next steps read what an action has changed in the case.
async fn refresh_case(tx: &mut Tx, id: &ConversationId, turn: i64) -> Result {
    let (mut thread, mut conversation) = conversation::lock(tx, id).await?;
    let locked = LockedRun::of(tx, &mut thread, &mut conversation).await?;
    let Some(mut locked) = locked.filter(|locked| locked.run.turn == turn) else { return Ok(()) };
    let mut facts = locked.run.facts.clone();
    variables::add_case(locked.tx, locked.thread, locked.conversation, &mut facts).await?;
    if facts != locked.run.facts {
        locked.apply(Input::Facts(Box::new(facts))).await?;
    }
    Ok(())
}

/// Sets the deadline for a result that will be posted later.
pub async fn postpone(tx: &mut Tx, id: &ConversationId, turn: i64, within_ms: i64) -> Result {
    let (mut thread, mut conversation) = conversation::lock(tx, id).await?;
    match LockedRun::of(tx, &mut thread, &mut conversation).await? {
        Some(mut locked) if locked.run.turn == turn && locked.run.request().is_some() => {
            locked.run.due_at = Some(locked.tx.now() + within_ms);
            locked.save().await
        }
        _ => Ok(()),
    }
}

/// Notifies a run that the cluster rejected its assignment. False if the run has ended.
pub async fn refuse(tx: &mut Tx, id: &ConversationId, reason: &str) -> Result<bool> {
    let (mut thread, mut conversation) = conversation::lock(tx, id).await?;
    let locked = LockedRun::of(tx, &mut thread, &mut conversation).await?;
    let Some(mut locked) = locked.filter(|locked| locked.conversation.stage == Stage::Starting) else {
        return Ok(false);
    };
    outbox::withdraw_start(locked.tx, locked.conversation).await?;
    locked.conversation.stage = Stage::Flow;
    locked.conversation.save(locked.tx).await?;
    locked.apply(Input::Failure(reason.to_owned())).await
}

/// Takes a conversation out of its flow, into the fallback queue.
pub async fn interrupt(tx: &mut Tx, id: &ConversationId, user: &str) -> Result {
    let (mut thread, mut conversation) = conversation::lock(tx, id).await?;
    if let Some(mut locked) = LockedRun::of(tx, &mut thread, &mut conversation).await?
        && locked.apply(Input::Interrupted(format!("{user} has handed it to a person"))).await?
    {
        if locked.conversation.is_call {
            crate::voice::forwarding::cancel(locked.tx, locked.conversation).await?;
        }
        return Ok(());
    }
    Err(Error::conflict(wording!("not_in_flow", "this conversation has left its flow already")))
}

/// Wakes a page of the runs whose deadline has passed. True if there may be more.
pub async fn wake_due(store: &Store) -> Result<bool> {
    let sql = page_in_turns(
        "SELECT conversation AS id, (SELECT domain FROM flow WHERE id = run.flow) AS owner, due_at FROM run",
    );
    let due: Vec<ConversationId> = store.all(&sql, args![store.now()]).await?;
    let has_more = due.len() == PAGE;
    let wake_one = |id| async move { transact!(store, |tx| wake(tx, &id).await).await };
    let outcomes: Vec<Result> =
        stream::iter(due).map(wake_one).buffer_unordered(WOKEN_AT_ONCE).collect().await;
    outcomes.into_iter().collect::<Result>().map(|()| has_more)
}

async fn wake(tx: &mut Tx, id: &ConversationId) -> Result {
    let (mut thread, mut conversation) = conversation::lock(tx, id).await?;
    let now = tx.now();
    let mut locked = LockedRun::of(tx, &mut thread, &mut conversation).await?;
    if let Some(LockedRun { tx, row, .. }) = &mut locked {
        tx.set_cause_time(row.due_at.unwrap_or(now) - row.replay_lag_ms);
    }
    match locked.filter(|locked| locked.row.due_at.is_some_and(|due_at| due_at <= now)) {
        // An agent may be accepting it, and the cluster decides that race.
        Some(mut locked) if locked.run.awaited() == Some(Awaited::Agent) => {
            let task = locked.task_after_wait().await?;
            outbox::push(locked.tx, locked.conversation, task).await?;
            let lag_ms = locked.replay_lag_ms();
            Row::change(locked.tx, id, |row| (row.due_at, row.replay_lag_ms) = (None, lag_ms)).await?;
        }
        Some(mut locked) => {
            if let Some(Request::Bot { bot, .. }) = locked.run.request()
                && let Some(bot) = locked.find(Kind::Bot, bot).await?
            {
                crate::self_service::bots::note_failure(locked.tx, &bot, &bots::Cause::Late.into()).await?;
            }
            locked.apply(locked.run.due_input()).await?;
        }
        None => {}
    }
    Ok(())
}
