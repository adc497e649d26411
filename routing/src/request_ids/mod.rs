//! Stores outcomes by request id, which makes retries idempotent. Every domain and the meta group use it.
//!
//! Three clocks are at work: the client's, whose time an id bears; the leader's wall clock; and log
//! time. Only log time is trusted: either of the others may be an hour off, and nothing may be
//! carried out twice for it, nor may what others ask for be refused.

mod correction;
#[cfg(test)]
mod correction_tests;
mod reference;
#[cfg(test)]
mod tests;

pub use correction::Floor;
use correction::{Correction, tolerance_ms};
pub use reference::ReferenceClock;

use crate::paged::Fifo;
use crate::settings::limits::EXPIRIES_PER_ENTRY_MAX;
use crate::timeline::Timeline;
use crate::{LogTime, RequestId, Span, feature_level};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::BTreeMap;

/// Ids ahead of the reference clock by no more than this stand in the order of their arrival.
const SLACK_MS: u64 = 10_000;

/// For so long at most an answer is kept beyond its window because its id is ahead, and once more
/// for so long because the reference clock has not reached it.
const AHEAD_MAX: Span = Span::seconds(3_600);

/// The part of the room that ids far ahead may take from others.
const AHEAD_PART: usize = 4;

/// The result of looking up a request id.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequestStatus<A> {
    /// Nothing: carry it out.
    New,
    /// It had this answer.
    Answered(A),
    /// It was used for another command.
    Reused,
    /// Its answer is no longer known, or would not be.
    TooOld,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Known<C, A> {
    content: C,
    answer: A,
}

/// The data of one request id. These are kept in order of arrival.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Met<C, A> {
    since: LogTime,
    id: u128,
    known: Known<C, A>,
}

/// The location of an id's stored outcome.
#[derive(Debug, Clone, Copy)]
enum Place {
    /// In the order of first sight, under this number.
    Order(u64),
    /// Among those far ahead, under this time.
    Ahead(LogTime),
}

/// The answers (`A`) of commands (`C`, or what stands for one) by request id, at most `MAX`.
#[derive(Debug, Clone)]
pub struct Requests<C, A, const MAX: usize> {
    /// Where each known id is: derived. Ids start with the time at which they are made, so that a new one comes close
    /// to the last one.
    places: Timeline<u128, Place>,
    /// Ids with the time of their first sight, in that order.
    order: Fifo<Met<C, A>>,
    /// Ids that were far ahead at first sight, with the log time from which on their window counts.
    ahead: BTreeMap<(LogTime, u128), Known<C, A>>,
    clock: Option<ReferenceClock>,
    /// Unknown ids made at this moment or before may have been forgotten. Never above the reference.
    floor_ms: Option<u64>,
    /// Whether the clock is ahead, and what was forgotten while it was.
    correction: Correction,
}

impl<C, A, const MAX: usize> Requests<C, A, MAX> {
    /// What the reference clock shows, Unix milliseconds; nothing before the first id.
    #[must_use]
    pub fn reference_ms(&self) -> Option<u64> {
        self.clock.map(|clock| clock.ms())
    }

    /// The next entry sets the reference clock again: the log goes on at another time and place. What was answered
    /// stays known for its window.
    pub fn forget_clock(&mut self) {
        self.clock = None;
        self.correction = Correction::default();
    }
}

impl<C, A, const MAX: usize> Default for Requests<C, A, MAX> {
    fn default() -> Self {
        Self {
            places: Timeline::default(),
            order: Fifo::default(),
            ahead: BTreeMap::new(),
            clock: None,
            floor_ms: None,
            correction: Correction::default(),
        }
    }
}

impl<C: PartialEq, A: PartialEq, const MAX: usize> PartialEq for Requests<C, A, MAX> {
    fn eq(&self, other: &Self) -> bool {
        (self.clock, self.floor_ms, self.correction) == (other.clock, other.floor_ms, other.correction)
            && self.order.iter().eq(other.order.iter())
            && self.ahead == other.ahead
    }
}

impl<C: Eq, A: Eq, const MAX: usize> Eq for Requests<C, A, MAX> {}

impl<C: Clone, A: Clone, const MAX: usize> Requests<C, A, MAX> {
    /// As it is now, to be stored and for nothing else: answers cannot be looked up in it.
    pub(crate) fn frozen(&self) -> Self {
        let (order, ahead) = (self.order.clone(), self.ahead.clone());
        let Self { clock, floor_ms, correction, .. } = *self;
        Self { places: Timeline::default(), order, ahead, clock, floor_ms, correction }
    }
}

impl<C: PartialEq + Clone, A: Clone, const MAX: usize> Requests<C, A, MAX> {
    /// An entry with this id is met: moves the reference clock, forgets some of what is older than
    /// the window, and says what is known of the id. `level`: the feature level; from [`feature_level::CLOCKS`] on a clock that is
    /// ahead is set back.
    pub fn meet(
        &mut self,
        id: RequestId,
        content: &C,
        now: LogTime,
        wall_ms: u64,
        window: Span,
        level: u32,
    ) -> RequestStatus<A> {
        let made_ms = id.made_at_ms();
        let good_until_ms = made_ms.saturating_add(window.0 / 1_000);
        let reference_ms = match &mut self.clock {
            Some(clock) => {
                clock.follow(wall_ms, now, window);
                if level >= feature_level::CLOCKS {
                    self.correction.correct(clock, &mut self.floor_ms, made_ms, now, wall_ms, window);
                }
                clock.ms()
            }
            // An id refused here leaves no trace: the leader may be the one that is wrong.
            None if good_until_ms < wall_ms => return RequestStatus::TooOld,
            // Two clocks are known of, and one that is behind does less harm.
            None => {
                let started_ms = self.clock.insert(ReferenceClock::start(wall_ms.min(made_ms), now)).ms();
                // Of a log that goes on after a restore, the clock before may have been ahead.
                let is_ahead = self.floor_ms.is_some_and(|floor_ms| floor_ms > started_ms + window.0 / 1_000);
                if level >= feature_level::CLOCKS && is_ahead {
                    self.correction.lower(&mut self.floor_ms, started_ms, now, window);
                }
                started_ms
            }
        };
        self.forget(now, reference_ms, window, level);
        match self.known(id.0) {
            Some(known) if known.content == *content => RequestStatus::Answered(known.answer.clone()),
            Some(_) => RequestStatus::Reused,
            None if good_until_ms < reference_ms => RequestStatus::TooOld,
            None if self.floor_ms.is_some_and(|floor_ms| made_ms <= floor_ms) => RequestStatus::TooOld,
            None if self.correction.may_be_forgotten(made_ms, reference_ms + tolerance_ms(window)) => {
                RequestStatus::TooOld
            }
            None => RequestStatus::New,
        }
    }

    /// The remembered answer to a request with this id and content.
    pub(crate) fn answer(&self, id: RequestId, content: &C) -> Option<A> {
        self.known(id.0).filter(|known| known.content == *content).map(|known| known.answer.clone())
    }

    fn known(&self, id: u128) -> Option<&Known<C, A>> {
        match *self.places.get(&id)? {
            Place::Order(number) => self.order.get(number).map(|met| &met.known),
            Place::Ahead(since) => self.ahead.get(&(since, id)),
        }
    }

    /// Remembers the answer to an id that was just met and new.
    pub fn remember(&mut self, id: RequestId, content: C, now: LogTime, answer: A) {
        let reference_ms = self.clock.map_or(0, |clock| clock.ms());
        if self.places.len() >= MAX {
            self.make_room(reference_ms);
        }
        let (id, known) = (id.0, Known { content, answer });
        if RequestId(id).made_at_ms().saturating_sub(reference_ms) <= SLACK_MS {
            let number = self.order.push_back(Met { since: now, id, known });
            self.places.insert(id, Place::Order(number));
        } else {
            self.put_ahead(id, known, now, reference_ms);
        }
    }

    /// Keeps an answer until the own time of its id has had its window.
    fn put_ahead(&mut self, id: u128, known: Known<C, A>, now: LogTime, reference_ms: u64) {
        let ahead_ms = RequestId(id).made_at_ms().saturating_sub(reference_ms);
        let since = now + Span::millis(ahead_ms.min(AHEAD_MAX.0 / 1_000));
        self.ahead.insert((since, id), known);
        self.places.insert(id, Place::Ahead(since));
    }

    fn forget(&mut self, now: LogTime, reference_ms: u64, window: Span, level: u32) {
        let is_due = |since: LogTime, id: u128| {
            let until = since + window;
            // Forgotten before the reference has passed it, it would be new again.
            until <= now && (RequestId(id).made_at_ms() <= reference_ms || until + AHEAD_MAX <= now)
        };
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            if self.order.front().is_some_and(|met| is_due(met.since, met.id)) {
                self.forget_first(reference_ms);
            } else if level >= feature_level::CLOCKS
                && self.order.front().is_some_and(|met| met.since + window <= now)
                && let Some(Met { id, known, .. }) = self.order.front().cloned()
            {
                // The reference was set back since, or stood still. Forgotten at the moment when it is reached, the id would
                // raise the floor to the present time.
                self.order.pop_front();
                self.put_ahead(id, known, now, reference_ms);
            } else if self.ahead.first_key_value().is_some_and(|((since, id), _)| is_due(*since, *id)) {
                self.forget_ahead(reference_ms);
            } else {
                return;
            }
        }
    }

    /// Makes room for one: clocks that are far ahead must not push out the answers of others.
    fn make_room(&mut self, reference_ms: u64) {
        if self.ahead.len() > MAX / AHEAD_PART || self.order.is_empty() {
            self.forget_ahead(reference_ms);
        } else {
            self.forget_first(reference_ms);
        }
    }

    fn forget_first(&mut self, reference_ms: u64) {
        let Some(id) = self.order.front().map(|met| met.id) else { return };
        self.order.pop_front();
        self.forgotten(id, reference_ms);
    }

    fn forget_ahead(&mut self, reference_ms: u64) {
        let Some(((_, id), _)) = self.ahead.pop_first() else { return };
        self.forgotten(id, reference_ms);
    }

    fn forgotten(&mut self, id: u128, reference_ms: u64) {
        self.places.remove(&id);
        let made_ms = RequestId(id).made_at_ms();
        // A floor above the reference would shut out everybody until that time has come.
        if made_ms <= reference_ms {
            self.floor_ms = self.floor_ms.max(Some(made_ms));
        }
    }
}

/// What is stored, piece by piece.
impl<C, A, const MAX: usize> Requests<C, A, MAX> {
    pub(crate) fn clock_and_floor(&self) -> (Option<ReferenceClock>, Floor) {
        (self.clock, Floor::of(self.floor_ms, self.correction))
    }

    pub(crate) fn in_order(&self) -> impl Iterator<Item = (LogTime, u128, &C, &A)> {
        self.order.iter().map(|met| (met.since, met.id, &met.known.content, &met.known.answer))
    }

    pub(crate) fn far_ahead(&self) -> impl Iterator<Item = (LogTime, u128, &C, &A)> {
        self.ahead.iter().map(|((since, id), known)| (*since, *id, &known.content, &known.answer))
    }
}

/// For a domain that moves.
impl<C, A, const MAX: usize> Requests<C, A, MAX> {
    pub(crate) fn set_clock_and_floor(&mut self, clock: Option<ReferenceClock>, floor: Floor) {
        self.clock = clock;
        (self.floor_ms, self.correction) = floor.read();
    }
}

/// For a domain that moves.
impl<C: Clone, A: Clone, const MAX: usize> Requests<C, A, MAX> {
    /// The next answer as it was stored: those in order, then those far ahead.
    pub(crate) fn put(&mut self, ahead: bool, since: LogTime, id: u128, content: C, answer: A) {
        let known = Known { content, answer };
        let place = if ahead {
            self.ahead.insert((since, id), known);
            Place::Ahead(since)
        } else {
            Place::Order(self.order.push_back(Met { since, id, known }))
        };
        self.places.insert(id, place);
    }
}

/// What is stored: answers in the order in which they are forgotten.
type Listed<C, A> = Vec<(LogTime, u128, C, A)>;

impl<C: Serialize, A: Serialize, const MAX: usize> Serialize for Requests<C, A, MAX> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let order: Listed<&C, &A> = self.in_order().collect();
        let ahead: Listed<&C, &A> = self.far_ahead().collect();
        let (clock, floor) = self.clock_and_floor();
        (clock, floor, order, ahead).serialize(serializer)
    }
}

impl<'de, C: Clone + Deserialize<'de>, A: Clone + Deserialize<'de>, const MAX: usize> Deserialize<'de>
    for Requests<C, A, MAX>
{
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        type Stored<C, A> = (Option<ReferenceClock>, Floor, Listed<C, A>, Listed<C, A>);
        let (clock, floor, order, ahead) = Stored::<C, A>::deserialize(deserializer)?;
        let mut requests = Self::default();
        requests.set_clock_and_floor(clock, floor);
        for (since, id, content, answer) in order {
            requests.put(false, since, id, content, answer);
        }
        for (since, id, content, answer) in ahead {
            requests.put(true, since, id, content, answer);
        }
        Ok(requests)
    }
}
