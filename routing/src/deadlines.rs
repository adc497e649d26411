//! A domain's deadlines, in the order in which they are processed.

use crate::LogTime;
use crate::domain::{AgentNo, ConvNo, QueueNo};
use crate::timeline::Timeline;
use std::cmp::Ordering;

/// The kind of a deadline. The order of the variants is the order in which equal times expire.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Due {
    /// The oldest offer of a paused queue is revoked. Always due at time zero, before all else.
    Revoke(QueueNo),
    /// Whether a queue is open is to be looked at. Always due at time zero: what makes it due is wall time, which
    /// entries bring.
    Hours(QueueNo),
    /// An offer is a miss.
    Offer(ConvNo),
    /// An agent's exclusion ends.
    Exclusion(ConvNo, AgentNo),
    /// Whether the exclusions leave nobody.
    Waive(ConvNo),
    /// A hold of free points ends.
    Hold(AgentNo),
    /// A wrap-up ends by itself.
    WrapUp(ConvNo),
    /// A contact ends by itself.
    Assigned(ConvNo),
    /// The owner did not come back.
    Grace(ConvNo),
    /// The dedicated agent did not come in time.
    Fallback(ConvNo),
    /// A step of what a conversation asks for expires.
    Step(ConvNo),
    /// A rule of the policy that a conversation stands under is to be decided.
    Rule(ConvNo),
    /// Waited too long.
    Wait(ConvNo),
    /// An agent that missed offers is available again.
    MissReturn(AgentNo),
    /// A terminal conversation is forgotten.
    Forget(ConvNo),
    /// Another domain did not take a conversation in time.
    Recall(ConvNo),
    /// An agent may be offered something again.
    Pace(AgentNo),
    /// A callback may be offered from now on.
    Rested(ConvNo),
    /// A callback stood for as long as it may.
    Callback(ConvNo),
    /// Nobody showed at an agent's desk.
    Idle(AgentNo),
}

/// A deadline among those of its kind: when, and the numbers that it is about. Their order is that of `(LogTime, Due)`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Key {
    at: u64,
    number: u64,
    agent: u32,
}

impl Key {
    /// When and the first number as one.
    fn word(&self) -> u128 {
        u128::from(self.at) << 64 | u128::from(self.number)
    }
}

impl Ord for Key {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.word(), self.agent).cmp(&(other.word(), other.agent))
    }
}

impl PartialOrd for Key {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }

    /// A search asks this again and again, and what comes out cannot be foreseen: so there is no branch in it.
    fn le(&self, other: &Self) -> bool {
        let (own, its) = (self.word(), other.word());
        (own < its) | ((own == its) & (self.agent <= other.agent))
    }
}

/// How many kinds there are.
const KINDS: usize = 20;

impl Due {
    /// The place of the variant, the number that it is about, and the agent.
    fn parts(self) -> (usize, u64, u32) {
        match self {
            Self::Revoke(queue) => (0, queue.0.into(), 0),
            Self::Hours(queue) => (1, queue.0.into(), 0),
            Self::Offer(no) => (2, no.0, 0),
            Self::Exclusion(no, agent) => (3, no.0, agent.0),
            Self::Waive(no) => (4, no.0, 0),
            Self::Hold(agent) => (5, 0, agent.0),
            Self::WrapUp(no) => (6, no.0, 0),
            Self::Assigned(no) => (7, no.0, 0),
            Self::Grace(no) => (8, no.0, 0),
            Self::Fallback(no) => (9, no.0, 0),
            Self::Step(no) => (10, no.0, 0),
            Self::Rule(no) => (11, no.0, 0),
            Self::Wait(no) => (12, no.0, 0),
            Self::MissReturn(agent) => (13, 0, agent.0),
            Self::Forget(no) => (14, no.0, 0),
            Self::Recall(no) => (15, no.0, 0),
            Self::Pace(agent) => (16, 0, agent.0),
            Self::Rested(no) => (17, no.0, 0),
            Self::Callback(no) => (18, no.0, 0),
            Self::Idle(agent) => (19, 0, agent.0),
        }
    }

    /// The conversation that it is about, if it is one's.
    pub(crate) fn conversation(self) -> Option<ConvNo> {
        match self {
            Self::Revoke(_)
            | Self::Hours(_)
            | Self::Hold(_)
            | Self::MissReturn(_)
            | Self::Pace(_)
            | Self::Idle(_) => None,
            Self::Offer(no)
            | Self::Exclusion(no, _)
            | Self::Waive(no)
            | Self::WrapUp(no)
            | Self::Assigned(no)
            | Self::Grace(no)
            | Self::Fallback(no)
            | Self::Step(no)
            | Self::Rule(no)
            | Self::Wait(no)
            | Self::Forget(no)
            | Self::Recall(no)
            | Self::Rested(no)
            | Self::Callback(no) => Some(no),
        }
    }

    fn of((kind, number, agent): (usize, u64, u32)) -> Self {
        let (no, agent) = (ConvNo(number), AgentNo(agent));
        let queue = || QueueNo(u32::try_from(number).expect("it was one"));
        match kind {
            0 => Self::Revoke(queue()),
            1 => Self::Hours(queue()),
            2 => Self::Offer(no),
            3 => Self::Exclusion(no, agent),
            4 => Self::Waive(no),
            5 => Self::Hold(agent),
            6 => Self::WrapUp(no),
            7 => Self::Assigned(no),
            8 => Self::Grace(no),
            9 => Self::Fallback(no),
            10 => Self::Step(no),
            11 => Self::Rule(no),
            12 => Self::Wait(no),
            13 => Self::MissReturn(agent),
            14 => Self::Forget(no),
            15 => Self::Recall(no),
            16 => Self::Pace(agent),
            17 => Self::Rested(no),
            18 => Self::Callback(no),
            19 => Self::Idle(agent),
            kind => unreachable!("there is no deadline of kind {kind}"),
        }
    }
}

/// The first deadline of a conversation: the one that it is listed under.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct First {
    /// The largest time where it has none.
    at: u64,
    kind: u8,
    agent: u32,
}

impl Default for First {
    fn default() -> Self {
        Self { at: u64::MAX, kind: 0, agent: 0 }
    }
}

impl First {
    /// Of this one and another one.
    #[inline]
    pub(crate) fn or(self, at: LogTime, due: Due) -> Self {
        let (kind, _, agent) = due.parts();
        #[expect(clippy::cast_possible_truncation, reason = "there are 20 kinds")]
        let other = Self { at: at.0, kind: kind as u8, agent };
        if other < self { other } else { self }
    }
}

/// All deadlines of a domain. Derived: rebuilt from the entities when restored.
///
/// Each agent and queue has all of its own here. A conversation has its first one alone: what is offered is accepted or
/// declined long before all else that it would be listed under is due, and each of those lies somewhere among very many.
///
/// Each kind has a set of its own: most of a kind are as far away when they are made, so that one more comes last, where the
/// former one was written a moment ago. In one set of all they would go here and there among very many.
#[derive(Debug, Clone)]
pub(crate) struct Deadlines {
    of: [Timeline<Key>; KINDS],
    /// When the first of each kind is due; the largest time where there is none.
    firsts: [u64; KINDS],
    /// The first of these, and its kind: of equal ones the first kind.
    first: (u64, usize),
    /// Conversations whose deadlines changed: they are listed again before any deadline is looked at.
    retimed: Vec<ConvNo>,
}

impl Default for Deadlines {
    fn default() -> Self {
        let (of, retimed) = Default::default();
        Self { of, firsts: [u64::MAX; KINDS], first: (u64::MAX, 0), retimed }
    }
}

impl Deadlines {
    /// The first of a kind, which was due at this time, is gone.
    fn renew_first(&mut self, kind: usize, gone: u64) {
        self.firsts[kind] = self.of[kind].first().map_or(u64::MAX, |first| first.at);
        if self.first == (gone, kind) {
            let all = self.firsts.iter().enumerate().map(|(kind, at)| (*at, kind));
            self.first = all.min().unwrap_or((u64::MAX, 0));
        }
    }

    pub(crate) fn next(&self) -> Option<LogTime> {
        Some(LogTime(self.first.0)).filter(|at| at.0 != u64::MAX)
    }

    /// A conversation's deadlines changed.
    pub(crate) fn retime(&mut self, no: ConvNo) {
        // One command changes several of the same, one after the other.
        if self.retimed.last() != Some(&no) {
            self.retimed.push(no);
        }
    }

    /// One of those whose deadlines changed.
    pub(crate) fn next_retimed(&mut self) -> Option<ConvNo> {
        self.retimed.pop()
    }

    /// Lists a conversation under another first deadline.
    pub(crate) fn relist(&mut self, no: ConvNo, before: First, now: First) {
        if before.at != u64::MAX {
            self.take(before.kind.into(), Key { at: before.at, number: no.0, agent: before.agent });
        }
        if now.at != u64::MAX {
            self.put(now.kind.into(), Key { at: now.at, number: no.0, agent: now.agent });
        }
    }

    /// Adds one of an agent or a queue.
    pub(crate) fn add(&mut self, at: LogTime, due: Due) {
        let (kind, number, agent) = due.parts();
        self.put(kind, Key { at: at.0, number, agent });
    }

    /// Takes one of an agent or a queue out.
    pub(crate) fn remove(&mut self, at: LogTime, due: Due) {
        let (kind, number, agent) = due.parts();
        self.take(kind, Key { at: at.0, number, agent });
    }

    fn put(&mut self, kind: usize, key: Key) {
        self.of[kind].insert(key, ());
        self.firsts[kind] = self.firsts[kind].min(key.at);
        self.first = self.first.min((key.at, kind));
    }

    fn take(&mut self, kind: usize, key: Key) {
        if self.of[kind].remove(&key) && self.firsts[kind] == key.at {
            self.renew_first(kind, key.at);
        }
    }

    /// The next that is due at `now`; it is taken out.
    pub(crate) fn pop_due(&mut self, now: LogTime) -> Option<(LogTime, Due)> {
        let (at, kind) = self.first;
        if at > now.0 {
            return None;
        }
        let (Key { number, agent, .. }, ()) = self.of[kind].pop_first()?;
        self.renew_first(kind, at);
        Some((LogTime(at), Due::of((kind, number, agent))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// Each kind, for some numbers.
    fn all() -> Vec<Due> {
        let some = [0u32, 1, 7, u32::MAX].into_iter().flat_map(|number| {
            let (queue, no, agent) = (QueueNo(number), ConvNo(u64::from(number) << 20), AgentNo(number));
            [
                Due::Revoke(queue),
                Due::Hours(queue),
                Due::Offer(no),
                Due::Exclusion(no, agent),
                Due::Exclusion(no, AgentNo(3)),
                Due::Waive(no),
                Due::Hold(agent),
                Due::WrapUp(no),
                Due::Assigned(no),
                Due::Grace(no),
                Due::Fallback(no),
                Due::Step(no),
                Due::Rule(no),
                Due::Wait(no),
                Due::MissReturn(agent),
                Due::Forget(no),
                Due::Recall(no),
                Due::Pace(agent),
                Due::Rested(no),
                Due::Callback(no),
                Due::Idle(agent),
            ]
        });
        some.collect()
    }

    #[test]
    fn parts_are_in_the_order_of_what_is_due() {
        let all = all();
        for one in &all {
            assert_eq!(Due::of(one.parts()), *one);
            for other in &all {
                assert_eq!(one.parts().cmp(&other.parts()), one.cmp(other), "{one:?} and {other:?}");
            }
        }
    }

    /// It behaves as a single set under any insertions and removals.
    #[test]
    fn they_are_due_in_one_order() {
        let (mut deadlines, mut plain) = (Deadlines::default(), BTreeSet::new());
        let mut number = 1u64;
        for due in all().into_iter().cycle().take(2_000) {
            number = number.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            let at = LogTime(number >> 60);
            if number >> 32 & 3 == 0 {
                deadlines.remove(at, due);
                plain.remove(&(at, due));
            } else {
                deadlines.add(at, due);
                plain.insert((at, due));
            }
            assert_eq!(deadlines.next(), plain.first().map(|(at, _)| *at));
            if number >> 40 & 7 == 0 {
                let now = LogTime(7);
                let wanted = plain.first().copied().filter(|(at, _)| *at <= now);
                assert_eq!(deadlines.pop_due(now), wanted);
                wanted.map(|wanted| plain.remove(&wanted));
            }
        }
        while let Some(next) = deadlines.pop_due(LogTime(99)) {
            assert_eq!(plain.pop_first(), Some(next));
        }
        assert!(plain.is_empty());
    }
}
