//! The pieces in which the release moved a domain.

use super::side_tables::{self as tables, SideTable};
use crate::command::MovePart;
use crate::domain::domain_transfers::{Origin, Route};
use crate::domain::{Agent, Conversation, Counters, Domain, Piece, Queue, Touchpoint};
use crate::matching::Dirty;
use crate::request_ids::{Floor, ReferenceClock};
use crate::settings::{DomainSettings, QueueSettings};
use crate::{AccountId, DomainId, Event, LogTime, Outcome, Sequence, ShardId, Version};
use serde::{Deserialize, Serialize, Serializer};

/// A step of a move.
#[derive(Deserialize)]
pub(super) enum MoveStep {
    Freeze(u64, ShardId),
    Take(u64, u32, bool, Vec<MovePiece>),
    Record(u64, Vec<Event>),
    End(u64, bool),
}

impl From<MoveStep> for MovePart {
    fn from(step: MoveStep) -> Self {
        match step {
            MoveStep::Freeze(number, to) => Self::Freeze { number, to },
            MoveStep::Take(number, part, last, pieces) => {
                let pieces = pieces.into_iter().map(|piece| Piece::Released(Box::new(piece)).into_move());
                Self::Take { number, part, last, pieces: pieces.collect() }
            }
            MoveStep::Record(number, events) => Self::Record { number, events },
            MoveStep::End(number, placed) => Self::End { number, placed },
        }
    }
}

/// A piece of a domain.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(crate) enum MovePiece {
    Head(AccountId, Version, Box<DomainSettings>, Sequence, Counters, LogTime),
    Queue(Box<Queue>),
    Agent(Box<Agent>),
    Touchpoint(Box<Touchpoint>),
    Conversation(Box<Conversation>),
    Clock(Option<ReferenceClock>, Floor),
    Answer { ahead: bool, since: LogTime, id: u128, content: u64, outcome: Outcome },
    Route(DomainId, Route),
    Origin(DomainId, Origin),
    Dirty(Dirty),
    Skills(tables::Skills),
    QueuePolicies(tables::QueuePolicies),
    ChannelRules(tables::ChannelRules),
    Handlings(tables::Handlings),
    Paces(tables::Paces),
    OpeningHours(tables::OpeningHours),
    Callbacks(tables::Callbacks),
    Rings(tables::Rings),
    Weights(tables::Weights),
    Presences(tables::Presences),
    Interruptible(tables::Interruptible),
    Devices(tables::Devices),
    Links(tables::Links),
    Enquiries(tables::Enquiries),
    DeclineReasons(tables::DeclineReasons),
}

/// For replays that show entries. Logs keep the release's own bytes.
impl Serialize for MovePiece {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&format!("{self:?}"))
    }
}

impl MovePiece {
    /// As [`Piece::begins`].
    pub(crate) fn begins(&self, id: DomainId) -> Option<(Domain, LogTime)> {
        let Self::Head(account, version, ref settings, sequence, counters, at) = *self else { return None };
        let empty = Domain::new(id, account, DomainSettings::default().with_basics(settings));
        Some((Domain { version, sequence, counters, ..empty }, at))
    }

    /// As [`Domain::put`].
    pub(crate) fn put(self, domain: &mut Domain) {
        match self {
            Self::Head(..) => {}
            Self::Queue(queue) => {
                let settings = QueueSettings::default().with_basics(&queue.settings);
                domain.queues.insert(Queue { settings, ..*queue });
            }
            Self::Agent(agent) => domain.agents.insert(*agent),
            Self::Touchpoint(touchpoint) => domain.touchpoints.insert(*touchpoint),
            Self::Conversation(conversation) => {
                domain.conversations.insert(conversation.no, *conversation);
            }
            Self::Clock(clock, floor) => domain.requests.set_clock_and_floor(clock, floor),
            Self::Answer { ahead, since, id, content, outcome } => {
                domain.requests.put(ahead, since, id, content, outcome)
            }
            Self::Route(to, route) => domain.crossings.put_route(to, route),
            Self::Origin(from, origin) => domain.crossings.put_origin(from, origin),
            Self::Dirty(dirty) => domain.put(Piece::Dirty(dirty)),
            Self::Skills(rows) => rows.put(domain),
            Self::QueuePolicies(rows) => rows.put(domain),
            Self::ChannelRules(rows) => rows.put(domain),
            Self::Handlings(rows) => rows.put(domain),
            Self::Paces(rows) => rows.put(domain),
            Self::OpeningHours(rows) => rows.put(domain),
            Self::Callbacks(rows) => rows.put(domain),
            Self::Rings(rows) => rows.put(domain),
            Self::Weights(rows) => rows.put(domain),
            Self::Presences(rows) => rows.put(domain),
            Self::Interruptible(rows) => rows.put(domain),
            Self::Devices(rows) => rows.put(domain),
            Self::Links(rows) => rows.put(domain),
            Self::Enquiries(rows) => rows.put(domain),
            Self::DeclineReasons(rows) => rows.put(domain),
        }
    }
}
