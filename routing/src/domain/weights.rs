//! Per-conversation weights.

use super::{ConvNo, Conversation, Cx, Domain, State};
use crate::Points;
use crate::command::By;
use crate::event::EventKind;

impl Domain {
    /// The points that an offer of a conversation made now takes.
    pub(crate) fn weighs(&self, conversation: &Conversation) -> Points {
        conversation.own_weight.unwrap_or_else(|| self.weight(conversation.channel))
    }

    /// The points that an owner holds for a conversation of such a weight, which perhaps waits on its customer.
    pub(crate) fn held_for(&self, no: ConvNo, own: Option<Points>) -> Points {
        let conversation = self.conv(no);
        let full = own.unwrap_or_else(|| self.weight(conversation.channel));
        match conversation.handled.idle {
            Some(_) => self.settings.handling.idle_weight(conversation.channel, full),
            None => full,
        }
    }

    /// Gives a conversation that stands in no line a weight of its own, or takes it away.
    fn weigh(&mut self, no: ConvNo, own: Option<Points>) {
        self.count_classes(no, false);
        self.conv_mut(no).own_weight = own;
        self.count_classes(no, true);
    }

    /// A conversation that stands in no line yet came with a weight of its own.
    pub(crate) fn came_weighing(&mut self, cx: &mut Cx<'_>, no: ConvNo, own: Points) {
        self.weigh(no, Some(own));
        let (conversation, by) = (no.id(self.id), By::System);
        self.emit(
            cx,
            EventKind::WeightChanged { conversation, own: Some(own), held: None, overdraft: 0, by },
        );
    }

    /// A conversation that waits, rings or is assigned has another weight from now on. Its age and live offers stay.
    pub(crate) fn change_weight(&mut self, cx: &mut Cx<'_>, no: ConvNo, own: Option<Points>, by: By) {
        let domain = self.id;
        let waits = self.conv(no).state == State::Waiting;
        if waits {
            self.leave_lines(no);
        }
        self.weigh(no, own);
        if waits {
            self.enter_lines(no);
        }
        let (mut held, mut overdraft) = (None, 0);
        if let State::Assigned(owner) = self.conv(no).state {
            let (full, after) = (self.weighs(self.conv(no)), self.held_for(no, own));
            let conversation = self.conv_mut(no);
            let (before, channel) = (conversation.weight, conversation.channel);
            conversation.weight = after;
            conversation.handled.idle = conversation.handled.idle.map(|_| full);
            self.change_load(owner, |agent| agent.hold_points(channel, before, after));
            if after < before {
                self.dirty.agent(owner);
            }
            overdraft = self.agent(owner).overdraft(self.pools().of(channel));
            held = Some((owner.id(domain), after));
        }
        self.emit(cx, EventKind::WeightChanged { conversation: no.id(domain), own, held, overdraft, by });
    }
}
