//! What staff and rules do with one case. Callers have checked the user's rights.

use crate::accounts::cluster_config::{self, Kind as ResourceKind};
use crate::base::ids::CaseId;
use crate::base::limits::{self, Fields};
use crate::cases::content::Content;
use crate::cases::row::{Case, Failure, Removal};
use crate::cases::state::State;
use crate::cases::{
    changes, content, detaching, history, locking, notices, ownership, participants, removal, reopening,
};
use crate::content::message::{Draft, Kind};
use crate::conversations::conversation::{self, Conversation, Ending, Stage};
use crate::conversations::{endings, ratings};
use crate::customers::companies;
use crate::customers::custom_fields::{self, Entity};
use crate::delivery::email_replies::{self, RECIPIENTS_MAX};
use crate::delivery::outbox::{self, Task};
use crate::lists::word_index;
use crate::self_service::runs::{self, RunEvent};
use crate::{DAY_MS, Db, Error, Result, Tx};
use serde::{Deserialize, Serialize};

const REMINDER_DAYS_MAX: i64 = 365;

/// Changes of a case. Whatever is absent stays as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "CaseUpdate")]
#[allow(missing_docs)]
pub struct Update {
    pub state: Option<State>,
    /// With the state pending or on hold: the time at which the case comes back by itself.
    pub until: Option<i64>,
    /// The last text that the user has seen. A later one from the customer keeps the case open.
    pub last_text: Option<i64>,
    /// The failure that the user has seen. Any other failed message keeps the case open.
    pub failure: Option<Failure>,
    pub priority: Option<u8>,
    /// An agent's id, or an empty text for no owner.
    pub owner: Option<String>,
    pub queue: Option<String>,
    /// A company's id, or an empty text for none.
    pub company: Option<String>,
    pub subject: Option<String>,
    /// An empty value removes its field.
    pub fields: Fields,
    /// The addresses that get a copy of its e-mails.
    pub copies: Option<Vec<String>>,
    /// Marks it as spam, deletes it or restores it. The other changes are then ignored.
    pub removal: Option<Removal>,
}

/// Who changes a case.
#[derive(Debug, Clone, Copy)]
pub struct Actor<'a> {
    /// The name that its history shows.
    pub name: &'a str,
    /// The id of a user; empty for a rule.
    pub user: &'a str,
}

impl<'a> Actor<'a> {
    /// A rule with a name.
    #[must_use]
    pub fn rule(name: &'a str) -> Self {
        Self { name, user: "" }
    }
}

/// Applies changes. A refusal changes nothing.
pub async fn update(tx: &mut Tx, id: &CaseId, update: &Update, by: Actor<'_>) -> Result {
    let mut case = locking::lock(tx, id).await?;
    if let Some(removal) = update.removal {
        return removal::set(tx, case, removal, by.name).await;
    }
    let open = locking::open_conversations(tx, &case).await?;
    check(tx, &case, &open, update).await?;
    let content = changed_content(tx, &case, update).await?;
    if update.state.is_some_and(State::is_finished) && !case.state.is_finished() && !by.user.is_empty() {
        check_required_fields(tx, &case, content.as_ref().map(|(_, present)| present)).await?;
    }
    if let Some(typed) = &update.copies {
        limits::count("recipients", typed.len() + 1, RECIPIENTS_MAX)?;
        participants::replace(tx, &case.conversation, email_replies::read_recipients(typed)?).await?;
    }
    let former = case.clone();

    let mut changed = Vec::new();
    if let Some((former, present)) = content {
        changed = history::add_content_changes(tx, &case, &former, &present, by.name).await?;
        content::write(tx, &mut case, present).await?;
        word_index::renew(tx, &case.conversation).await?;
    }
    case.company = update.company.clone().unwrap_or(case.company);
    case.priority = update.priority.map_or(case.priority, i64::from);
    let stays_open = update.state.is_none_or(|state| state == State::Open);
    let live = if stays_open { open.as_slice() } else { &[] };
    for conversation in live.iter().filter(|_| case.priority != former.priority) {
        prioritise(tx, conversation, case.priority).await?;
    }
    let queue = update.queue.as_ref().unwrap_or(&former.queue);
    let kept_owner = if *queue == former.queue { former.owner.as_str() } else { "" };
    let owner = update.owner.as_deref().unwrap_or(kept_owner);
    if *queue != former.queue || owner != former.owner {
        ownership::reassign(tx, &mut case, live, owner, queue).await?;
    }
    changes::save(tx, &mut case).await?;

    changed.extend(history::add_changes(tx, &former, &case, by.name).await?);
    if case.owner != former.owner && !update.state.unwrap_or(case.state).is_finished() {
        notices::tell_owner(tx, &case, by.user).await?;
    }
    if case.owner != former.owner
        || update.state.is_some_and(|state| state != State::Open && state != case.state)
    {
        notices::tell_followers(tx, &case, by.user).await?;
    }
    changes::trigger_fields(tx, &case, changed).await?;
    match update.state {
        Some(State::Open) if open.is_empty() => {
            reopening::resume(tx, case, Draft::event(Kind::Event, "case_opened", by.name, "")).await
        }
        Some(State::Open) | None => Ok(()),
        Some(state) => leave_open(tx, case, &open, (state, update.until), by.name).await,
    }
}

async fn check(db: &Db, case: &Case, open: &[Conversation], update: &Update) -> Result {
    check_not_closed(db, case)?;
    if let Some(state) = update.state.filter(|state| *state != State::Open) {
        detaching::check_no_call(open)?;
        let is_unseen = |one: &Conversation| {
            one.id == case.conversation
                && one.waits_since.is_some()
                && update.last_text.is_some_and(|seen| one.last_text > seen)
        };
        if open.iter().any(is_unseen) {
            return Err(has_news());
        }
        if case.failure == Failure::New && update.failure.is_some_and(|seen| seen != Failure::New) {
            return Err(Error::conflict(wording!(
                "case_has_failure",
                "a message of this case has not arrived: look at that first"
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
    if let Some(owner) = update.owner.as_ref().filter(|owner| !owner.is_empty()) {
        ownership::check_agent(db, &case.domain, owner).await?;
    }
    if let Some(queue) = &update.queue {
        check_queue(db, &case.domain, queue).await?;
    }
    if let Some(company) = update.company.as_ref().filter(|company| !company.is_empty()) {
        companies::get(db, &case.account, company).await?;
    }
    Ok(())
}

pub(crate) fn has_news() -> Error {
    Error::conflict(wording!("case_has_news", "the customer has just written again: read that first"))
}

/// Refuses an id that is no queue of a domain.
pub async fn check_queue(db: &Db, domain: &str, id: &str) -> Result {
    let queue = cluster_config::settings_of(db, id).await?;
    let is_usable = queue.domain == domain && queue.kind == ResourceKind::Queue && !queue.deleted;
    if is_usable { Ok(()) } else { Err(Error::Unknown("queue")) }
}

async fn check_required_fields(db: &Db, case: &Case, changed: Option<&Content>) -> Result {
    let mut missing = custom_fields::of(db, &case.account, Entity::Case).await?;
    missing.retain(|field| field.is_required);
    if missing.is_empty() {
        return Ok(());
    }
    let stored = content::read(db, case).await?;
    missing.retain(|field| !changed.unwrap_or(&stored).fields.contains_key(&field.name));
    if missing.is_empty() {
        return Ok(());
    }
    let fields = Vec::from_iter(missing.into_iter().map(|field| field.label)).join(", ");
    Err(Error::conflict(wording!(
        "case_lacks_fields",
        "fill in these fields before you solve the case: {fields}",
        fields
    )))
}

pub(crate) fn check_not_closed(db: &Db, case: &Case) -> Result {
    if case.state_at(db.now()) != State::Closed {
        return Ok(());
    }
    Err(Error::conflict(wording!("case_is_closed", "this case is closed: start a new conversation instead")))
}

/// The former and the new content, if they differ.
async fn changed_content(db: &Db, case: &Case, update: &Update) -> Result<Option<(Content, Content)>> {
    if update.subject.is_none() && update.fields.is_empty() {
        return Ok(None);
    }
    let former = content::read(db, case).await?;
    let mut present = former.clone();
    present.change(db, &case.account, update.subject.as_deref(), &update.fields).await?;
    Ok((present != former).then_some((former, present)))
}

/// Only a waiting conversation has a place in line, so any other gets the priority at its next wait.
pub(crate) async fn prioritise(tx: &mut Tx, conversation: &Conversation, priority: i64) -> Result {
    if matches!(conversation.stage, Stage::Queued | Stage::Inbox | Stage::Offered) {
        outbox::push(tx, conversation, Task::Prioritise(priority)).await?;
    }
    conversation::change(tx, &conversation.id, |row| row.given_priority = Some(priority)).await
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
    history::add(tx, &case, &format!("case_{}", state.word()), by, &until).await?;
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
