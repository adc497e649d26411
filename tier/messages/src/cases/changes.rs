//! Changes a locked case, with all that follows from it: deadlines, reporting data and the triggers of rules.

use crate::accounts::domains;
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::automations::triggers;
use crate::base::signals::Topic;
use crate::cases::inboxes;
use crate::cases::metrics::{self, CaseEvent, SlaEvent};
use crate::cases::policies;
use crate::cases::policy::TargetKind;
use crate::cases::row::{Case, Failure};
use crate::cases::sla::Alert;
use crate::cases::state::State;
use crate::conversations::conversation::{self, Conversation};
use crate::reporting::facts::cases as facts;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{DAY_MS, Db, Result, Tx};

/// Stores a case with new deadlines, unless nothing has changed.
pub(crate) async fn save(tx: &Tx, case: &mut Case) -> Result {
    list(tx, case).await?;
    if thread_cache::locked_case(tx, &case.id).await?.as_ref() != Some(case) {
        refresh(tx, case).await?;
    }
    Ok(())
}

/// Stores a case with new deadlines, because something that they depend on has changed elsewhere.
#[store::boxed_future]
pub(crate) async fn refresh(tx: &Tx, case: &mut Case) -> Result {
    if !case.sla.follows_messages {
        take_replies_from_conversation(tx, case).await?;
    }
    calculate(tx, case).await?;
    list(tx, case).await?;
    case.revision += 1;
    thread_cache::put_case(tx, case);
    tx.wake(Topic::Thread(&case.thread));
    if !case.owner.is_empty() {
        tx.wake(Topic::Work(&case.owner));
    }
    inboxes::wake_row(tx, case);
    Ok(())
}

/// Puts a case into the inboxes in which it belongs.
async fn list(tx: &Tx, case: &mut Case) -> Result {
    let live = if case.is_waiting { live_conversation(tx, case).await? } else { None };
    let listed_in = inboxes::of(case, live.as_ref());
    inboxes::set(tx, case, listed_in);
    Ok(())
}

/// A case's latest conversation, if that takes the customer's messages.
pub(crate) async fn live_conversation(db: &Db, case: &Case) -> Result<Option<Conversation>> {
    let thread = thread_cache::thread(db, Key::Id(&case.thread)).await?;
    if !thread.is_some_and(|thread| thread.is_open_for(&case.conversation)) {
        return Ok(None);
    }
    conversation::find(db, &case.conversation).await
}

/// Chooses a case's policy, and sets its deadlines and its timer.
pub(crate) async fn calculate(db: &Db, case: &mut Case) -> Result {
    let history = case.history();
    match policies::of(db, case).await? {
        Some(policy) => {
            let calendar = policies::calendar(db, &case.domain, &policy).await?;
            case.sla.0.apply(Some((&policy, &calendar)), history);
        }
        None => case.sla.0.apply(None, history),
    }
    case.derive_times();
    Ok(())
}

/// Without a target for replies, messages leave the case alone. Its conversation has what a later policy needs.
async fn take_replies_from_conversation(tx: &Tx, case: &mut Case) -> Result {
    let Some(thread) = thread_cache::locked(tx, Key::Conversation(&case.conversation)).await? else {
        return Ok(());
    };
    let Some(conversation) = thread.conversation(&case.conversation) else { return Ok(()) };
    let sla = &mut case.sla.0;
    let has_reply = conversation.totals.first_reply_at.is_some()
        || conversation.legs.iter().any(|leg| leg.first_reply_at.is_some());
    sla.has_reply |= has_reply;
    if case.state == State::Open && thread.thread.is_open_for(&case.conversation) {
        // The customer may still await the reply to an earlier conversation, such as an imported one.
        let earlier = sla.awaits_since.filter(|_| case.conversation_count > 1 && !has_reply);
        sla.awaits_since = earlier.or(conversation.row.waits_since);
    } else if !conversation.row.agent.is_empty() && conversation.totals.unanswered_since.is_none() {
        sla.awaits_since = None;
    }
    Ok(())
}

/// Moves a case to another state. The caller deals with its conversations, and saves it.
#[store::boxed_future]
pub(crate) async fn enter(tx: &mut Tx, case: &mut Case, state: State) -> Result {
    let former = case.state;
    if state == former {
        return Ok(());
    }
    enter_quietly(tx, case, state).await?;
    let trigger_event = TriggerEvent::of_case(case, Event::StateChanged, case.state_since);
    triggers::raise(tx, TriggerEvent { former_state: Some(former), ..trigger_event }).await
}

/// The same without rules, for a state that the case does not have.
pub(crate) async fn enter_quietly(tx: &Tx, case: &mut Case, state: State) -> Result {
    let (former, now) = (case.state, tx.now());
    if former == State::Solved && state != State::Closed {
        facts::reopen(tx, case).await?;
        metrics::count_case(tx, CaseEvent::Reopened);
    }
    if former != State::Open {
        case.sla.0.add_pause(former, case.state_since..now);
    }
    case.closes_at = None;
    match state {
        State::Open | State::Closed => {}
        State::Pending | State::OnHold => metrics::count_case(tx, CaseEvent::Paused),
        State::Solved => solve(tx, case, now).await?,
    }
    if state.is_finished() {
        case.sla.0.stop_reply_clock();
    }
    (case.state, case.state_since, case.time_passed_s) = (state, now, 0);
    (case.reminder_at, case.is_waiting) = (None, state == State::Open);
    case.end_reservation();
    if former == State::Open && case.failure == Failure::New {
        case.failure = Failure::Known;
    }
    Ok(())
}

async fn solve(tx: &Tx, case: &mut Case, now: i64) -> Result {
    let reopen_days = domains::get(tx, &case.domain).await?.settings.cases.reopen_days;
    case.closes_at = Some(now + i64::from(reopen_days) * DAY_MS);
    // A message that needed no reply, such as thanks, counts neither way unless its time had run out.
    if let Some((target, false)) = case.sla.reply.result(now) {
        record_result(tx, case, target, false, now).await?;
    }
    if let Some((target, is_met)) = case.sla.resolution.result(now) {
        record_result(tx, case, target, is_met, now).await?;
        if !is_met {
            case.sla.0.resolution.alert = Alert::Missed;
        }
    }
    metrics::count_case(tx, CaseEvent::Solved);
    facts::solve(tx, case, was_answered(tx, case).await?, now).await
}

/// Whether a person has spoken with the customer in a case's latest conversation, or replied in any.
async fn was_answered(tx: &Tx, case: &Case) -> Result<bool> {
    let latest = conversation::get(tx, &case.conversation).await?;
    Ok(if latest.is_written() { latest.replied_at.is_some() } else { !latest.agent.is_empty() })
}

/// Records that a target was met or missed.
pub(crate) async fn record_result(
    tx: &Tx,
    case: &Case,
    target: TargetKind,
    is_met: bool,
    now: i64,
) -> Result {
    metrics::count_target(tx, if is_met { SlaEvent::Met } else { SlaEvent::Missed });
    facts::add_result(tx, case, target, is_met, now).await
}

/// Triggers the rules for the change of a field, or of `priority`, `owner`, `queue` or `subject`.
pub(crate) async fn trigger_fields(tx: &mut Tx, case: &Case, fields: Vec<String>) -> Result {
    if fields.is_empty() {
        return Ok(());
    }
    triggers::raise(tx, TriggerEvent { fields, ..TriggerEvent::of_case(case, Event::FieldChanged, tx.now()) })
        .await
}
