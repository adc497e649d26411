//! What staff and rules do with one case. Callers have checked the user's rights.

use crate::accounts::cluster_config::{self, Kind as ResourceKind};
use crate::base::ids::CaseId;
use crate::base::limits::Fields;
use crate::base::refusals;
use crate::cases::row::Case;
use crate::cases::state::State;
use crate::cases::{changes, content, locking};
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{self, Conversation, Ending, Origin, Stage};
use crate::conversations::threads::Thread;
use crate::conversations::{endings, lifecycle, ratings};
use crate::customers::companies;
use crate::delivery::outbox::{self, Destination, Task};
use crate::self_service::runs::{self, RunEvent};
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{DAY_MS, Db, Error, Result, Tx};
use serde::Deserialize;

const REMINDER_DAYS_MAX: i64 = 365;

/// Changes of a case. Whatever is absent stays as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "CaseUpdate")]
#[allow(missing_docs)]
pub struct Update {
    pub state: Option<State>,
    /// With the state pending or on hold: the time at which the case comes back by itself.
    pub until: Option<i64>,
    /// The last text that the user has seen. A later one from the customer keeps the case open.
    pub last_text: Option<i64>,
    pub priority: Option<u8>,
    /// An agent's id, or an empty text for no owner.
    pub owner: Option<String>,
    pub queue: Option<String>,
    /// A company's id, or an empty text for none.
    pub company: Option<String>,
    pub subject: Option<String>,
    /// An empty value removes its field.
    pub fields: Fields,
}

/// Applies changes in the name of a user or a rule. A refusal changes nothing.
pub async fn update(tx: &mut Tx, id: &CaseId, update: &Update, by: &str) -> Result {
    let mut case = locking::lock(tx, id).await?;
    let open = locking::open_conversations(tx, &case).await?;
    check(tx, &case, &open, update).await?;
    let former = case.clone();

    let mut changed = change_content(tx, &mut case, update).await?;
    case.company = update.company.clone().unwrap_or(case.company);
    case.priority = update.priority.map_or(case.priority, i64::from);
    let stays_open = update.state.is_none_or(|state| state == State::Open);
    let mut live = open.iter().filter(|_| stays_open);
    for conversation in live.clone().filter(|_| case.priority != former.priority) {
        prioritise(tx, conversation, case.priority).await?;
    }
    reassign(tx, &mut case, live.next_back(), update).await?;
    changes::save(tx, &mut case).await?;

    let own = [
        ("company", case.company != former.company),
        ("priority", case.priority != former.priority),
        ("owner", case.owner != former.owner),
        ("queue", case.queue != former.queue),
    ];
    changed.extend(own.into_iter().filter(|(_, has_changed)| *has_changed).map(|(name, _)| name.to_owned()));
    changes::trigger_fields(tx, &case, changed).await?;
    match update.state {
        Some(State::Open) if open.is_empty() => resume(tx, case, "case_opened", by).await,
        Some(State::Open) | None => Ok(()),
        Some(state) => leave_open(tx, case, &open, (state, update.until), by).await,
    }
}

async fn check(db: &Db, case: &Case, open: &[Conversation], update: &Update) -> Result {
    check_not_closed(db, case)?;
    if let Some(state) = update.state.filter(|state| *state != State::Open) {
        if open.iter().any(|conversation| !conversation.is_written()) {
            return Err(Error::conflict(wording!(
                "case_has_call",
                "this case has a call under way: end that first"
            )));
        }
        let is_unseen = |one: &Conversation| {
            one.id == case.conversation
                && one.waits_since.is_some()
                && update.last_text.is_some_and(|seen| one.last_text > seen)
        };
        if open.iter().any(is_unseen) {
            return Err(Error::conflict(wording!(
                "case_has_news",
                "the customer has just written again: read that first"
            )));
        }
        let latest = db.now() + REMINDER_DAYS_MAX * DAY_MS;
        if state.is_paused() && update.until.is_some_and(|until| until <= db.now() || until > latest) {
            let days = REMINDER_DAYS_MAX;
            return Err(Error::invalid(wording!(
                "bad_snooze",
                "choose a time within the next {days} days",
                days
            )));
        }
    }
    for (id, kind) in [(&update.owner, ResourceKind::Agent), (&update.queue, ResourceKind::Queue)] {
        let Some(id) = id.as_ref().filter(|id| !id.is_empty() || kind == ResourceKind::Queue) else {
            continue;
        };
        let resource = cluster_config::settings_of(db, id).await?;
        if resource.domain != case.domain || resource.kind != kind || resource.deleted {
            return Err(Error::Unknown(kind.word()));
        }
    }
    if let Some(company) = update.company.as_ref().filter(|company| !company.is_empty()) {
        companies::get(db, &case.account, company).await?;
    }
    Ok(())
}

pub(crate) fn check_not_closed(db: &Db, case: &Case) -> Result {
    if case.state_at(db.now()) != State::Closed {
        return Ok(());
    }
    Err(Error::conflict(wording!("case_is_closed", "this case is closed: start a new conversation instead")))
}

/// Returns the names of what has changed.
async fn change_content(db: &Db, case: &mut Case, update: &Update) -> Result<Vec<String>> {
    if update.subject.is_none() && update.fields.is_empty() {
        return Ok(Vec::new());
    }
    let former = content::read(db, case).await?;
    let mut present = former.clone();
    present.change(db, &case.account, update.subject.as_deref(), &update.fields).await?;
    let removed = former.fields.keys().filter(|name| !present.fields.contains_key(*name));
    let set = present.fields.iter().filter(|(name, value)| former.fields.get(*name) != Some(value));
    let mut changed: Vec<String> = set.map(|(name, _)| name).chain(removed).cloned().collect();
    changed.extend((present.subject != former.subject).then(|| "subject".to_owned()));
    if present != former {
        content::write(db, case, present).await?;
    }
    Ok(changed)
}

/// Only a waiting conversation has a place in line, so any other gets the priority at its next wait.
pub(crate) async fn prioritise(tx: &mut Tx, conversation: &Conversation, priority: i64) -> Result {
    if matches!(conversation.stage, Stage::Queued | Stage::Inbox | Stage::Offered) {
        outbox::push(tx, conversation, Task::Prioritise(priority)).await?;
    }
    conversation::change(tx, &conversation.id, |row| row.given_priority = Some(priority)).await
}

/// A live conversation follows by a transfer. If its new owner is off duty, it waits in the queue for whoever is free.
async fn reassign(tx: &mut Tx, case: &mut Case, live: Option<&Conversation>, update: &Update) -> Result {
    let owner = update.owner.clone().filter(|owner| *owner != case.owner);
    let queue = update.queue.clone().filter(|queue| *queue != case.queue);
    if owner.is_none() && queue.is_none() {
        return Ok(());
    }
    let has_new_queue = queue.is_some();
    case.owner = update.owner.clone().unwrap_or_default();
    case.queue = queue.unwrap_or_else(|| case.queue.clone());
    let Some(live) = live else { return Ok(()) };

    let goes_to_owner = !case.owner.is_empty() && cluster_config::is_online(tx, &case.owner).await?;
    let leaves_agent = !live.owner.is_empty() && !goes_to_owner;
    if (has_new_queue || leaves_agent) && !case.queue.is_empty() {
        let queue = case.queue.clone();
        let place = if case.uses_inbox { Destination::Inbox(queue) } else { Destination::Queue(queue) };
        outbox::push(tx, live, Task::Transfer(place)).await?;
    }
    if goes_to_owner {
        outbox::push(tx, live, Task::Transfer(Destination::Agent(case.owner.clone()))).await?;
    }
    Ok(())
}

async fn leave_open(
    tx: &mut Tx,
    mut case: Case,
    open: &[Conversation],
    (state, until): (State, Option<i64>),
    by: &str,
) -> Result {
    let until = until.filter(|_| state.is_paused());
    if state == case.state && until == case.reminder_at {
        return Ok(());
    }
    // A case that is closed at once still counts as solved.
    if state == State::Closed {
        changes::enter(tx, &mut case, State::Solved).await?;
    }
    changes::enter(tx, &mut case, state).await?;
    case.reminder_at = until;
    changes::save(tx, &mut case).await?;
    let until = until.map(|until| until.to_string()).unwrap_or_default();
    add_event(tx, &case, &format!("case_{}", state.word()), by, &until).await?;
    for conversation in open {
        end_conversation(tx, conversation, state).await?;
    }
    Ok(())
}

/// The contact ends here and now, so that the customer's next message starts a new conversation. The cluster follows.
async fn end_conversation(tx: &mut Tx, conversation: &Conversation, state: State) -> Result {
    let (mut thread, mut conversation) = conversation::lock(tx, &conversation.id).await?;
    endings::end_contact(tx, &mut thread, &conversation, "ended").await?;
    runs::note(tx, &mut thread, &mut conversation, RunEvent::Left).await?;
    if conversation.stage == Stage::Flow {
        return endings::end_unrouted(tx, &mut conversation, Ending::Automatic).await;
    }
    conversation.wake(tx);
    outbox::push(tx, &conversation, Task::EndWithCase(state)).await?;
    if state.is_finished() { ratings::ask(tx, &thread, &conversation).await } else { Ok(()) }
}

/// Tells staff of something in the thread of a locked case.
pub(crate) async fn add_event(tx: &mut Tx, case: &Case, event: &str, name: &str, text: &str) -> Result {
    let (thread, conversation) = conversation::lock(tx, &case.conversation).await?;
    message::append(tx, &thread, &conversation, Draft::event(Kind::Event, event, name, text)).await.map(drop)
}

/// The thread in which a locked case can have another conversation. A call has none, nor has a thread that is busy
/// with another case.
async fn free_thread(tx: &Tx, case: &Case) -> Result<Option<(TouchpointConfig, Thread)>> {
    let (thread, latest) = conversation::lock(tx, &case.conversation).await?;
    let config = touchpoint_configs::get(tx, &thread.touchpoint).await?;
    Ok(config.filter(|_| latest.is_written() && !thread.open).map(|config| (config, thread)))
}

/// Brings a locked case back to its owner, and shows the cause as an event. If it cannot have a conversation, it is open
/// in the lists without one.
pub(crate) async fn resume(tx: &mut Tx, mut case: Case, event: &str, name: &str) -> Result {
    if let Some(open) = locking::open_conversations(tx, &case).await?.pop() {
        case.point_at(&open);
        conversation::await_answer(tx, &open.id, tx.now()).await?;
        open.wake(tx);
        changes::refresh(tx, &mut case).await?;
    } else if let Some((config, mut thread)) = free_thread(tx, &case).await? {
        let id = case.id.clone();
        let next = lifecycle::return_to_owner(tx, &config, &mut thread, case, Origin::Outbound).await?;
        conversation::await_answer(tx, &next.id, tx.now()).await?;
        case = locking::lock(tx, &id).await?;
    } else {
        changes::enter(tx, &mut case, State::Open).await?;
        changes::save(tx, &mut case).await?;
    }
    add_event(tx, &case, event, name, "").await
}

/// The conversation in which an agent can work on a case: its live one, or else a new one for that agent's desk. The flag
/// says whether it is new.
pub async fn take(tx: &mut Tx, id: &CaseId, desk: (String, u64)) -> Result<(Conversation, bool)> {
    let case = locking::lock(tx, id).await?;
    check_not_closed(tx, &case)?;
    if let Some(open) = locking::open_conversations(tx, &case).await?.pop() {
        return Ok((open, false));
    }
    let Some((config, mut thread)) = free_thread(tx, &case).await? else {
        return Err(Error::conflict(wording!(
            "case_has_no_channel",
            "this case cannot continue on its last channel: start a conversation from its contact"
        )));
    };
    let latest = conversation::get(tx, &case.conversation).await?;
    Ok((lifecycle::begin_outbound(tx, &config, &mut thread, desk, Some(latest)).await?, true))
}

/// Makes an agent the owner of a case that waits for a call back, as after a voicemail. False for any other case.
pub async fn take_to_call_back(tx: &mut Tx, id: &CaseId, agent: &str, by: &str) -> Result<bool> {
    let case = locking::lock(tx, id).await?;
    let latest = conversation::get(tx, &case.conversation).await?;
    if !case.is_waiting || !latest.is_call || latest.stage != Stage::Ended {
        return Ok(false);
    }
    if !case.owner.is_empty() && case.owner != agent {
        return Err(refusals::not_owner(cluster_config::name(tx, &case.owner).await?));
    }
    update(tx, id, &Update { owner: Some(agent.to_owned()), ..Update::default() }, by).await?;
    Ok(true)
}
