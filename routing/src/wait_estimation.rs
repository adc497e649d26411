//! Estimates waits from the current lines and recent departures. It reads only heads, ranks and at most an hour of
//! per-minute counts, and never scans a line.

use crate::domain::skills::ClassNo;
use crate::domain::sort_keys::{Open, RankKey};
use crate::domain::{AgentNo, ConvNo, Domain, PlaceKind, Queue, QueueNo, State};
use crate::expected_wait::limits::{EXITS_MIN, MINUTES};
use crate::expected_wait::{Estimate, ExpectedWait, InQueue, Unknown, Way};
use crate::{Channel, LogTime, Points, Priority, Span};
use std::ops::ControlFlow;

/// The subject of a wait estimate.
struct WaitQuery {
    key: RankKey,
    channel: Channel,
    /// What it requires, and its own weight.
    class: ClassNo,
    /// Whether it is not there yet: a free agent would be its own.
    arrives: bool,
}

impl Domain {
    /// What a conversation may expect; none: there is none of this number.
    pub(crate) fn expected_wait(&self, no: ConvNo, now: LogTime) -> Option<ExpectedWait> {
        let conversation = self.conversations.get(&no)?;
        let mut expected = ExpectedWait {
            conversation: Some(no.id(self.id)),
            now,
            waited: now.since(conversation.arrived_at),
            queues: Vec::new(),
            unknown: None,
        };
        expected.unknown = match conversation.place {
            _ if conversation.state != State::Waiting => Some(Unknown::NotWaiting),
            _ if let Some(until) = conversation.rests_until() => Some(Unknown::Rests(until)),
            PlaceKind::Inbox => Some(Unknown::ToBePulled),
            PlaceKind::Dedicated(_) => Some(Unknown::ForCertainAgents),
            PlaceKind::Queues => None,
        };
        if expected.unknown.is_none() {
            let class = self.index.0.classes.of(conversation.required(), conversation.own_weight);
            let asks =
                WaitQuery { key: self.rank_key(no), channel: conversation.channel, class, arrives: false };
            let named = !conversation.named().is_empty();
            let queues = self.present_queues(&conversation.queues).into_iter();
            expected.queues = queues
                .map(|queue| match named {
                    true => self.nothing_expected(queue, &asks, Unknown::ForCertainAgents),
                    false => self.expected_in(queue, &asks, now),
                })
                .collect();
        }
        Some(expected)
    }

    /// The expected wait of a customer without skill requirements who arrives at a queue now, or none for an unknown
    /// queue.
    pub(crate) fn expected_on_arrival(
        &self,
        no: QueueNo,
        channel: Channel,
        priority: Priority,
        now: LogTime,
    ) -> Option<ExpectedWait> {
        self.queues.get(no.0)?;
        let key = self.index.0.ranking.key(priority, now, ConvNo(u64::MAX));
        let asks = WaitQuery { key, channel, class: ClassNo::PLAIN, arrives: true };
        let queues = vec![self.expected_in(no, &asks, now)];
        Some(ExpectedWait { conversation: None, now, waited: Span::ZERO, queues, unknown: None })
    }

    fn nothing_expected(&self, no: QueueNo, asks: &WaitQuery, why: Unknown) -> InQueue {
        let position = self.better_than(&asks.key, &[no], false) + 1;
        InQueue { queue: no.id(self.id), position, estimates: Vec::new(), unknown: Some(why) }
    }

    /// Whether an agent of the queue could take another conversation on this channel. The queue's indexes may be out of
    /// date.
    pub(crate) fn any_agent_has_room(&self, queue: &Queue, channel: Channel, weight: Points) -> bool {
        let has_room = |open: &Open| open.free[channel.index()] >= weight.0;
        let is_free = |agent: AgentNo| {
            let listed = self.agents.get(agent.0).and_then(|agent| agent.index.0.listed);
            listed.is_some_and(|listed| has_room(&listed.shown()))
        };
        let of_queue = |agent: &&AgentNo| queue.index.0.members.contains(agent);
        if queue.index.0.moved.iter().filter(of_queue).any(|agent| is_free(*agent)) {
            return true;
        }
        let mut free = false;
        queue.index.0.ready.walk(None, &has_room, &mut 0, &mut |key| {
            free = is_free(key.agent);
            if free { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
        });
        free
    }

    fn expected_in(&self, no: QueueNo, asks: &WaitQuery, now: LogTime) -> InQueue {
        let queue = self.queue(no);
        let index = &queue.index.0;
        let unknown = match index.available {
            _ if queue.paused => Some(Unknown::Paused),
            _ if !self.serves(queue) => Some(Unknown::Closed(queue.closed_until().flatten())),
            0 => Some(Unknown::NobodyAvailable),
            _ => None,
        };
        if let Some(why) = unknown {
            return self.nothing_expected(no, asks, why);
        }
        let mut expected = self.nothing_expected(no, asks, Unknown::NothingToGoBy);
        // No waiting conversation can use this agent, or it would already have been offered.
        if asks.arrives && self.any_agent_has_room(queue, asks.channel, self.weight(asks.channel)) {
            expected.estimates.push(Estimate { way: Way::AtOnce, wait: Span::ZERO });
        } else {
            let (exits, time) = queue.policies.busy_exits(MINUTES, now);
            // The exits of all say nothing of the few who can do what this one requires.
            if exits >= EXITS_MIN && self.index.0.classes.required(asks.class).is_empty() {
                let wait = Span(expected.position.saturating_mul(time.0) / exits);
                expected.estimates.push(Estimate { way: Way::QueueLength, wait });
            }
            let line = index.lines[asks.channel.index()].line(asks.class);
            if let Some(wait) = line.and_then(|line| self.index.0.ranking.behind_head(&asks.key, line)) {
                expected.estimates.push(Estimate { way: Way::HeadOfLine, wait });
            }
        }
        expected.unknown = expected.estimates.is_empty().then_some(Unknown::NothingToGoBy);
        expected
    }
}

#[cfg(test)]
#[path = "wait_estimation_test.rs"]
mod tests;
