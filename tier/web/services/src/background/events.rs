//! Translates the cluster's events into changes in the store.

use super::jobs::assignments::INBOX_SUPERVISOR;
use super::jobs::cluster_jobs::QUIET_SUPERVISOR;
use messages::accounts::domains::Domain;
use messages::accounts::{agent_statuses, cluster_config};
use messages::cases::policies;
use messages::conversations::conversation::{Ending, Stage};
use messages::conversations::read_ahead::Subjects;
use messages::conversations::routing_events::{self, Arrival, Change, End, Wait};
use messages::reporting::facts::legs::{self, Cause};
use messages::reporting::facts::offers::{self, Offer, Outcome};
use messages::reporting::facts::{closed_hours, presence};
use messages::voice::calls::{self, Decision, Side};
use messages::{Result, Tx};
use proto::v1::{
    self, Event, event::Kind, queue_hours::State, transfer_destination::Target, waiting_place::Place,
};
use std::collections::BTreeSet;
use web_base::cluster::REQUEUER;
use web_base::cluster::{directory, schedules};
use workforce::configuration::criteria;

/// Whether the event's subject must be read again.
pub(super) fn changes_resource(event: &Event) -> bool {
    match event.kind {
        Some(
            Kind::QueueCreated(_)
            | Kind::QueueChanged(_)
            | Kind::QueuePaused(_)
            | Kind::PolicyChanged(_)
            | Kind::HoursChanged(_)
            | Kind::AgentCreated(_)
            | Kind::AgentChanged(_)
            | Kind::TouchpointCreated(_)
            | Kind::TouchpointChanged(_),
        ) => true,
        Some(Kind::SettingsChanged(_)) => event.subject != event.domain,
        _ => false,
    }
}

/// Whether an event changes the configuration. Those need locks, which the others seldom do.
pub(super) fn needs_locks(event: &Event) -> bool {
    changes_resource(event)
        || matches!(
            event.kind,
            Some(
                Kind::QueueDeleted(_)
                    | Kind::AgentDeleted(_)
                    | Kind::TouchpointDeleted(_)
                    | Kind::QueueHours(_)
                    | Kind::ScheduleChanged(_)
            )
        )
}

/// Whether an event is about an agent's session or status.
pub(super) fn is_about_status(event: &Event) -> bool {
    matches!(event.kind, Some(Kind::SessionOpened(_) | Kind::LeaseLost(_) | Kind::PresenceChanged(_)))
}

/// What a batch's events are about.
pub(super) fn subjects<'a>(events: impl Iterator<Item = &'a Event>) -> Subjects {
    let (mut subjects, mut arrived) = (Subjects::default(), BTreeSet::new());
    for event in events {
        if is_about_status(event) {
            subjects.agents.insert(event.subject.clone());
        }
        if event.conversation.is_empty() {
            continue;
        }
        match &event.kind {
            Some(Kind::Arrived(arrival)) => {
                arrived.insert(&event.conversation);
                subjects.arrivals.insert(arrival.reference.clone().into());
            }
            Some(Kind::Assigned(assigned)) => drop(subjects.agents.insert(assigned.agent.clone())),
            Some(Kind::Waiting(waiting)) => {
                subjects.queues.extend(wait(waiting.clone()).into_iter().flat_map(|wait| wait.queues));
            }
            _ => {}
        }
        if !arrived.contains(&event.conversation) {
            subjects.routings.insert(event.conversation.clone());
        }
    }
    subjects
}

/// Locks the threads of a batch's events together.
pub(super) async fn lock_ahead(tx: &Tx, events: &[&Event]) -> Result {
    let reference = |event: &&Event| match &event.kind {
        Some(Kind::Arrived(arrived)) => Some(arrived.reference.clone().into()),
        _ => None,
    };
    let routings: Vec<&str> = events.iter().map(|event| event.conversation.as_str()).collect();
    routing_events::lock_ahead(tx, &routings, &Vec::from_iter(events.iter().filter_map(reference))).await
}

macro_rules! arrival {
    ($from:ident, $id:ident, $hop:expr) => {
        Arrival {
            channel: directory::channel($from.channel()),
            routing: $from.$id.clone(),
            reference: $from.reference.clone().into(),
            customer: $from.customer.clone(),
            touchpoint: $from.touchpoint.clone(),
            priority: $from.priority.into(),
            hop: $hop.into(),
            ..Arrival::default()
        }
    };
}
pub(super) use arrival;

pub(super) async fn apply(tx: &mut Tx, domain: &Domain, event: Event) -> Result {
    let (at, subject) = (event.wall_ms.cast_signed(), &event.subject);
    tx.set_cause_time(at);
    let Some(kind) = event.kind else { return Ok(()) };
    if let Some(decision) = about_call(&kind) {
        calls::follow(tx, &event.conversation, decision).await?;
    }
    match kind {
        Kind::QueueDeleted(_) | Kind::AgentDeleted(_) | Kind::TouchpointDeleted(_) => {
            routing_events::delete_resource(tx, &domain.id, subject, at).await
        }
        Kind::QueueHours(hours) => {
            closed_hours::set_open(tx, &domain.id, subject, is_in_hours(hours.state()), at).await?;
            cluster_config::set_open(tx, subject, hours.state() != State::Closed).await
        }
        Kind::HoursChanged(hours) if hours.schedule.is_none() => {
            closed_hours::set_open(tx, &domain.id, subject, true, at).await
        }
        Kind::ScheduleChanged(changed) => {
            let schedule = changed.schedule.map(schedules::read_schedule);
            policies::save_schedule(tx, &domain.id, &changed.name, schedule.as_ref()).await
        }
        Kind::AgentCreated(_) => {
            let change = presence::Change { online: Some(false), presence: None };
            presence::record(tx, &domain.id, subject, change, at).await
        }
        Kind::SessionOpened(_) | Kind::LeaseLost(_) => {
            let online = matches!(kind, Kind::SessionOpened(_));
            let change = presence::Change { online: Some(online), presence: None };
            presence::record(tx, &domain.id, subject, change, at).await?;
            agent_statuses::set_online(tx, subject, online).await
        }
        Kind::PresenceChanged(changed) => {
            let intent = directory::presence(changed.intent);
            let change = presence::Change { online: None, presence: Some(&intent) };
            presence::record(tx, &domain.id, subject, change, at).await?;
            agent_statuses::set_presence(tx, subject, &intent).await
        }
        // The agent's capacity may have changed.
        Kind::AgentChanged(_) => {
            presence::record(tx, &domain.id, subject, presence::Change::default(), at).await
        }
        Kind::Assigned(assigned) => {
            routing_events::follow(tx, &event.conversation, Change::Assigned(assigned.agent), at).await?;
            legs::record_weight(tx, &event.conversation, assigned.weight.into()).await
        }
        Kind::OfferEnded(ended) => end_offer(tx, &domain.id, &event.conversation, ended, at).await,
        Kind::Arrived(arrived) => {
            let mut arrival = arrival!(arrived, conversation, 0);
            arrival.continues = arrived.continues.unwrap_or_default();
            routing_events::arrive(tx, domain, &arrival, at).await.map(drop)
        }
        Kind::ArrivedFrom(arrived) => {
            routing_events::arrive(tx, domain, &arrival!(arrived, conversation, arrived.hop), at)
                .await
                .map(drop)
        }
        other => match change(other, |log_us| wall_time(log_us, event.at_us, at)) {
            Some(change) => routing_events::follow(tx, &event.conversation, change, at).await,
            None => Ok(()),
        },
    }
}

/// The meaning of an event if its conversation is a call.
fn about_call(kind: &Kind) -> Option<Decision> {
    Some(match kind {
        Kind::Connecting(_) => Decision::Connecting,
        Kind::OfferEnded(ended) => Decision::OfferEnded(ended.offer.clone()),
        Kind::CallbackRequested(requested) => Decision::Booked(requested.contact.clone()),
        Kind::CallbackTried(tried) => Decision::Tried(tried.attempts.into()),
        Kind::ContactEnded(ended) if ended.by == ended.agent => Decision::EndedBy(Side::Agent),
        _ => return None,
    })
}

/// A queue that only serves those who already wait is outside its opening hours.
pub(super) fn is_in_hours(state: State) -> bool {
    !matches!(state, State::Closing | State::Closed)
}

async fn end_offer(tx: &Tx, domain: &str, routing: &str, ended: v1::OfferEndedEvent, at: i64) -> Result {
    let why = ended.why.as_deref().unwrap_or_default();
    let (outcome, reason) = match ended.end.as_str() {
        "accepted" => (Outcome::Accepted, ""),
        "rejected" => (Outcome::Declined, why),
        "timed_out" => (Outcome::Missed, ""),
        "not_connected" => (Outcome::NotConnected, why),
        "revoked" => (Outcome::Withdrawn, why),
        other => (Outcome::Withdrawn, other),
    };
    offers::end(tx, domain, offers::End { id: &ended.offer, routing, outcome, reason }, at).await
}

fn wait(waiting: v1::WaitingEvent) -> Option<Wait> {
    let cause = match waiting.cause.as_deref() {
        Some("overflow") => Cause::Overflow,
        Some("lease_lost") => Cause::DeskLost,
        Some("owner_gone") => Cause::AgentGone,
        _ => Cause::Transferred,
    };
    Some(match waiting.place?.place? {
        Place::Queues(queues) => Wait { stage: Stage::Queued, queues: queues.ids, cause },
        Place::Inbox(queues) => Wait { stage: Stage::Inbox, queues: queues.ids, cause },
        Place::Dedicated(_) => Wait { stage: Stage::Queued, queues: Vec::new(), cause },
    })
}

/// A log time as Unix time, from one moment that is known in both.
pub(super) fn wall_time(log_us: u64, known_us: u64, known_ms: i64) -> i64 {
    known_ms + (log_us.cast_signed() - known_us.cast_signed()) / 1_000
}

fn change(kind: Kind, wall_time: impl Fn(u64) -> i64) -> Option<Change> {
    Some(match kind {
        Kind::Waiting(waiting) => Change::Waiting(wait(waiting)?),
        Kind::Offered(offered) => {
            Change::Offered(Offer { id: offered.offer, agent: offered.agent, queue: offered.queue })
        }
        Kind::Released(_) => Change::Released,
        Kind::Reprioritised(changed) => Change::Priority(changed.priority.into()),
        Kind::CriteriaChanged(changed) => {
            Change::Criteria(criteria::from_api(changed.criteria.unwrap_or_default()))
        }
        Kind::TransferStarted(transfer)
            if transfer.by.strip_prefix("supervisor:") == Some(QUIET_SUPERVISOR) =>
        {
            return None;
        }
        Kind::TransferStarted(transfer) => match transfer.target?.target? {
            // A phone line withdraws an offer by a transfer to the same queue. Rules and reports do not count that as a
            // transfer.
            Target::Queue(_) if transfer.by.strip_prefix("supervisor:") == Some(REQUEUER) => return None,
            // A flow reaches its inbox by a transfer, which rules do not count as one.
            Target::Inbox(queue) if transfer.by.strip_prefix("supervisor:") == Some(INBOX_SUPERVISOR) => {
                Change::Event("to_inbox", queue)
            }
            Target::Inbox(queue) => Change::Transfer("to_inbox", queue),
            Target::Agent(id) | Target::Queue(id) | Target::Touchpoint(id) => {
                Change::Transfer("transfer", id)
            }
        },
        Kind::TransferFailed(_) | Kind::TransferRefused(_) => Change::Event("transfer_failed", String::new()),
        Kind::ContactEnded(_) => Change::ContactEnded,
        Kind::Wrapping(wrapping) => Change::Wrapping(wall_time(wrapping.deadline_us)),
        Kind::WrapUpExtended(wrapping) => Change::Wrapping(wall_time(wrapping.deadline_us)),
        Kind::Ended(ended) if ended.ending == Ending::Moved.word() => Change::Moved,
        Kind::Ended(ended) => Change::Ended(End {
            ending: Ending::from_word(&ended.ending).unwrap_or(Ending::Unknown),
            disposition: ended.disposition.unwrap_or_default(),
            reason: ended.reason.unwrap_or_default(),
            notes: ended.notes,
        }),
        _ => return None,
    })
}
