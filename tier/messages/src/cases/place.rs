//! The one rule of cases, as a pure function: every unsolved case is in exactly one of four places.

use crate::cases::inboxes;
use crate::cases::row::{Case, Failure};
use crate::cases::settings::CaseSettings;
use crate::cases::state::State;
use crate::conversations::conversation::{Conversation, Stage};

/// Where an unsolved case is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// It is at the desk of an agent who is present, or on its way to one.
    Desk,
    /// It waits in a list that an enabled person has.
    List,
    /// It waits for the customer, after a message that is not known to have failed.
    Customer,
    /// It waits until a time, or for a third party.
    Hold,
}

words! {
    /// Why a case is in none of those places.
    pub enum Cause {
        /// Its owner is disabled or deleted, or has left its queue.
        OwnerLeft = "owner_left",
        /// It waits for an owner who is absent.
        OwnerAbsent = "owner_absent",
        /// It lies at the desk of an agent who has been signed out for the set time.
        OwnerAway = "owner_away",
        QueueDeleted = "queue_deleted",
        /// No enabled agent has its queue.
        NoAgent = "no_agent",
        /// It is open, and neither at a desk nor in the right lists.
        NotListed = "not_listed",
        /// It is paused, although its last message has failed.
        Undelivered = "undelivered",
        /// It is paused, although its customer has written since.
        Unread = "unread",
    }
}

impl Cause {
    pub(crate) const FAULTS: [Self; 4] = [Self::NoAgent, Self::NotListed, Self::Undelivered, Self::Unread];

    /// Whether it should never happen. The others follow from what people do, and the case then moves on as designed.
    #[must_use]
    pub fn is_fault(self) -> bool {
        Self::FAULTS.contains(&self)
    }
}

/// What the rule reads of an agent.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Person {
    /// Disabled or deleted.
    pub(crate) is_gone: bool,
    pub(crate) is_absent: bool,
    pub(crate) offline_since: Option<i64>,
}

impl Person {
    /// Whether the agent has been signed out for too long to keep a conversation. A waiting customer shortens that time.
    pub(crate) fn is_away(self, waits_since: Option<i64>, settings: &CaseSettings, now: i64) -> bool {
        let Some(offline_since) = self.offline_since else { return false };
        offline_since + settings.owner_away_ms() <= now
            || waits_since.is_some_and(|since| since.max(offline_since) + settings.desk_wait_ms() <= now)
    }
}

/// The stored state that decides a case's place.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Facts<'a> {
    pub(crate) case: &'a Case,
    /// Its latest conversation, if that takes the customer's messages.
    pub(crate) live: Option<&'a Conversation>,
    /// Whether it has any such conversation. A merged case can have several.
    pub(crate) has_live: bool,
    pub(crate) owner: Option<Person>,
    pub(crate) has_owner_left_queue: bool,
    pub(crate) is_queue_deleted: bool,
    /// Whether an enabled agent has one of the queues in which it would wait.
    pub(crate) is_queue_staffed: bool,
    /// These two are known only of a paused case.
    pub(crate) has_customer_written: bool,
    pub(crate) has_last_message_failed: bool,
    pub(crate) settings: &'a CaseSettings,
    pub(crate) now: i64,
}

/// The place of an unsolved case, or the reason why it has none.
pub(crate) fn of(facts: Facts<'_>) -> Result<Place, Cause> {
    let Facts { case, live, owner, .. } = facts;
    if let Some(held) = live.filter(|live| !live.owner.is_empty()) {
        return at_desk(facts, held);
    }
    if owner.is_some_and(|owner| owner.is_gone) || facts.has_owner_left_queue {
        return Err(Cause::OwnerLeft);
    }
    if facts.is_queue_deleted {
        return Err(Cause::QueueDeleted);
    }
    match case.state {
        State::Open => waiting(facts),
        _ if facts.has_customer_written => Err(Cause::Unread),
        _ if facts.has_last_message_failed && case.failure == Failure::None => Err(Cause::Undelivered),
        State::Pending => Ok(Place::Customer),
        _ => Ok(Place::Hold),
    }
}

fn at_desk(Facts { case, owner, settings, now, .. }: Facts<'_>, held: &Conversation) -> Result<Place, Cause> {
    // The cluster looks after chats and calls, and a case that waits is already leaving this desk.
    let can_leave = held.can_wait() && !case.is_waiting && !case.queue.is_empty();
    match owner.filter(|_| can_leave) {
        Some(owner) if owner.is_gone => Err(Cause::OwnerLeft),
        Some(owner) if owner.is_absent && owner.offline_since.is_some() => Err(Cause::OwnerAbsent),
        Some(owner) if held.snoozed_until.is_none() && owner.is_away(held.waits_since, settings, now) => {
            Err(Cause::OwnerAway)
        }
        _ => Ok(Place::Desk),
    }
}

fn waiting(facts: Facts<'_>) -> Result<Place, Cause> {
    let Facts { case, live, owner, settings, now, .. } = facts;
    if !case.is_waiting {
        return if facts.has_live { Ok(Place::Desk) } else { Err(Cause::NotListed) };
    }
    if *case.inboxes != inboxes::of(case, live) {
        return Err(Cause::NotListed);
    }
    let is_on_its_way =
        |live: &Conversation| !matches!(live.stage, Stage::Queued | Stage::Inbox) || live.queues.is_empty();
    let has_present_owner =
        owner.is_some_and(|owner| !owner.is_absent && !owner.is_away(None, settings, now));
    match owner {
        Some(owner) if case.is_reserved() && owner.is_absent => Err(Cause::OwnerAbsent),
        _ if live.is_some_and(is_on_its_way) => Ok(Place::Desk),
        _ if case.is_reserved() || facts.is_queue_staffed || has_present_owner => Ok(Place::List),
        _ => Err(Cause::NoAgent),
    }
}
