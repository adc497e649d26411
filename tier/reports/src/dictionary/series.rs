//! A series is a raw value that is taken from each fact, such as its wait. Aggregates keep the count and sum of each.

use messages::reporting::facts::Fact;
use strum::VariantArray;

/// A fact gives a series one value, or none if it does not apply or is not known. Times are in milliseconds, and a series
/// that is only counted has the value 1. Increase `aggregates::FORMAT` when you change this list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub(crate) enum Series {
    Leg,
    FirstLeg,
    /// The first leg of a case.
    NewCase,
    Open,
    HasGap,
    Answered,
    Abandoned,
    /// 0 or 1, like the next six.
    IsShortAbandon,
    IsOverflow,
    IsUnreplied,
    IsInTime,
    IsInBusinessTime,
    /// Only legs that count towards the service level have a value.
    Service,
    BusinessService,
    /// The target percentage of such a leg.
    ServiceTarget,
    /// The one leg with which an inbound conversation counts.
    Inbound,
    InboundAnswered,
    InboundAbandoned,
    /// It includes the waits of the earlier legs.
    InboundWait,
    BusinessInboundWait,
    InboundAnswerWait,
    BusinessInboundAnswerWait,
    Transferred,
    Wait,
    BusinessWait,
    AnswerWait,
    BusinessAnswerWait,
    AbandonWait,
    Handling,
    SharedHandling,
    WrapUp,
    Talk,
    Hold,
    /// A call in which the audio of a side was missing.
    MissingAudio,
    /// The packets between the media server and the customer.
    CustomerPackets,
    CustomerLostPackets,
    CustomerJitter,
    CustomerRoundTrip,
    AgentPackets,
    AgentLostPackets,
    AgentJitter,
    AgentRoundTrip,
    FirstReply,
    BusinessFirstReply,
    ReplyAfterAccepting,
    Resolution,
    BusinessResolution,

    Offer,
    /// Accepted, declined or missed.
    DecidedOffer,
    Accepted,
    Declined,
    Missed,

    Online,
    Busy,
    Idle,
    BusyOrIdle,
    Paid,
    Productive,
    /// The time in a status beyond its expected length.
    Overrun,
    /// Conversations × time.
    Held,
    /// Points × time.
    Points,
    /// Capacity × time.
    Capacity,

    Message,
    CustomerMessage,
    AgentMessage,
    BotMessage,
    EarlierMessage,
    FileMessage,
    Reply,
    ProviderMessage,
    FailedMessage,

    Score,
    Positive,
    Negative,

    Request,
    AnsweredRequest,

    Run,
    RunAssigned,
    RunClosed,
    RunFallback,
    RunLeft,
    InFlow,

    WithBot,
    BotSolved,
    BotHandedOver,
    BotLeft,
    BotFailed,

    Solution,
    Reopened,
    /// Only a solution that has lasted has a value.
    CaseResolution,
    FirstContact,

    SlaResult,
    SlaMet,
    SlaMissed,

    /// The number of such cases at the start of an hour.
    Unsolved,
    Overdue,

    /// The basis points that a quality review gave.
    ReviewPoints,
    /// Those that it could have given.
    PossibleReviewPoints,
    PassedReview,
    CriticalFailure,
    AppealedReview,
    RescoredReview,

    /// The time in shifts in which the agent's status is known.
    Scheduled,
    Adhering,
    OutOfAdherence,
    PlannedWork,
    Worked,
    UnknownStatus,

    ForecastVolume,
    ActualVolume,
    /// The absolute difference between those two.
    ForecastError,
}

impl Series {
    /// The series of a kind of fact, in stored order. Every such fact has a value for the first one.
    pub(crate) fn of(fact: Fact) -> &'static [Self] {
        let (first, last) = match fact {
            Fact::Leg => (Self::Leg, Self::BusinessResolution),
            Fact::Offer => (Self::Offer, Self::Missed),
            Fact::Presence => (Self::Online, Self::Capacity),
            Fact::Traffic => (Self::Message, Self::FailedMessage),
            Fact::Rating => (Self::Score, Self::Negative),
            Fact::Survey => (Self::Request, Self::AnsweredRequest),
            Fact::Journey => (Self::Run, Self::InFlow),
            Fact::BotTalk => (Self::WithBot, Self::BotFailed),
            Fact::Solution => (Self::Solution, Self::FirstContact),
            Fact::SlaResult => (Self::SlaResult, Self::SlaMissed),
            Fact::Backlog => (Self::Unsolved, Self::Overdue),
            Fact::QualityScore => (Self::ReviewPoints, Self::RescoredReview),
            Fact::Adherence => (Self::Scheduled, Self::UnknownStatus),
            Fact::Forecast => (Self::ForecastVolume, Self::ForecastError),
        };
        &Self::VARIANTS[first as usize..=last as usize]
    }

    pub(crate) fn fact(self) -> Fact {
        let has = |fact: &Fact| Self::of(*fact).contains(&self);
        Fact::ALL.into_iter().find(has).expect("every series is within a fact's range")
    }

    /// The series that counts every fact of the same kind.
    pub(crate) fn every_fact(self) -> Self {
        Self::of(self.fact())[0]
    }

    /// Whether aggregates keep its histogram and its maximum too.
    pub(crate) fn has_distribution(self) -> bool {
        use Series::*;
        matches!(
            self,
            Wait | BusinessWait
                | InboundWait
                | BusinessInboundWait
                | Handling
                | FirstReply
                | BusinessFirstReply
                | Resolution
                | BusinessResolution
                | Reply
                | CaseResolution
        )
    }

    pub(crate) fn in_business_time(self) -> Self {
        match self {
            Self::IsInTime => Self::IsInBusinessTime,
            Self::Service => Self::BusinessService,
            Self::Wait => Self::BusinessWait,
            Self::AnswerWait => Self::BusinessAnswerWait,
            Self::FirstReply => Self::BusinessFirstReply,
            Self::Resolution => Self::BusinessResolution,
            Self::InboundWait => Self::BusinessInboundWait,
            Self::InboundAnswerWait => Self::BusinessInboundAnswerWait,
            same => same,
        }
    }
}
