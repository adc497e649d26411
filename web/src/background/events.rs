//! The meaning of the cluster's events for the store.

use crate::cluster::directory;
use messages::conversations::Stage;
use messages::domains::Domain;
use messages::routing::{self, Arrival, Change, End};
use messages::{Result, Tx, resources};
use proto::v1::{Event, event::Kind, queue_hours::State, transfer_destination::Target, waiting_place::Place};

/// Whether the event's subject must be read again.
pub(super) fn changes_resource(event: &Event) -> bool {
    use Kind::{
        AgentChanged, AgentCreated, HoursChanged, QueueChanged, QueueCreated, QueuePaused, TouchpointChanged,
        TouchpointCreated,
    };
    matches!(
        event.kind,
        Some(
            QueueCreated(_)
                | QueueChanged(_)
                | QueuePaused(_)
                | HoursChanged(_)
                | AgentCreated(_)
                | AgentChanged(_)
                | TouchpointCreated(_)
                | TouchpointChanged(_)
        )
    )
}

macro_rules! arrival {
    ($from:ident, $id:ident, $hop:expr) => {
        Arrival {
            channel: directory::channel($from.channel()),
            routing: $from.$id.clone(),
            reference: $from.reference.clone(),
            customer: $from.customer.clone(),
            touchpoint: $from.touchpoint.clone(),
            priority: $from.priority.into(),
            hop: $hop.into(),
        }
    };
}
pub(super) use arrival;

pub(super) async fn apply(tx: &mut Tx, domain: &Domain, event: Event) -> Result {
    let (at, subject) = (event.wall_ms.cast_signed(), &event.subject);
    let Some(kind) = event.kind else { return Ok(()) };
    match kind {
        Kind::QueueDeleted(_) | Kind::AgentDeleted(_) | Kind::TouchpointDeleted(_) => {
            routing::delete_resource(tx, &domain.id, subject).await
        }
        Kind::QueueHours(hours) => resources::set_online(tx, subject, hours.state() != State::Closed).await,
        Kind::SessionOpened(_) => resources::set_online(tx, subject, true).await,
        Kind::LeaseLost(_) => resources::set_online(tx, subject, false).await,
        Kind::PresenceChanged(changed) => {
            resources::set_presence(tx, subject, &directory::presence(changed.intent)).await
        }
        Kind::Arrived(arrived) => {
            routing::arrive(tx, domain, &arrival!(arrived, conversation, 0), at).await.map(drop)
        }
        Kind::ArrivedFrom(arrived) => {
            routing::arrive(tx, domain, &arrival!(arrived, conversation, arrived.hop), at).await.map(drop)
        }
        other => match change(other, |log_us| wall_time(log_us, event.at_us, at)) {
            Some(change) => routing::follow(tx, &event.conversation, change, at).await,
            None => Ok(()),
        },
    }
}

/// A log time as Unix time, from one moment that is known in both.
pub(super) fn wall_time(log_us: u64, known_us: u64, known_ms: i64) -> i64 {
    known_ms + (log_us.cast_signed() - known_us.cast_signed()) / 1_000
}

fn change(kind: Kind, wall_time: impl Fn(u64) -> i64) -> Option<Change> {
    Some(match kind {
        Kind::Waiting(waiting) => match waiting.place?.place? {
            Place::Queues(queues) => Change::Waiting(Stage::Queued, queues.ids),
            Place::Inbox(queues) => Change::Waiting(Stage::Inbox, queues.ids),
            Place::Dedicated(_) => Change::Waiting(Stage::Queued, Vec::new()),
        },
        Kind::Offered(offer) => Change::Offered(offer.agent, offer.queue),
        Kind::Assigned(assigned) => Change::Assigned(assigned.agent),
        Kind::Released(_) => Change::Released,
        Kind::Reprioritised(changed) => Change::Priority(changed.priority.into()),
        Kind::TransferStarted(transfer) => match transfer.target?.target? {
            Target::Inbox(queue) => Change::Event("to_inbox", queue),
            Target::Agent(id) | Target::Queue(id) | Target::Touchpoint(id) => Change::Event("transfer", id),
        },
        Kind::TransferFailed(_) | Kind::TransferRefused(_) => Change::Event("transfer_failed", String::new()),
        Kind::ContactEnded(_) => Change::ContactEnded,
        Kind::Wrapping(wrapping) => Change::Wrapping(wall_time(wrapping.deadline_us)),
        Kind::WrapUpExtended(wrapping) => Change::Wrapping(wall_time(wrapping.deadline_us)),
        Kind::Ended(ended) if ended.ending == "moved" => Change::Moved,
        Kind::Ended(ended) => Change::Ended(End {
            ending: ended.ending,
            disposition: ended.disposition.unwrap_or_default(),
            reason: ended.reason.unwrap_or_default(),
            notes: ended.notes,
        }),
        _ => return None,
    })
}
