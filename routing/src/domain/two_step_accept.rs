//! Accepts in two steps, and conversations that await their customer.

use super::{AgentNo, ConvNo, Conversation, Cx, Domain, PlaceKind, State};
use crate::command::By;
use crate::event::EventKind;
use crate::shard::PlantedBug;
use crate::{LogTime, Points, Span};
use serde::{Deserialize, Serialize};

/// The handling status of an assigned conversation. It is cleared when the owner leaves.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Handled {
    /// It waits on its customer; the points that it takes again after it.
    pub(crate) idle: Option<Points>,
    /// By how much its wrap-up was extended.
    pub(crate) longer: Span,
}

impl Conversation {
    /// Whether its offer was accepted and is being connected.
    pub(crate) fn is_connecting(&self) -> bool {
        self.offer.as_ref().is_some_and(|offer| offer.connecting)
    }
}

impl Domain {
    /// The first step of an accept: the offer lives on until agent and customer are connected, regardless of what
    /// happens to the queue it came from.
    pub(crate) fn connect(&mut self, cx: &mut Cx<'_>, no: ConvNo, within: Span) -> LogTime {
        let domain = self.id;
        let deadline = cx.now + within;
        let conversation = self.conv_mut(no);
        let owned = conversation.owner().is_some();
        let offer = conversation.offer.as_mut().expect("only live offers are accepted");
        offer.deadline = deadline;
        let (number, queue) = (offer.number, offer.queue.take());
        offer.connecting = true;
        let advises = offer.advises().is_some();
        let (offer, agent) = (offer.id(domain), offer.agent.id(domain));
        // What is being transferred stays its owner's, and with it the queue whose wrap-up rules count.
        if !owned {
            conversation.from_queue = queue;
        }
        // The dedicated agent is there: if it fails, the fallback need not wait.
        conversation.fallback_deadline = None;
        self.retime(no);
        if let Some(queue) = queue {
            self.queue_mut(queue).index.0.offers.remove(&number);
            self.follow_pause(queue);
            self.follow_hours(queue);
        }
        let conversation = no.id(domain);
        let event = match self.conv(no).owner() {
            Some(owner) if advises => {
                EventKind::Consulting { conversation, owner: owner.id(domain), offer, agent, deadline }
            }
            _ => EventKind::Connecting { conversation, offer, agent, deadline },
        };
        self.emit(cx, event);
        deadline
    }

    /// What waited for a dedicated agent, who was there, waits in the fallback queue, where there is one.
    pub(crate) fn leave_dedicated_line(&mut self, no: ConvNo) {
        let conversation = self.conv(no);
        if matches!(conversation.place, PlaceKind::Dedicated(_))
            && !self.present_queues(&conversation.queues).is_empty()
        {
            self.conv_mut(no).place = PlaceKind::Queues;
        }
    }

    /// Whether an agent is being connected with a customer.
    pub(crate) fn is_connecting(&self, agent: AgentNo) -> bool {
        self.agent(agent).offers.iter().any(|no| self.conv(*no).is_connecting())
    }

    /// An owned conversation waits on its customer from now on, or no longer does.
    pub(crate) fn set_idle(&mut self, cx: &mut Cx<'_>, no: ConvNo, idle: bool, by: By) {
        let domain = self.id;
        let conversation = self.conv(no);
        let State::Assigned(owner) = conversation.state else { return };
        if conversation.handled.idle.is_some() == idle {
            return;
        }
        let (before, channel) = (conversation.weight, conversation.channel);
        let (after, back) = match conversation.handled.idle {
            Some(full) => (full, None),
            None => (self.settings.handling.idle_weight(channel, before), Some(before)),
        };
        let weightless = cx.planted(PlantedBug::WakesForNothing);
        let conversation = self.conv_mut(no);
        (conversation.weight, conversation.handled.idle) = (after, back);
        self.change_load(owner, |agent| {
            agent.hold_points(channel, before, after);
            if weightless && after > before {
                agent.load -= u32::from(after.0 - before.0);
            }
        });
        if after < before {
            self.dirty.agent(owner);
        }
        let overdraft = self.agent(owner).overdraft(self.pools().of(channel));
        let (conversation, agent) = (no.id(domain), owner.id(domain));
        self.emit(cx, EventKind::IdleChanged { conversation, agent, idle, weight: after, overdraft, by });
    }
}
