//! An event of a conversation, reduced to ids and durations.

use routing::event::{Ending, OfferEnd, Subject};
use routing::{AgentId, ConversationId, Event, EventKind, OfferId, QueueId, Shard, Span};

/// One step of a conversation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Step {
    /// The conversation.
    pub conversation: ConversationId,
    /// What happened.
    pub kind: StepKind,
    /// The queue that it counts for: that of the offer, or the conversation's first.
    pub queue: Option<QueueId>,
    /// The agent, if one takes part.
    pub agent: Option<AgentId>,
    /// The offer, if it is about one.
    pub offer: Option<OfferId>,
    /// Log time since the conversation's arrival.
    pub age: Span,
    /// Index of the log entry.
    pub index: u64,
}

/// The kinds of steps.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum StepKind {
    /// It arrived in the domain.
    Arrived,
    /// It started to wait.
    Waiting,
    /// It was offered.
    Offered,
    /// An offer ended, with this outcome.
    OfferEnded(&'static str),
    /// It was assigned for the first time.
    Answered,
    /// It was assigned again.
    Reassigned,
    /// A transfer started.
    Transferred,
    /// Its wrap-up started.
    Wrapping,
    /// It ended, with this outcome.
    Ended(&'static str),
}

impl Step {
    /// The step that an event is, if any. `shard` is the state right after the event's command.
    pub(super) fn of(event: &Event, shard: &Shard) -> Option<Self> {
        let Subject::Conversation(conversation) = event.kind.subject(event.domain) else { return None };
        let figures = shard.conversation_figures(conversation)?;
        let (mut queue, mut offer) = (figures.queue, None);
        let kind = match &event.kind {
            EventKind::Arrived { .. } | EventKind::ArrivedFrom { .. } => StepKind::Arrived,
            EventKind::Waiting { .. } => StepKind::Waiting,
            EventKind::Offered(offered) | EventKind::OfferedBecause(offered, _) => {
                (queue, offer) = (offered.queue, Some(offered.offer));
                StepKind::Offered
            }
            EventKind::OfferEnded { offer: ended, end, .. } => {
                offer = Some(*ended);
                StepKind::OfferEnded(offer_outcome(end))
            }
            EventKind::Assigned { .. } => {
                queue = figures.answered_from.or(queue);
                if figures.assigned_at == Some(event.at) { StepKind::Answered } else { StepKind::Reassigned }
            }
            EventKind::TransferStarted { .. } => StepKind::Transferred,
            EventKind::Wrapping { .. } => StepKind::Wrapping,
            EventKind::Ended { ending, .. } => StepKind::Ended(outcome(ending)),
            _ => return None,
        };
        let (agent, age) = (event.kind.desk(), event.at.since(figures.arrived_at));
        Some(Self { conversation, kind, queue, agent, offer, age, index: event.position.index })
    }
}

fn offer_outcome(end: &OfferEnd) -> &'static str {
    match end {
        OfferEnd::Accepted => "accepted",
        OfferEnd::Rejected { .. } => "declined",
        OfferEnd::TimedOut => "missed",
        OfferEnd::Revoked(_) => "revoked",
        OfferEnd::NotConnected { .. } => "not_connected",
        OfferEnd::ConsultOver { .. } => "consulted",
    }
}

fn outcome(ending: &Ending) -> &'static str {
    match ending {
        Ending::Completed { .. } => "completed",
        Ending::Abandoned => "abandoned",
        Ending::Closed { .. } => "closed",
        Ending::Expired => "expired",
        Ending::OwnerLost => "owner_lost",
        Ending::Moved { .. } => "moved",
    }
}
