//! Builds a conversation's view, and checks whether an existing view is still current.

use crate::QueueId;
use crate::domain::domain_transfers::Departure;
use crate::domain::{ConvNo, Conversation, Domain, PlaceKind, QueueNo, State};
use crate::event::Place;
use crate::view::{ConversationView, Stage};
use crate::view_comparison::same;

impl Domain {
    pub(crate) fn conversation_view(&self, no: ConvNo) -> ConversationView {
        let conversation = self.conv(no);
        ConversationView {
            id: no.id(self.id),
            version: conversation.version,
            stage: self.stage(no),
            channel: conversation.channel,
            touchpoint: conversation.touchpoint.id(self.id),
            priority: conversation.priority,
            arrived_at: conversation.arrived_at,
            weight: self.shown_weight(conversation),
            accept: conversation.accept,
            queues: self
                .present_queues(&conversation.queues)
                .into_iter()
                .map(|queue: QueueNo| queue.id(self.id))
                .collect(),
            offer: conversation.offer.as_ref().and_then(|offer| self.offer_view(conversation, offer)),
            excluded: conversation
                .excluded
                .iter()
                .map(|(agent, until)| (agent.id(self.id), *until))
                .collect(),
            hops: conversation.hops,
            deadline: conversation.shown_deadline(),
            customer: conversation.customer().to_owned(),
            reference: conversation.reference().to_owned(),
            assigned_at: conversation.assigned_at,
            ended_at: conversation.ended_at,
            last_agent: conversation.last_agent.map(|agent| agent.id(self.id)),
            departure: conversation.departure.as_deref().map(|way| Box::new(way.view())),
            seeking: conversation.seeking.as_deref().map(|seeking| Box::new(self.seeking_view(seeking))),
            standing: conversation.standing.as_deref().map(|stand| Box::new(self.standing_view(stand))),
            idle: conversation.handled.idle.is_some(),
            own_weight: conversation.own_weight,
            continues: conversation.continues.as_deref().copied(),
            enquiry: conversation.enquiry.as_deref().map(|no| no.id(self.id)),
            callback: conversation.calling.as_deref().map(|calling| Box::new(calling.callback.clone())),
            also: conversation
                .also
                .iter()
                .flat_map(|also| also.iter())
                .filter_map(|offer| self.offer_view(conversation, offer))
                .collect(),
        }
    }

    /// Whether a conversation is as shown.
    pub(crate) fn is_conversation(&self, conversation: &Conversation, view: &ConversationView) -> bool {
        let ConversationView {
            id,
            version,
            stage,
            channel,
            touchpoint,
            priority,
            arrived_at,
            weight,
            accept,
            queues,
            offer,
            excluded,
            hops,
            deadline,
            customer,
            reference,
            assigned_at,
            ended_at,
            last_agent,
            departure,
            seeking,
            standing,
            idle,
            own_weight,
            callback,
            continues,
            enquiry,
            also,
        } = view;
        conversation.no.id(self.id) == *id
            && conversation.version == *version
            && self.is_stage(conversation, stage)
            && conversation.channel == *channel
            && conversation.touchpoint.id(self.id) == *touchpoint
            && conversation.priority == *priority
            && conversation.arrived_at == *arrived_at
            && self.shown_weight(conversation) == *weight
            && conversation.accept == *accept
            && self.are_queues(&conversation.queues, queues)
            && match (&conversation.offer, offer) {
                (Some(offer), Some(shown)) => self.is_offer(conversation, offer, shown),
                (None, None) => true,
                _ => false,
            }
            && same(conversation.also.iter().flat_map(|also| also.iter()), also, |offer, shown| {
                self.is_offer(conversation, offer, shown)
            })
            && conversation.excluded.len() == excluded.len()
            && conversation
                .excluded
                .iter()
                .all(|(agent, until)| excluded.get(&agent.id(self.id)) == Some(until))
            && conversation.hops == *hops
            && conversation.shown_deadline() == *deadline
            && conversation.assigned_at == *assigned_at
            && conversation.ended_at == *ended_at
            && conversation.last_agent.map(|agent| agent.id(self.id)) == *last_agent
            && conversation.departure.as_deref().map(Departure::view).as_ref() == departure.as_deref()
            && match (&conversation.seeking, seeking) {
                (Some(ours), Some(shown)) => {
                    ours.at == shown.at
                        && ours.until == shown.until
                        && ours.joined == shown.joined
                        && self.criteria_view(&ours.steps) == shown.criteria
                }
                (None, None) => true,
                _ => false,
            }
            && conversation.standing.as_deref().map(|stand| self.standing_view(stand))
                == standing.as_deref().copied()
            && conversation.handled.idle.is_some() == *idle
            && conversation.own_weight == *own_weight
            && conversation.continues.as_deref() == continues.as_ref()
            && conversation.enquiry.as_deref().map(|no| no.id(self.id)) == *enquiry
            && conversation.calling.as_deref().map(|calling| &calling.callback) == callback.as_deref()
            && conversation.customer() == customer
            && conversation.reference() == reference
    }

    fn is_stage(&self, conversation: &Conversation, view: &Stage) -> bool {
        match (&conversation.state, view) {
            (State::Waiting, Stage::Waiting(place)) | (State::Offered, Stage::Offered(place)) => {
                self.is_place(conversation, place)
            }
            (State::Assigned(agent), Stage::Assigned(shown))
            | (State::Wrapping(agent), Stage::Wrapping(shown)) => agent.id(self.id) == *shown,
            (State::Ended(ending), Stage::Ended(shown)) => **ending == *shown,
            (State::Transferring, Stage::Transferring) => true,
            _ => false,
        }
    }

    fn is_place(&self, conversation: &Conversation, view: &Place) -> bool {
        match (conversation.place, view) {
            (PlaceKind::Queues, Place::Queues(queues)) | (PlaceKind::Inbox, Place::Inbox(queues)) => {
                self.are_queues(&conversation.queues, queues)
            }
            (PlaceKind::Dedicated(agent), Place::Dedicated(shown)) => agent.id(self.id) == *shown,
            _ => false,
        }
    }

    fn are_queues(&self, queues: &[QueueNo], view: &[QueueId]) -> bool {
        let present = queues.iter().filter(|queue| self.queues.get(queue.0).is_some());
        same(present, view, |queue, shown| queue.id(self.id) == *shown)
    }
}
