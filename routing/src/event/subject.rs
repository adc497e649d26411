//! Finds an event's subject and the desk to notify.

use super::{EventKind, Subject};
use crate::selection_reason::{Offered, Picked};
use crate::{AgentId, DomainId};

impl EventKind {
    /// What the event is about: the entity whose version it carries.
    #[must_use]
    pub fn subject(&self, domain: DomainId) -> Subject {
        match self {
            Self::DomainCreated
            | Self::DomainChanged
            | Self::ChannelRulesChanged { .. }
            | Self::HandlingChanged { .. }
            | Self::PaceChanged { .. }
            | Self::IdleTimeoutChanged { .. }
            | Self::CallbackChanged { .. }
            | Self::ScheduleChanged { .. }
            | Self::WeightBoundsChanged { .. }
            | Self::InterruptibleChanged { .. }
            | Self::DevicesChanged { .. }
            | Self::DeclineReasonsChanged { .. }
            | Self::Quarantined { .. } => Subject::Domain(domain),
            Self::QueueCreated(queue)
            | Self::QueueChanged(queue)
            | Self::QueueDeleted(queue)
            | Self::PolicyChanged { queue, .. }
            | Self::HoursChanged { queue, .. }
            | Self::RingChanged { queue, .. }
            | Self::QueueHours { queue, .. }
            | Self::QueuePaused { queue, .. } => Subject::Queue(*queue),
            Self::AgentCreated(agent)
            | Self::AgentChanged(agent)
            | Self::AgentDeleted(agent)
            | Self::SessionOpened { agent, .. }
            | Self::LeaseLost { agent, .. }
            | Self::SkillsChanged { agent, .. }
            | Self::PresenceForced { agent, .. }
            | Self::DeviceJoined { agent, .. }
            | Self::DeviceLeft { agent, .. }
            | Self::PresenceChanged { agent, .. } => Subject::Agent(*agent),
            Self::TouchpointCreated(touchpoint)
            | Self::TouchpointChanged(touchpoint)
            | Self::TouchpointCriteriaChanged { touchpoint, .. }
            | Self::TouchpointDeleted(touchpoint) => Subject::Touchpoint(*touchpoint),
            Self::Arrived { conversation, .. }
            | Self::Waiting { conversation, .. }
            | Self::OfferEnded { conversation, .. }
            | Self::Assigned { conversation, .. }
            | Self::Wrapping { conversation, .. }
            | Self::Released { conversation, .. }
            | Self::TransferStarted { conversation, .. }
            | Self::TransferFailed { conversation, .. }
            | Self::Reprioritised { conversation, .. }
            | Self::ArrivedFrom { conversation, .. }
            | Self::Recalled { conversation, .. }
            | Self::TransferRefused { conversation, .. }
            | Self::CriteriaChanged { conversation, .. }
            | Self::Relaxed { conversation, .. }
            | Self::RuleApplied { conversation, .. }
            | Self::Connecting { conversation, .. }
            | Self::IdleChanged { conversation, .. }
            | Self::WrapUpExtended { conversation, .. }
            | Self::CallbackRequested { conversation, .. }
            | Self::CallbackTried { conversation, .. }
            | Self::Resumed { conversation, .. }
            | Self::ConsultStarted { conversation, .. }
            | Self::Consulting { conversation, .. }
            | Self::ConsultEnded { conversation, .. }
            | Self::WeightChanged { conversation, .. }
            | Self::ContactEnded { conversation, .. }
            | Self::Overdrawn { conversation, .. }
            | Self::EnquiryStarted { conversation, .. }
            | Self::EnquiryTaken { conversation, .. }
            | Self::EnquiryEnded { conversation, .. }
            | Self::Ended { conversation, .. } => Subject::Conversation(*conversation),
            Self::Offered(offered) | Self::OfferedBecause(offered, _) => {
                Subject::Conversation(offered.conversation)
            }
            Self::ChangedBy { what, .. } | Self::SettingsChanged { of: what, .. } => *what,
        }
    }

    /// Whether it tells of a change of configuration that says nothing of who made it.
    #[must_use]
    pub fn is_configuration(&self) -> bool {
        matches!(
            self,
            Self::DomainChanged
                | Self::QueueCreated(_)
                | Self::QueueChanged(_)
                | Self::QueueDeleted(_)
                | Self::AgentCreated(_)
                | Self::AgentChanged(_)
                | Self::AgentDeleted(_)
                | Self::TouchpointCreated(_)
                | Self::TouchpointChanged(_)
                | Self::TouchpointDeleted(_)
        )
    }

    /// The offer that was made, if it is one, and why its agent, if the event says so.
    #[must_use]
    pub fn offered(&self) -> Option<(&Offered, Option<&Picked>)> {
        match self {
            Self::Offered(offered) => Some((offered, None)),
            Self::OfferedBecause(offered, picked) => Some((offered, Some(picked))),
            _ => None,
        }
    }

    /// The agent whose desk is notified, if any.
    #[must_use]
    pub fn desk(&self) -> Option<AgentId> {
        match self {
            Self::SessionOpened { agent, .. }
            | Self::LeaseLost { agent, .. }
            | Self::PresenceChanged { agent, .. }
            | Self::PresenceForced { agent, .. }
            | Self::DeviceJoined { agent, .. }
            | Self::DeviceLeft { agent, .. }
            | Self::AgentChanged(agent)
            | Self::AgentDeleted(agent)
            | Self::OfferEnded { agent, .. }
            | Self::Assigned { agent, .. }
            | Self::Wrapping { agent, .. }
            | Self::Connecting { agent, .. }
            | Self::IdleChanged { agent, .. }
            | Self::WrapUpExtended { agent, .. }
            | Self::Released { agent, .. } => Some(*agent),
            Self::Offered(offered) | Self::OfferedBecause(offered, _) => Some(offered.agent),
            // The desk of the agent who was asked knows by its answer, and by the end of its offer.
            Self::Consulting { owner, .. }
            | Self::ConsultEnded { owner, .. }
            | Self::EnquiryStarted { owner, .. }
            | Self::EnquiryTaken { owner, .. }
            | Self::EnquiryEnded { owner, .. } => Some(*owner),
            Self::Ended { agent, .. } => *agent,
Self::TransferFailed { report, .. } => report.as_ref().map(|(source, _)| *source),
            Self::WeightChanged { held, .. } => held.map(|(agent, _)| agent),
            // Every variant is listed, so that each new event needs a decision about notifying a desk.
            Self::DomainCreated
            | Self::DomainChanged
            | Self::Quarantined { .. }
            | Self::QueueCreated(_)
            | Self::QueueChanged(_)
            | Self::QueuePaused { .. }
            | Self::QueueDeleted(_)
            | Self::AgentCreated(_)
            | Self::TouchpointCreated(_)
            | Self::TouchpointChanged(_)
            | Self::TouchpointDeleted(_)
            | Self::Arrived { .. }
            | Self::Waiting { .. }
            | Self::TransferStarted { .. }
            | Self::Reprioritised { .. }
            | Self::ArrivedFrom { .. }
            | Self::Recalled { .. }
            | Self::TransferRefused { .. }
            | Self::SkillsChanged { .. }
            | Self::TouchpointCriteriaChanged { .. }
            | Self::CriteriaChanged { .. }
            | Self::Relaxed { .. }
            | Self::PolicyChanged { .. }
            | Self::RuleApplied { .. }
            | Self::ChannelRulesChanged { .. }
            | Self::HandlingChanged { .. }
            | Self::PaceChanged { .. }
            | Self::IdleTimeoutChanged { .. }
            | Self::ScheduleChanged { .. }
            | Self::HoursChanged { .. }
            | Self::CallbackChanged { .. }
            | Self::CallbackRequested { .. }
            | Self::CallbackTried { .. }
            | Self::Resumed { .. }
            | Self::ConsultStarted { .. }
            | Self::QueueHours { .. }
            | Self::RingChanged { .. }
            | Self::WeightBoundsChanged { .. }
            | Self::InterruptibleChanged { .. }
            | Self::DevicesChanged { .. }
            | Self::DeclineReasonsChanged { .. }
            | Self::SettingsChanged { .. }
            // The desk is notified of the events that follow.
            | Self::ChangedBy { .. }
            | Self::Overdrawn { .. }
            | Self::ContactEnded { .. } => None,
        }
    }
}
