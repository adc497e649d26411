//! Fields that the release stored in tables after the domains, one table a feature, and only for entities that use it.

use crate::callback::CallbackSettings;
use crate::channel_rules::ChannelRule;
use crate::decline::DeclineReason;
use crate::domain::skills::Levels;
use crate::domain::{
    Agent, AgentNo, Asked, Calling, ConvNo, Conversation, Domain, Handled, Offer, Paced, Policies, Queue,
    QueueHours, QueueNo, Seeking, Stand, TouchNo,
};
use crate::handling::Handling;
use crate::hours::Schedule;
use crate::offer_rate::Pace;
use crate::presence::Forced;
use crate::weights::WeightBounds;
use crate::{ChannelSet, ConversationId, Epoch, LogTime, Points, Span};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// One domain's share of a table. The default is not stored.
pub(super) trait SideTable: Default + PartialEq + Serialize + DeserializeOwned {
    /// Takes it from a domain.
    fn of(domain: &Domain) -> Self;

    /// Puts it, or the part of it that a move sent, into a domain.
    fn put(self, domain: &mut Domain);
}

macro_rules! side_table {
    ($name:ident($($column:ty),+)) => {
        #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
        pub(crate) struct $name($($column),+);
    };
}

side_table!(
    Skills(Vec<String>, Vec<(AgentNo, Levels)>, Vec<(TouchNo, Box<[Asked]>)>, Vec<(ConvNo, Box<Seeking>)>)
);

impl SideTable for Skills {
    fn of(domain: &Domain) -> Self {
        let asking = domain.touchpoints.iter().filter(|touchpoint| !touchpoint.criteria.is_empty());
        Self(
            domain.skills.clone(),
            of_agents(domain, |agent| unless_default(&agent.skills)),
            asking.map(|touchpoint| (touchpoint.no, touchpoint.criteria.clone())).collect(),
            of_conversations(domain, |conversation| conversation.seeking.clone()),
        )
    }

    fn put(self, domain: &mut Domain) {
        domain.skills.extend(self.0);
        to_agents(domain, self.1, |agent, skills| agent.skills = skills);
        for (no, criteria) in self.2 {
            if let Some(touchpoint) = domain.touchpoints.get_mut(no.0) {
                touchpoint.criteria = criteria;
            }
        }
        to_conversations(domain, self.3, |conversation, seeking| conversation.seeking = Some(seeking));
    }
}

side_table!(QueuePolicies(Vec<(QueueNo, Arc<Policies>)>, Vec<(ConvNo, Box<Stand>)>));

impl SideTable for QueuePolicies {
    fn of(domain: &Domain) -> Self {
        Self(
            of_queues(domain, |queue| unless_default(&queue.policies)),
            of_conversations(domain, |conversation| conversation.standing.clone()),
        )
    }

    fn put(self, domain: &mut Domain) {
        to_queues(domain, self.0, |queue, policies| queue.policies = policies);
        to_conversations(domain, self.1, |conversation, stand| conversation.standing = Some(stand));
    }
}

side_table!(ChannelRules(Vec<ChannelRule>));

impl SideTable for ChannelRules {
    fn of(domain: &Domain) -> Self {
        Self(domain.settings.channel_rules.clone())
    }

    fn put(self, domain: &mut Domain) {
        domain.settings.channel_rules = self.0;
    }
}

side_table!(Handlings(Option<Handling>, Vec<(ConvNo, ())>, Vec<(ConvNo, Handled)>));

impl SideTable for Handlings {
    fn of(domain: &Domain) -> Self {
        Self(
            unless_default(&domain.settings.handling),
            of_conversations(domain, |conversation| conversation.is_connecting().then_some(())),
            of_conversations(domain, |conversation| unless_default(&conversation.handled)),
        )
    }

    fn put(self, domain: &mut Domain) {
        if let Some(handling) = self.0 {
            domain.settings.handling = handling;
        }
        to_conversations(domain, self.1, |conversation, ()| {
            if let Some(offer) = &mut conversation.offer {
                offer.connecting = true;
            }
        });
        to_conversations(domain, self.2, |conversation, handled| conversation.handled = handled);
    }
}

side_table!(Paces(Option<Pace>, Vec<(AgentNo, Box<Paced>)>));

impl SideTable for Paces {
    fn of(domain: &Domain) -> Self {
        Self(domain.settings.offer_rate_limit, of_agents(domain, |agent| agent.paced.clone()))
    }

    fn put(self, domain: &mut Domain) {
        domain.settings.offer_rate_limit = self.0.or(domain.settings.offer_rate_limit);
        to_agents(domain, self.1, |agent, paced| agent.paced = Some(paced));
    }
}

side_table!(OpeningHours(Vec<(String, Schedule)>, Vec<(QueueNo, Box<QueueHours>)>, u64));

impl SideTable for OpeningHours {
    fn of(domain: &Domain) -> Self {
        let schedules = domain.schedules.iter().map(|(name, schedule)| (name.clone(), schedule.clone()));
        Self(schedules.collect(), of_queues(domain, |queue| queue.hours.clone()), domain.looked_ms)
    }

    fn put(self, domain: &mut Domain) {
        Arc::make_mut(&mut domain.schedules).extend(self.0);
        to_queues(domain, self.1, |queue, hours| queue.hours = Some(hours));
        domain.looked_ms = self.2;
    }
}

side_table!(Callbacks(Option<CallbackSettings>, Vec<(ConvNo, Box<Calling>)>, Vec<(ConvNo, ())>));

impl SideTable for Callbacks {
    fn of(domain: &Domain) -> Self {
        Self(
            domain.settings.callback,
            of_conversations(domain, |conversation| conversation.calling.clone()),
            of_conversations(domain, |conversation| conversation.resumed.then_some(())),
        )
    }

    fn put(self, domain: &mut Domain) {
        domain.settings.callback = self.0.or(domain.settings.callback);
        to_conversations(domain, self.1, |conversation, calling| conversation.calling = Some(calling));
        to_conversations(domain, self.2, |conversation, ()| conversation.resumed = true);
    }
}

side_table!(Rings(Vec<(QueueNo, u8)>, Vec<(ConvNo, Vec<Offer>)>));

impl SideTable for Rings {
    fn of(domain: &Domain) -> Self {
        Self(
            of_queues(domain, |queue| Some(queue.settings.simultaneous_offers).filter(|ring| *ring > 1)),
            of_conversations(domain, |conversation| conversation.also.as_deref().cloned()),
        )
    }

    fn put(self, domain: &mut Domain) {
        to_queues(domain, self.0, |queue, ring| queue.settings.simultaneous_offers = ring);
        to_conversations(domain, self.1, |conversation, offers| conversation.also = Some(Box::new(offers)));
    }
}

side_table!(Weights(Option<WeightBounds>, Vec<(ConvNo, Points)>));

impl SideTable for Weights {
    fn of(domain: &Domain) -> Self {
        Self(
            unless_default(&domain.settings.weight_bounds),
            of_conversations(domain, |conversation| conversation.own_weight),
        )
    }

    fn put(self, domain: &mut Domain) {
        domain.settings.weight_bounds = self.0.unwrap_or(domain.settings.weight_bounds);
        to_conversations(domain, self.1, |conversation, weight| conversation.own_weight = Some(weight));
    }
}

side_table!(Presences(Option<(Span, LogTime)>, Vec<(AgentNo, LogTime)>, Vec<(AgentNo, Box<Forced>)>));

impl SideTable for Presences {
    fn of(domain: &Domain) -> Self {
        Self(
            domain.settings.idle_timeout.map(|after| (after, domain.idle_timeout_since)),
            of_agents(domain, |agent| agent.seen),
            of_agents(domain, |agent| agent.forced.clone()),
        )
    }

    fn put(self, domain: &mut Domain) {
        if let Some((after, since)) = self.0 {
            (domain.settings.idle_timeout, domain.idle_timeout_since) = (Some(after), since);
        }
        to_agents(domain, self.1, |agent, seen| agent.seen = Some(seen));
        to_agents(domain, self.2, |agent, forced| agent.forced = Some(forced));
    }
}

side_table!(Interruptible(ChannelSet));

impl SideTable for Interruptible {
    fn of(domain: &Domain) -> Self {
        Self(domain.settings.interruptible)
    }

    fn put(self, domain: &mut Domain) {
        domain.settings.interruptible = self.0;
    }
}

side_table!(Devices(Option<u8>, Vec<(AgentNo, Vec<Epoch>)>));

impl SideTable for Devices {
    fn of(domain: &Domain) -> Self {
        Self(
            Some(domain.settings.devices).filter(|most| *most > 1),
            of_agents(domain, |agent| agent.devices.as_deref().cloned()),
        )
    }

    fn put(self, domain: &mut Domain) {
        domain.settings.devices = self.0.unwrap_or(domain.settings.devices);
        to_agents(domain, self.1, |agent, live| agent.devices = Some(Box::new(live)));
    }
}

side_table!(Links(Vec<(ConvNo, Box<ConversationId>)>));

impl SideTable for Links {
    fn of(domain: &Domain) -> Self {
        Self(of_conversations(domain, |conversation| conversation.continues.clone()))
    }

    fn put(self, domain: &mut Domain) {
        to_conversations(domain, self.0, |conversation, former| conversation.continues = Some(former));
    }
}

side_table!(Enquiries(Vec<(ConvNo, Box<ConvNo>)>));

impl SideTable for Enquiries {
    fn of(domain: &Domain) -> Self {
        Self(of_conversations(domain, |conversation| conversation.enquiry.clone()))
    }

    fn put(self, domain: &mut Domain) {
        to_conversations(domain, self.0, |conversation, enquiry| conversation.enquiry = Some(enquiry));
    }
}

side_table!(DeclineReasons(Vec<DeclineReason>));

impl SideTable for DeclineReasons {
    fn of(domain: &Domain) -> Self {
        Self(domain.settings.decline_reasons.clone())
    }

    fn put(self, domain: &mut Domain) {
        domain.settings.decline_reasons = self.0;
    }
}

fn unless_default<T: Clone + Default + PartialEq>(value: &T) -> Option<T> {
    (*value != T::default()).then(|| value.clone())
}

fn column<'a, E: 'a, N, T>(
    entities: &mut dyn Iterator<Item = &'a E>,
    row: impl Fn(&E) -> Option<(N, T)>,
) -> Vec<(N, T)> {
    entities.filter_map(row).collect()
}

fn of_queues<T>(domain: &Domain, get: fn(&Queue) -> Option<T>) -> Vec<(QueueNo, T)> {
    column(&mut domain.queues.iter(), |queue| Some((queue.no, get(queue)?)))
}

fn of_agents<T>(domain: &Domain, get: fn(&Agent) -> Option<T>) -> Vec<(AgentNo, T)> {
    column(&mut domain.agents.iter(), |agent| Some((agent.no, get(agent)?)))
}

fn of_conversations<T>(domain: &Domain, get: fn(&Conversation) -> Option<T>) -> Vec<(ConvNo, T)> {
    column(&mut domain.conversations.values(), |conversation| Some((conversation.no, get(conversation)?)))
}

fn to_queues<T>(domain: &mut Domain, rows: Vec<(QueueNo, T)>, set: fn(&mut Queue, T)) {
    for (no, value) in rows {
        if let Some(queue) = domain.queues.get_mut(no.0) {
            set(queue, value);
        }
    }
}

fn to_agents<T>(domain: &mut Domain, rows: Vec<(AgentNo, T)>, set: fn(&mut Agent, T)) {
    for (no, value) in rows {
        if let Some(agent) = domain.agents.get_mut(no.0) {
            set(agent, value);
        }
    }
}

fn to_conversations<T>(domain: &mut Domain, rows: Vec<(ConvNo, T)>, set: fn(&mut Conversation, T)) {
    for (no, value) in rows {
        if let Some(conversation) = domain.conversations.get_mut(&no) {
            set(conversation, value);
        }
    }
}
