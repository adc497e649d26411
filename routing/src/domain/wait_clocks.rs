//! A conversation's wait clock. It pauses while all of its queues are closed and scheduled to reopen.
//! docs/contribute/rules.md has the specification.

use super::{ConvNo, Conversation, Cx, Domain, LineSet, PlaceKind, Queue, QueueNo, State};
use crate::shard::PlantedBug;
use crate::{LogTime, Span, feature_level};
use serde::{Deserialize, Serialize};

/// Clocks looked at that count as an expiry more, so that one entry has a bound for them too.
const CLOCKS_PER_EXPIRY: usize = 64;

/// For how long the clock of a wait has stood still.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stopped {
    /// In all, since the conversation arrived or left its last owner, without the present time.
    total: Span,
    /// Since when it stands still now.
    since: Option<LogTime>,
}

impl Conversation {
    /// Whether the clock of its wait stands still: then its limits are not due.
    pub(crate) fn clock_stands(&self) -> bool {
        self.stopped.as_ref().is_some_and(|stopped| stopped.since.is_some())
    }

    /// For how long that clock has stood still, without the present time.
    pub(super) fn stood_still(&self) -> Span {
        self.stopped.as_ref().map_or(Span::ZERO, |stopped| stopped.total)
    }

    /// The limit of its wait, or of a callback, by a clock that runs on from now on.
    fn wait_ends(&self) -> Option<LogTime> {
        self.wait_deadline.or_else(|| self.calling.as_ref()?.due)
    }
}

impl Queue {
    /// Whether it is closed, and opens again by itself.
    pub(super) fn opens_again(&self) -> bool {
        self.closed_until().flatten().is_some()
    }
}

impl Domain {
    /// A conversation comes to wait, or waits no more, or elsewhere: its clock is looked at when the entry is done.
    pub(super) fn note_clock_of(&mut self, no: ConvNo) {
        // Without a schedule no queue is closed.
        if self.index.0.level >= feature_level::WAITS && !self.schedules.is_empty() {
            self.index.0.clocks.push(no);
        }
    }

    /// The clocks of all that waits in a queue are looked at when the entry is done, if that came to open again by itself,
    /// or does so no more.
    pub(super) fn note_clocks_in(&mut self, cx: &mut Cx<'_>, no: QueueNo, opened_again: bool) {
        let queue = self.queue(no);
        if queue.opens_again() == opened_again || self.index.0.level < feature_level::WAITS {
            return;
        }
        let index = &queue.index.0;
        let lines = index.lines.iter().flat_map(LineSet::iter).chain([&index.inbox]);
        let in_lines = lines.flat_map(|line| line.keys()).map(|key| key.conversation);
        let resting = self.resting().filter(|conv| conv.queues.contains(&no)).map(|conv| conv.no);
        let waiting: Vec<ConvNo> = in_lines.chain(resting).collect();
        cx.expiries_left = cx.expiries_left.saturating_sub(waiting.len() / CLOCKS_PER_EXPIRY);
        self.index.0.clocks.extend(waiting);
    }

    /// The clocks of all that waits are looked at: another level counts, or the domain has come from another shard.
    pub(crate) fn follow_all_clocks(&mut self, now: LogTime) {
        if self.index.0.level < feature_level::WAITS
            || self.schedules.is_empty()
            || self.quarantined.is_some()
        {
            return;
        }
        let waiting = self.conversations.values().filter(|conv| conv.state == State::Waiting);
        let waiting: Vec<ConvNo> = waiting.map(|conv| conv.no).collect();
        self.index.0.clocks.extend(waiting);
        self.follow_clocks(now);
    }

    /// An entry is done, and time passes until the next one: each clock stands still meanwhile, or runs.
    pub(crate) fn follow_clocks(&mut self, now: LogTime) {
        while let Some(no) = self.index.0.clocks.pop() {
            let Some(conversation) = self.conversations.get(&no) else { continue };
            let stands = self.is_to_stand(now, conversation);
            if stands == conversation.clock_stands() {
                continue;
            }
            if stands {
                self.conv_mut(no).stopped.get_or_insert_default().since = Some(now);
                self.retime(no);
            } else {
                self.run_clock(now, no);
            }
        }
    }

    fn is_to_stand(&self, now: LogTime, conversation: &Conversation) -> bool {
        let waits =
            conversation.state == State::Waiting && !matches!(conversation.place, PlaceKind::Dedicated(_));
        // What is over already ends, however many entries that takes.
        let is_over = || !conversation.clock_stands() && conversation.wait_ends().is_some_and(|at| at <= now);
        let mut queues = conversation.queues.iter().filter_map(|queue| self.queues.get(queue.0)).peekable();
        waits
            && queues.peek().is_some()
            && queues.all(Queue::opens_again)
            && !is_over()
            && !self.planted(PlantedBug::WaitsWhileClosed)
    }

    /// The clock of a conversation runs from now on, if it stood still: all limits are later by that time.
    pub(crate) fn run_clock(&mut self, now: LogTime, no: ConvNo) {
        let conversation = self.conv_mut(no);
        let Some(stopped) = &mut conversation.stopped else { return };
        let Some(since) = stopped.since.take() else { return };
        let stood = now.since(since);
        stopped.total = Span(stopped.total.0.saturating_add(stood.0));
        conversation.wait_deadline = conversation.wait_deadline.map(|at| at + stood);
        if let Some(calling) = &mut conversation.calling {
            calling.callback.expires_at = calling.callback.expires_at + stood;
            calling.due = calling.due.map(|at| at + stood);
        }
        self.retime(no);
    }
}
