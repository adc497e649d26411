//! Checks whether a view still matches its entity, without building a new view.
//!
//! Each view is taken apart field by field, so that a new field cannot be forgotten here.

use crate::LogTime;
use crate::criteria::Skill;
use crate::domain::{Agent, Conversation, Domain, Offer, Queue, State, Touchpoint};
use crate::view::{AgentView, DomainSummary, HoldingView, OfferView, QueueView, TouchpointView};

impl Domain {
    /// Whether the domain's own facts are as shown.
    pub(crate) fn is_summary(&self, view: &DomainSummary, now: LogTime) -> bool {
        self.is_still(view) && self.is_pending(now) == view.pending
    }

    /// The same but for what time alone changes.
    pub(crate) fn is_still(&self, view: &DomainSummary) -> bool {
        let DomainSummary { id, account, version, settings, sequence, quarantined, pending: _, schedules } =
            view;
        self.id == *id
            && self.account == *account
            && self.version == *version
            && self.sequence == *sequence
            && self.quarantined == *quarantined
            && self.settings == *settings
            && self.schedules == *schedules
    }

    /// Whether a queue is as shown.
    pub(crate) fn is_queue(&self, queue: &Queue, view: &QueueView) -> bool {
        let QueueView {
            id,
            version,
            settings,
            paused,
            agents,
            staffed,
            waiting,
            inbox,
            longest_since,
            policy,
            hours,
        } = view;
        let figures = self.queue_figures(queue);
        queue.no.id(self.id) == *id
            && queue.version == *version
            && queue.paused == *paused
            && figures == (*agents, *staffed, *waiting, *inbox, *longest_since)
            && queue.settings == *settings
            && queue.policies.is_like(policy)
            && match (queue.hours.as_deref(), hours) {
                (Some(ours), Some(shown)) => ours.is_like(shown),
                (None, None) => true,
                _ => false,
            }
    }

    /// Whether a touchpoint is as shown.
    pub(crate) fn is_touchpoint(&self, touchpoint: &Touchpoint, view: &TouchpointView) -> bool {
        let TouchpointView { id, version, settings, criteria } = view;
        touchpoint.no.id(self.id) == *id
            && touchpoint.version == *version
            && touchpoint.settings == *settings
            && self.criteria_view(&touchpoint.criteria) == *criteria
    }

    /// Whether an agent is as shown.
    pub(crate) fn is_agent(&self, agent: &Agent, view: &AgentView) -> bool {
        let AgentView {
            id,
            version,
            settings,
            intent,
            intent_by,
            lease,
            epoch,
            load,
            offers,
            holdings,
            misses,
            idle_since,
            last_offer,
            held_for,
            skills,
            paced_until,
            idle_at,
            devices,
            forced,
            overdraft,
            returns_at,
        } = view;
        let live = |no: &crate::domain::ConvNo| self.conversations.get(no);
        agent.no.id(self.id) == *id
            && agent.version == *version
            && agent.load == *load
            && agent.lease == *lease
            && agent.epoch == *epoch
            && agent.misses == *misses
            && agent.idle_since == *idle_since
            && agent.last_offer == *last_offer
            && agent.hold.map(|(no, until)| (no.id(self.id), until)) == *held_for
            && same(agent.offers.iter().filter_map(live).filter(|c| c.offer.is_some()), offers, |c, view| {
                c.offer_to(agent.no).is_some_and(|offer| self.is_offer(c, offer, view))
            })
            && same(agent.holdings.iter().filter_map(live), holdings, |c, view| self.is_holding(c, view))
            && agent.intent == *intent
            && agent.intent_by == *intent_by
            && agent.settings == *settings
            && self.are_skills(agent, skills)
            && agent.paced_until() == *paced_until
            && agent.index.0.idle_at == *idle_at
            && agent.forced == *forced
            && agent.on_devices() == *devices
            && self.shown_overdraft(agent) == *overdraft
            && self.shown_return(agent) == *returns_at
    }

    fn are_skills(&self, agent: &Agent, view: &[Skill]) -> bool {
        let has = |shown: &Skill| {
            self.skill(&shown.name).is_some_and(|skill| agent.skills.contains(&(skill, shown.level)))
        };
        agent.skills.len() == view.len() && view.iter().all(has)
    }

    fn is_holding(&self, held: &Conversation, view: &HoldingView) -> bool {
        let HoldingView { conversation, channel, weight, wrapping, idle } = view;
        held.no.id(self.id) == *conversation
            && held.channel == *channel
            && held.weight == *weight
            && matches!(held.state, State::Wrapping(_)) == *wrapping
            && held.handled.idle.is_some() == *idle
    }

    pub(crate) fn is_offer(&self, conversation: &Conversation, offer: &Offer, view: &OfferView) -> bool {
        let OfferView {
            id,
            conversation: of,
            agent,
            queue,
            weight,
            accept,
            made_at,
            deadline,
            transfer,
            connecting,
        } = view;
        offer.id(self.id) == *id
            && conversation.no.id(self.id) == *of
            && offer.agent.id(self.id) == *agent
            && offer.queue.map(|queue| queue.id(self.id)) == *queue
            && offer.weight == *weight
            && conversation.accept == *accept
            && offer.made_at == *made_at
            && offer.deadline == *deadline
            && offer.transfer == *transfer
            && offer.connecting == *connecting
    }
}

/// Whether both have as many, and each is like its counterpart.
pub(crate) fn same<A, B>(ours: impl Iterator<Item = A>, shown: &[B], like: impl Fn(A, &B) -> bool) -> bool {
    let mut shown = shown.iter();
    for one in ours {
        if !shown.next().is_some_and(|other| like(one, other)) {
            return false;
        }
    }
    shown.next().is_none()
}
