//! Who owns a case, and for whom it waits.
//!
//! A case keeps its owner until someone else takes it. One that was assigned is also reserved: it waits in its owner's inbox,
//! rings nobody and takes no capacity. Its conversation then lies in the cluster's inbox of its queue.

use crate::accounts::agent_statuses;
use crate::accounts::cluster_config::{self, Kind as ResourceKind, Resource};
use crate::accounts::domains;
use crate::cases::row::{Case, Reservation};
use crate::cases::state::State;
use crate::cases::{changes, history};
use crate::conversations::conversation::{Conversation, Stage};
use crate::delivery::outbox::{self, Destination, Task};
use crate::{Db, Error, Result, Tx};
use channels::Channel;
use flows::format::Assign;

/// Refuses an id that is no agent of a domain who can work.
pub(crate) async fn check_agent(db: &Db, domain: &str, id: &str) -> Result {
    let agent = cluster_config::settings_of(db, id).await?;
    if agent.domain != domain || agent.kind != ResourceKind::Agent || agent.deleted {
        return Err(Error::Unknown("agent"));
    }
    if db.any("SELECT id FROM staff WHERE agent = $1 AND agent <> '' AND disabled = 1", args![id]).await? {
        let name = agent.name;
        return Err(Error::conflict(wording!(
            "owner_is_disabled",
            "{name} is disabled: choose someone else",
            name
        )));
    }
    Ok(())
}

/// Whether [`check_agent`] accepts an id.
pub(crate) async fn can_work(db: &Db, domain: &str, id: &str) -> Result<bool> {
    match check_agent(db, domain, id).await {
        Err(Error::Unknown(_) | Error::Conflict(_)) => Ok(false),
        checked => checked.map(|()| true),
    }
}

/// Gives a case another owner, or none. It is not reserved.
pub(crate) async fn set_owner(db: &Db, case: &mut Case, owner: &str) -> Result {
    owner.clone_into(&mut case.owner);
    case.end_reservation();
    // A chat does not wait for anybody, so it is spared the query.
    case.is_owner_outside = !owner.is_empty()
        && Channel::WITH_INBOX.contains(&case.channel)
        && !cluster_config::settings_of(db, owner).await?.queues.contains(&case.queue);
    Ok(())
}

/// Whether a case's owner has left its queue since getting it.
pub(crate) fn has_left_queue(case: &Case, owner: &Resource) -> bool {
    !case.is_owner_outside && !case.queue.is_empty() && !owner.queues.contains(&case.queue)
}

/// Lets an open case wait for its owner alone. The caller deals with its live conversation.
pub(crate) async fn reserve(db: &Db, case: &mut Case, reservation: Reservation) -> Result {
    let away_ms = domains::get(db, &case.domain).await?.settings.cases.owner_away_ms();
    case.reservation = reservation;
    case.inbox_at = Some(db.now() + away_ms);
    case.is_waiting = true;
    Ok(())
}

/// Gives a locked case another owner or queue, and lets its live conversations follow. The caller saves the case.
///
/// A chat or a call is offered to its new owner. If that agent is off duty, it waits in the queue for whoever is free.
pub(crate) async fn reassign(
    tx: &mut Tx,
    case: &mut Case,
    open: &[Conversation],
    owner: &str,
    queue: &str,
) -> Result {
    let (has_new_queue, was_reserved) = (queue != case.queue, case.is_reserved());
    queue.clone_into(&mut case.queue);
    set_owner(tx, case, owner).await?;
    if case.state != State::Open {
        return Ok(());
    }
    if open.is_empty() && !owner.is_empty() {
        reserve(tx, case, Reservation::Assigned).await?;
    }
    for live in open.iter().filter(|live| has_new_queue || owner.is_empty() || live.owner != owner) {
        let can_wait = live.can_wait() && live.stage != Stage::Flow && !queue.is_empty();
        let is_transfer = has_new_queue || !live.owner.is_empty();
        if can_wait && !owner.is_empty() {
            hold_for_owner(tx, case, live, is_transfer).await?;
            continue;
        }
        let goes_to_owner = !owner.is_empty() && agent_statuses::is_online(tx, owner).await?;
        if (has_new_queue || is_transfer && !goes_to_owner) && !queue.is_empty() {
            case.is_waiting |= can_wait;
            outbox::push(tx, live, Task::Transfer(usual_place(case))).await?;
        } else if can_wait && was_reserved {
            return_to_usual_place(tx, case, live).await?;
        }
        if goes_to_owner {
            outbox::push(tx, live, Task::Transfer(Destination::Agent(owner.to_owned()))).await?;
        }
    }
    Ok(())
}

/// Reserves a case whose conversation can wait. Rules and reports count the move only if it is a transfer.
pub(crate) async fn hold_for_owner(
    tx: &mut Tx,
    case: &mut Case,
    live: &Conversation,
    is_transfer: bool,
) -> Result {
    if live.stage == Stage::Inbox && !is_transfer {
        return reserve(tx, case, Reservation::Assigned).await;
    }
    let inbox = Destination::Inbox(case.queue.clone());
    outbox::push(tx, live, if is_transfer { Task::Transfer(inbox) } else { Task::MoveQuietly(inbox) })
        .await?;
    let is_latest = live.id == case.conversation;
    reserve(tx, case, if is_latest { Reservation::Moving } else { Reservation::Assigned }).await
}

fn usual_place(case: &Case) -> Destination {
    let queue = case.queue.clone();
    if case.uses_inbox { Destination::Inbox(queue) } else { Destination::Queue(queue) }
}

/// Moves a conversation that has waited for the owner to where its queue's other work waits.
async fn return_to_usual_place(tx: &mut Tx, case: &Case, live: &Conversation) -> Result {
    let task = if case.uses_inbox {
        Task::MoveToInbox(Box::new(Assign { queues: vec![case.queue.clone()], ..Assign::default() }))
    } else {
        Task::MoveQuietly(usual_place(case))
    };
    outbox::push(tx, live, task).await
}

/// Lets the queue take an open case that waits for its owner, or lies at the owner's desk. It keeps its owner until then.
pub(crate) async fn release(tx: &mut Tx, case: &mut Case) -> Result {
    let reservation = case.reservation;
    case.end_reservation();
    case.is_waiting = true;
    let Some(live) = changes::live_conversation(tx, case).await? else { return Ok(()) };
    if !live.owner.is_empty() {
        return outbox::push(tx, &live, Task::MoveQuietly(usual_place(case))).await;
    }
    // The cluster itself ends the wait for an offer to the owner.
    if reservation == Reservation::Returning && !case.uses_inbox {
        return Ok(());
    }
    return_to_usual_place(tx, case, &live).await
}

/// Acts on the timer of a reservation. An assigned case stays reserved until its owner has been signed out for the set time,
/// or is signed out while a deadline nears.
pub(crate) async fn review_reservation(tx: &mut Tx, case: &mut Case, is_urgent: bool) -> Result {
    if case.reservation == Reservation::Returning {
        return if is_urgent { Ok(()) } else { release(tx, case).await };
    }
    let away_ms = domains::get(tx, &case.domain).await?.settings.cases.owner_away_ms();
    let offline_since = cluster_config::get(tx, &case.owner).await?.offline_since;
    let is_over = offline_since.is_some_and(|since| is_urgent || since + away_ms <= tx.now());
    if is_over {
        history::add(tx, case, "case_owner_away", &cluster_config::name(tx, &case.owner).await?, "").await?;
        return release(tx, case).await;
    }
    if !is_urgent {
        case.inbox_at = Some(offline_since.unwrap_or(tx.now()) + away_ms);
    }
    Ok(())
}
