//! What falls due by time: warnings, missed deadlines, reminders, and the end of the wait for an owner.
//!
//! Every instance looks for them. Each is marked in the case's row by the transaction that acts on it, so it happens
//! once, whichever instances fail.

use crate::automations::trigger_event::{DeadlineAlert, Event, TriggerEvent};
use crate::automations::triggers;
use crate::base::due_work::page_in_turns;
use crate::base::ids::CaseId;
use crate::base::limits::PAGE;
use crate::cases::metrics::{self, SlaEvent};
use crate::cases::row::Case;
use crate::cases::sla::{Alert, Clock, Deadline, Sla};
use crate::cases::{actions, changes, history, locking, notices, ownership, policies, reopening};
use crate::content::message::{Draft, Kind};
use crate::{Error, Result, Store, Tx};
use futures::{StreamExt, stream};

/// PostgreSQL's pool must keep room for other work.
const AT_ONCE: usize = 4;

/// Acts on a page of due timers. True if there may be more. A case that fails does not hold up the others.
pub async fn fire_due(store: &Store) -> Result<bool> {
    let sql = page_in_turns("SELECT id, account AS owner, timer_at AS due_at FROM support_case");
    let due: Vec<CaseId> = store.all(&sql, args![store.now()]).await?;
    let has_more = due.len() == PAGE;
    let attempts = stream::iter(due).map(|id| async move {
        let mut tx = store.begin().await?;
        match fire(&mut tx, &id).await {
            // It was erased meanwhile.
            Err(Error::Unknown("case")) => Ok(()),
            Err(error) => Err(error),
            Ok(()) => tx.commit().await,
        }
    });
    let outcomes: Vec<Result> = attempts.buffer_unordered(AT_ONCE).collect().await;
    outcomes.into_iter().collect::<Result>().map(|()| has_more)
}

async fn fire(tx: &mut Tx, id: &CaseId) -> Result {
    let mut case = locking::lock(tx, id).await?;
    let now = tx.now();
    let Some(timer_at) = case.timer_at.filter(|at| *at <= now) else { return Ok(()) };
    tx.set_cause_time(timer_at);
    // The policy or the schedule may have changed since the timer was set.
    changes::refresh(tx, &mut case).await?;

    let mut is_warned = false;
    let clocks: [fn(&mut Sla) -> &mut Clock; 2] = [|sla| &mut sla.reply, |sla| &mut sla.resolution];
    for clock in clocks {
        while let Some((alert, deadline)) =
            clock(&mut case.sla.0).due_alert(now).zip(clock(&mut case.sla.0).deadline)
        {
            clock(&mut case.sla.0).alert = alert;
            is_warned |= alert == Alert::Warned;
            announce(tx, &case, alert, deadline).await?;
        }
    }
    if is_warned {
        raise_priority(tx, &mut case).await?;
    }
    let is_reservation_due = case.inbox_at.is_some_and(|at| at <= now);
    if is_reservation_due || is_warned && case.is_reserved() {
        ownership::review_reservation(tx, &mut case, !is_reservation_due).await?;
    }
    let is_reminded = case.reminder_at.take_if(|at| *at <= now).is_some();
    changes::save(tx, &mut case).await?;
    if !case.state.is_paused() || !(is_reminded || is_warned) {
        return Ok(());
    }
    let event = if is_reminded { "case_reminder" } else { "case_due_soon" };
    reopening::resume(tx, case, Draft::event(Kind::Event, event, "", "")).await
}

async fn announce(
    tx: &mut Tx,
    case: &Case,
    alert: Alert,
    Deadline { target, due_at, .. }: Deadline,
) -> Result {
    let (is_missed, due_at) = (alert == Alert::Missed, due_at.unwrap_or_default());
    if is_missed {
        changes::record_result(tx, case, target, false, tx.now()).await?;
    } else {
        metrics::count_target(tx, SlaEvent::Warned);
    }
    let event = if is_missed { "sla_missed" } else { "sla_warning" };
    history::add(tx, case, event, target.word(), &due_at.to_string()).await?;
    notices::tell_of_deadline(tx, case).await?;
    let deadline = Some(DeadlineAlert { target: target.word().to_owned(), due_at, is_missed });
    triggers::raise(tx, TriggerEvent { deadline, ..TriggerEvent::of_case(case, Event::Deadline, tx.now()) })
        .await
}

async fn raise_priority(tx: &mut Tx, case: &mut Case) -> Result {
    let wanted = policies::of(tx, case).await?.and_then(|policy| policy.warning_priority).map(i64::from);
    let Some(priority) = wanted.filter(|priority| *priority > case.priority) else { return Ok(()) };
    case.priority = priority;
    for conversation in locking::open_conversations(tx, case).await? {
        actions::prioritise(tx, &conversation, priority).await?;
    }
    changes::trigger_fields(tx, case, vec!["priority".to_owned()]).await
}
