//! A domain in small pieces, as snapshots store it and moves send it. Indexes are not among them.

use super::domain_transfers::{Origin, Route};
use super::{Agent, Conversation, Counters, Derived, Domain, DomainIndex, Queue, Touchpoint};
use crate::hours::Schedule;
use crate::matching::Dirty;
use crate::outcome::Outcome;
use crate::request_ids::{Floor, ReferenceClock};
use crate::settings::DomainSettings;
use crate::{AccountId, DomainId, LogTime, Sequence, Version, released};
use serde::{Deserialize, Serialize};
use std::borrow::Cow::{self, Borrowed, Owned};
use std::iter::once;
use std::sync::Arc;

/// Entities left for the matching, in one piece.
const DIRTY_AT_ONCE: usize = 1_000;

/// A piece of a domain that moves ([`crate::Shard::leaving`]).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MovePiece(pub(crate) Box<Piece<'static>>);

/// Variants only grow at the end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Piece<'a> {
    /// The first piece.
    Head(Box<Head>),
    Schedule(Cow<'a, str>, Cow<'a, Schedule>),
    /// Boxed, since a queue with its index is several times as large as any other piece.
    Queue(Box<Cow<'a, Queue>>),
    Agent(Cow<'a, Agent>),
    Touchpoint(Cow<'a, Touchpoint>),
    Conversation(Cow<'a, Conversation>),
    Clock(Option<ReferenceClock>, Floor),
    Answer(Answer<'a>),
    /// The answer to a request whose id is far ahead of the reference clock.
    AnswerAhead(Answer<'a>),
    Route(DomainId, Cow<'a, Route>),
    Origin(DomainId, Cow<'a, Origin>),
    Dirty(Dirty),
    /// Read from a log of release 2d9a98c, and never stored.
    Released(Box<released::MovePiece>),
}

/// Start of its window, request id, hash of the request, outcome.
type Answer<'a> = (LogTime, u128, u64, Cow<'a, Outcome>);

/// The domain's own fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Head {
    id: DomainId,
    account: AccountId,
    version: Version,
    settings: DomainSettings,
    sequence: Sequence,
    counters: Counters,
    /// The domain's log time when it was stopped for a move; zero in a snapshot.
    stopped_at: LogTime,
    quarantined: Option<String>,
    skills: Vec<String>,
    looked_ms: u64,
    idle_timeout_since: LogTime,
}

impl Piece<'_> {
    /// The domain that starts with this piece, if it is a first one, and the log time at which it was stopped.
    pub(crate) fn begins(&self) -> Option<(Domain, LogTime)> {
        let Self::Head(head) = self else { return None };
        let Head {
            id,
            account,
            version,
            settings,
            sequence,
            counters,
            stopped_at,
            quarantined,
            skills,
            looked_ms,
            idle_timeout_since,
        } = Head::clone(head);
        let empty = Domain::new(id, account, settings);
        Some((
            Domain {
                version,
                sequence,
                counters,
                quarantined,
                skills,
                looked_ms,
                idle_timeout_since,
                ..empty
            },
            stopped_at,
        ))
    }

    pub(crate) fn is_answer(&self) -> bool {
        matches!(self, Self::Answer(_) | Self::AnswerAhead(_))
    }

    /// A copy that borrows nothing.
    pub(crate) fn into_move(self) -> MovePiece {
        fn own<T: ToOwned + ?Sized>(value: Cow<'_, T>) -> Cow<'static, T> {
            Owned(value.into_owned())
        }
        MovePiece(Box::new(match self {
            Self::Head(head) => Piece::Head(head),
            Self::Schedule(name, schedule) => Piece::Schedule(own(name), own(schedule)),
            Self::Queue(queue) => Piece::Queue(Box::new(own(*queue))),
            Self::Agent(agent) => {
                Piece::Agent(Owned(Agent { index: Derived::default(), ..agent.into_owned() }))
            }
            Self::Touchpoint(touchpoint) => Piece::Touchpoint(own(touchpoint)),
            Self::Conversation(conversation) => Piece::Conversation(own(conversation)),
            Self::Clock(clock, floor) => Piece::Clock(clock, floor),
            Self::Answer((since, id, content, outcome)) => Piece::Answer((since, id, content, own(outcome))),
            Self::AnswerAhead((since, id, content, outcome)) => {
                Piece::AnswerAhead((since, id, content, own(outcome)))
            }
            Self::Route(to, route) => Piece::Route(to, own(route)),
            Self::Origin(from, origin) => Piece::Origin(from, own(origin)),
            Self::Dirty(dirty) => Piece::Dirty(dirty),
            Self::Released(piece) => Piece::Released(piece),
        }))
    }
}

impl Domain {
    /// A copy to be stored or sent, which shares its pages with the domain. It has no indexes, and decides nothing.
    pub(crate) fn frozen(&mut self) -> Domain {
        let mut index = DomainIndex::new(&self.settings);
        (index.planted, index.level) = (self.index.0.planted, self.index.0.level);
        let unindexed = |queue: &Queue| Queue {
            settings: queue.settings.clone(),
            policies: queue.policies.clone(),
            hours: queue.hours.clone(),
            index: Derived::default(),
            ..*queue
        };
        Domain {
            settings: self.settings.clone(),
            quarantined: self.quarantined.clone(),
            skills: self.skills.clone(),
            // Not shared: a queue's lines are long, and would be copied at its next change.
            queues: self.queues.iter().map(unindexed).collect(),
            agents: self.agents.share(),
            touchpoints: self.touchpoints.share(),
            conversations: self.conversations.share(),
            requests: self.requests.frozen(),
            crossings: self.crossings.clone(),
            dirty: self.dirty.clone(),
            schedules: self.schedules.clone(),
            index: Derived(index),
            ..*self
        }
    }

    /// All pieces, in the same order on every replica.
    pub(crate) fn pieces<'a>(&'a self, stopped_at: LogTime) -> impl Iterator<Item = Piece<'a>> + Send {
        // Each field by name, so that a new one cannot be forgotten.
        let Self {
            id,
            account,
            version,
            settings,
            sequence,
            quarantined,
            counters,
            skills,
            queues,
            agents,
            touchpoints,
            conversations,
            requests,
            crossings,
            dirty,
            schedules,
            looked_ms,
            idle_timeout_since,
            index: _,
        } = self;
        let head = Head {
            id: *id,
            account: *account,
            version: *version,
            settings: settings.clone(),
            sequence: *sequence,
            counters: *counters,
            stopped_at,
            quarantined: quarantined.clone(),
            skills: skills.clone(),
            looked_ms: *looked_ms,
            idle_timeout_since: *idle_timeout_since,
        };
        let (clock, floor) = requests.clock_and_floor();
        let answer = |(since, id, content, outcome): (LogTime, u128, &u64, &'a Outcome)| {
            (since, id, *content, Borrowed(outcome))
        };
        let kinds: [Box<dyn Iterator<Item = Piece<'a>> + Send>; _] = [
            Box::new(once(Piece::Head(Box::new(head)))),
            Box::new(
                schedules.iter().map(|(name, schedule)| Piece::Schedule(Borrowed(name), Borrowed(schedule))),
            ),
            Box::new(queues.iter().map(|queue| Piece::Queue(Box::new(Borrowed(queue))))),
            Box::new(agents.iter().map(|agent| Piece::Agent(Borrowed(agent)))),
            Box::new(touchpoints.iter().map(|touchpoint| Piece::Touchpoint(Borrowed(touchpoint)))),
            Box::new(conversations.values().map(|conversation| Piece::Conversation(Borrowed(conversation)))),
            Box::new(once(Piece::Clock(clock, floor))),
            Box::new(requests.in_order().map(move |one| Piece::Answer(answer(one)))),
            Box::new(requests.far_ahead().map(move |one| Piece::AnswerAhead(answer(one)))),
            Box::new(crossings.routes().map(|(to, route)| Piece::Route(to, Borrowed(route)))),
            Box::new(crossings.origins().map(|(from, origin)| Piece::Origin(from, Borrowed(origin)))),
            Box::new(dirty_parts(dirty).map(Piece::Dirty)),
        ];
        kinds.into_iter().flatten()
    }

    /// Puts a piece in its place. [`Domain::index_anew`] follows the last one.
    pub(crate) fn put(&mut self, piece: Piece<'_>) {
        match piece {
            // The domain started with it.
            Piece::Head(_) => {}
            Piece::Schedule(name, schedule) => {
                Arc::make_mut(&mut self.schedules).insert(name.into_owned(), schedule.into_owned());
            }
            Piece::Queue(queue) => self.queues.insert(queue.into_owned()),
            Piece::Agent(agent) => self.agents.insert(agent.into_owned()),
            Piece::Touchpoint(touchpoint) => self.touchpoints.insert(touchpoint.into_owned()),
            Piece::Conversation(conversation) => {
                self.conversations.insert(conversation.no, conversation.into_owned());
            }
            Piece::Clock(clock, floor) => self.requests.set_clock_and_floor(clock, floor),
            Piece::Answer((since, id, content, outcome)) => {
                self.requests.put(false, since, id, content, outcome.into_owned())
            }
            Piece::AnswerAhead((since, id, content, outcome)) => {
                self.requests.put(true, since, id, content, outcome.into_owned())
            }
            Piece::Route(to, route) => self.crossings.put_route(to, route.into_owned()),
            Piece::Origin(from, origin) => self.crossings.put_origin(from, origin.into_owned()),
            Piece::Dirty(dirty) => {
                self.dirty.agents.extend(dirty.agents);
                self.dirty.conversations.extend(dirty.conversations);
                self.dirty.lines.extend(dirty.lines);
            }
            Piece::Released(piece) => piece.put(self),
        }
    }
}

fn dirty_parts(dirty: &Dirty) -> impl Iterator<Item = Dirty> {
    let agents = dirty.agents.chunks(DIRTY_AT_ONCE);
    let conversations = dirty.conversations.chunks(DIRTY_AT_ONCE);
    let lines = dirty.lines.chunks(DIRTY_AT_ONCE);
    let agents = agents.map(|some| Dirty { agents: some.to_vec(), ..Dirty::default() });
    let conversations = conversations.map(|some| Dirty { conversations: some.to_vec(), ..Dirty::default() });
    let lines = lines.map(|some| Dirty { lines: some.to_vec(), ..Dirty::default() });
    agents.chain(conversations).chain(lines)
}
