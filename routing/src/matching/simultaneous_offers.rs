//! Adds agents to a simultaneous offer, from those who are still free after all waiting conversations were matched.

use super::pick_agent::Found;
use crate::domain::{ConvNo, Cx, Domain};
use crate::feature_level;
use crate::settings::AcceptMode;

impl Domain {
    /// Whether a conversation that was just offered is to ring at more agents.
    pub(super) fn rings_at_more(&self, no: ConvNo) -> bool {
        let conversation = self.conv(no);
        // A desk that accepts automatically would take it before the others heard it ring.
        let by_hand = matches!(conversation.accept, AcceptMode::Manual { .. });
        let queue = conversation.offer.as_ref().and_then(|offer| offer.queue);
        by_hand && queue.is_some_and(|queue| self.queue(queue).settings.simultaneous_offers > 1)
    }

    /// Offers a conversation to as many more agents of the queue that it is offered from as that says, if they are free
    /// and hold their room for nothing else.
    pub(super) fn ring_at_more(&mut self, cx: &mut Cx<'_>, no: ConvNo) {
        let Some(queue) = self.conv(no).offer.as_ref().and_then(|offer| offer.queue) else { return };
        let ring = usize::from(self.queue(queue).settings.simultaneous_offers);
        while self.conv(no).offers().count() < ring && cx.matches_left > 0 {
            let Some(found) = self.pick_spare(cx, no, queue) else { return };
            let Found { agent, .. } = found;
            let key = self.rank_key(no);
            if self.hold_instead(cx.now, agent, key, &mut cx.effects.visited).is_some() {
                return;
            }
            cx.matches_left -= 1;
            let picked = (cx.level >= feature_level::RELEASED).then(|| self.why(cx, no, &found));
            self.make_offer(cx, no, agent, found.queue(), None, picked);
        }
    }
}
