//! Where a case waits when it comes back: for its owner first, and then in its queue.

use crate::accounts::agent_statuses;
use crate::accounts::cluster_config::{self, Resource};
use crate::accounts::domains;
use crate::cases::row::{Case, Reservation};
use crate::cases::state::State;
use crate::cases::{history, notices, ownership};
use crate::delivery::routing_start::Start;
use crate::staff::absences;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result, Tx};
use channels::Channel;
use flows::format::{Accept, Assign};

/// A customer in a chat does not wait longer for the owner.
const LIVE_WAIT_MAX_S: u32 = 20;
/// The cluster cannot widen a wait to an inbox, so a timer moves the conversation there. If that timer is late by this
/// much, the cluster offers the conversation to the queue instead.
const TIMER_MARGIN_S: u32 = 300;

/// Passes the case of an absent owner to the owner's deputy, or to nobody. Returns the name of that former owner.
pub(crate) async fn replace_absent_owner(db: &Db, case: &mut Case) -> Result<Option<String>> {
    if case.owner.is_empty() || !Channel::WITH_INBOX.contains(&case.channel) {
        return Ok(None);
    }
    let Some(deputy) = absences::stand_in(db, &case.owner).await? else { return Ok(None) };
    let name = cluster_config::name(db, &case.owner).await?;
    ownership::set_owner(db, case, &deputy).await?;
    Ok(Some(name))
}

/// Tells that a case has passed from an absent owner, who has this name, to a deputy or to its queue.
pub(crate) async fn announce_stand_in(tx: &mut Tx, case: &Case, absent: &str) -> Result {
    notices::tell_owner(tx, case, "").await?;
    history::add(tx, case, "case_owner_absent", absent, &cluster_config::name(tx, &case.owner).await?).await
}

/// Gives an unsolved case without a live conversation the queue and the owner that a check would give it, but triggers no
/// rule. An open one then waits for that owner. The caller saves the case.
pub(crate) async fn place_quietly(tx: &Tx, case: &mut Case) -> Result {
    let mut owner = case.owner.clone();
    if cluster_config::settings_of(tx, &case.queue).await?.deleted {
        case.queue = successor(tx, case).await?;
    } else if ownership::has_left_queue(case, &cluster_config::settings_of(tx, &owner).await?) {
        owner.clear();
    }
    if !ownership::can_work(tx, &case.domain, &owner).await? {
        owner.clear();
    }
    ownership::set_owner(tx, case, &owner).await?;
    if case.state == State::Open {
        replace_absent_owner(tx, case).await?;
        if !case.owner.is_empty() {
            ownership::reserve(tx, case, Reservation::Assigned).await?;
        }
    }
    Ok(())
}

/// The queue that was chosen for the cases of a deleted one, or else that of the case's touchpoint; optional.
pub(crate) async fn successor(tx: &Tx, case: &Case) -> Result<String> {
    let chosen = cluster_config::get(tx, &case.queue).await?.successor;
    for queue in [chosen].into_iter().chain(cluster_config::get(tx, &case.touchpoint).await?.queues.0) {
        let resource = cluster_config::get(tx, &queue).await?;
        if resource.domain == case.domain && !resource.deleted {
            return Ok(queue);
        }
    }
    Ok(String::new())
}

/// Changes a plain start so that it leads to the case's owner and queue. Call it before the new conversation joins.
pub(crate) async fn route(
    db: &Db,
    config: &TouchpointConfig,
    case: &Case,
    start: &mut Start,
) -> Result<Place> {
    let touchpoint = cluster_config::settings_of(db, &config.touchpoint).await?;
    let has_inbox = touchpoint.has_inbox == Some(1);
    let uses_inbox = has_inbox || case.uses_inbox && case.touchpoint == config.touchpoint;
    let is_usable = |resource: &Resource| resource.domain == config.domain && !resource.deleted;

    let has_queue = is_usable(&cluster_config::settings_of(db, &case.queue).await?);
    let is_usual = start.route.queue.is_empty() && touchpoint.queues.first() == Some(&case.queue);
    if has_queue && !is_usual && touchpoint.dedicated_agent.is_empty() {
        start.route.queue.clone_from(&case.queue);
    }
    start.route.priority = start.route.priority.max(case.priority.try_into().ok().filter(|own| *own > 0));

    let mut wait_s =
        u32::from(domains::get(db, &config.domain).await?.settings.cases.owner_wait_minutes) * 60;
    if !Channel::WITH_INBOX.contains(&config.channel) {
        wait_s = wait_s.min(LIVE_WAIT_MAX_S);
    }
    let owner = cluster_config::settings_of(db, &case.owner).await?;
    let asks_owner = wait_s > 0
        && touchpoint.dedicated_agent.is_empty()
        && is_usable(&owner)
        && !ownership::has_left_queue(case, &owner)
        && agent_statuses::is_online(db, &case.owner).await?;

    let queues = match start.route.queue.as_str() {
        "" => touchpoint.queues.0,
        queue => vec![queue.to_owned()],
    };
    let plain = Assign { queues, priority: start.route.priority, ..Assign::default() };
    let agent = case.owner.clone();
    start.assignment = match (asks_owner, uses_inbox) {
        (true, true) => {
            Some(Assign { agent, insist_s: wait_s + TIMER_MARGIN_S, accept: Accept::Automatic, ..plain })
        }
        (true, false) => Some(Assign { agent, insist_s: wait_s, ..plain }),
        (false, true) if !has_inbox => Some(Assign { accept: Accept::Inbox, ..plain }),
        (false, _) => None,
    }
    .map(Box::new);
    let inbox_at = (asks_owner && Channel::WITH_INBOX.contains(&config.channel))
        .then(|| db.now() + i64::from(wait_s) * 1_000);
    Ok(Place { uses_inbox, inbox_at })
}

/// What a case must remember of its return.
pub(crate) struct Place {
    uses_inbox: bool,
    inbox_at: Option<i64>,
}

impl Place {
    pub(crate) fn note_in(self, case: &mut Case) {
        (case.uses_inbox, case.inbox_at, case.is_waiting) = (self.uses_inbox, self.inbox_at, true);
        if self.inbox_at.is_some() {
            case.reservation = Reservation::Returning;
        }
    }
}
