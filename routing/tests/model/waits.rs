//! Models `wait_max` and wait clocks.

use super::state::{ModelConversation, ModelDomain};
use routing::event::Place;
use routing::feature_level::WAITS;
use routing::hours::HoursState;
use routing::view::Stage;
use routing::{Channel, LogTime, QueueId, Span};

const DAY: Span = Span::seconds(86_400);
const WEEK: Span = Span::seconds(7 * 86_400);

impl ModelDomain {
    /// The longest wait by this channel, by the settings of now.
    pub fn wait_max(&self, channel: Channel) -> Span {
        let letter = !matches!(channel, Channel::Voice | Channel::Chat);
        if self.settings.wait_max == DAY && letter && self.level >= WAITS {
            WEEK
        } else {
            self.settings.wait_max
        }
    }

    /// Whether a queue is closed, and its schedule says when that ends.
    fn opens_again(&self, queue: QueueId) -> bool {
        let hours = self.queues[&queue].hours.as_ref();
        hours.is_some_and(|hours| hours.state == HoursState::Closed && hours.until_ms.is_some())
    }

    fn stands_still(&self, c: &ModelConversation) -> bool {
        let Stage::Waiting(Place::Queues(queues) | Place::Inbox(queues)) = &c.stage else { return false };
        let ends = if c.calling.is_some() { c.callback_ends() } else { Some(c.wait_ends) };
        let is_over = c.stands.is_none() && ends.is_some_and(|ends| ends <= self.now);
        self.level >= WAITS
            && !queues.is_empty()
            && queues.iter().all(|queue| self.opens_again(*queue))
            && !is_over
    }

    /// An entry is done: until the next one each clock stands still, or runs.
    pub fn clocks_stand_or_run(&mut self) {
        if self.quarantined.is_some() {
            return;
        }
        let stand: Vec<_> = self.convs.values().map(|c| (c.id, self.stands_still(c))).collect();
        let now = self.now;
        for (id, stands) in stand {
            let c = self.c(id);
            match (stands, c.stands) {
                (true, None) => c.stands = Some(now),
                (false, Some(_)) => c.runs_from(now),
                _ => {}
            }
        }
    }
}

impl ModelConversation {
    /// Its clock runs again, if it stood still: all that it waits for comes later by that time.
    pub fn runs_from(&mut self, now: LogTime) {
        let Some(since) = self.stands.take() else { return };
        let stood = Span(now.0 - since.0);
        self.stood = Span(self.stood.0 + stood.0);
        self.wait_ends = self.wait_ends + stood;
        if let Some(calling) = &mut self.calling {
            calling.shown.expires_at = calling.shown.expires_at + stood;
        }
    }
}
