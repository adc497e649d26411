//! Data sets: the measures and dimensions that go together.

use super::{Dimension, Measure};
use crate::Language;
use strum::VariantArray;
use texts::text;

words! {
    /// The subject of a query.
    #[derive(Hash, ts_rs::TS, VariantArray)]
    #[ts(rename = "ReportDataSet")]
    pub enum DataSet {
        Legs = "legs",
        Agents = "agents",
        Traffic = "traffic",
        Ratings = "ratings",
        Flows = "flows",
        Deliveries = "deliveries",
        Cases = "cases",
        Quality = "quality",
        Adherence = "adherence",
        Forecasts = "forecasts",
    }
}

impl DataSet {
    /// Every data set.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// The title that screens and files show.
    #[must_use]
    pub fn title(self, language: Language) -> &'static str {
        let text = match self {
            Self::Legs => text!("data_set.legs.title"),
            Self::Agents => text!("data_set.agents.title"),
            Self::Traffic => text!("data_set.traffic.title"),
            Self::Ratings => text!("data_set.ratings.title"),
            Self::Flows => text!("data_set.flows.title"),
            Self::Deliveries => text!("data_set.deliveries.title"),
            Self::Cases => text!("data_set.cases.title"),
            Self::Quality => text!("data_set.quality.title"),
            Self::Adherence => text!("data_set.adherence.title"),
            Self::Forecasts => text!("data_set.forecasts.title"),
        };
        text.in_language(language)
    }

    /// A one-sentence description.
    #[must_use]
    pub fn about(self, language: Language) -> &'static str {
        let text = match self {
            Self::Legs => text!("data_set.legs.about"),
            Self::Agents => text!("data_set.agents.about"),
            Self::Traffic => text!("data_set.traffic.about"),
            Self::Ratings => text!("data_set.ratings.about"),
            Self::Flows => text!("data_set.flows.about"),
            Self::Deliveries => text!("data_set.deliveries.about"),
            Self::Cases => text!("data_set.cases.about"),
            Self::Quality => text!("data_set.quality.about"),
            Self::Adherence => text!("data_set.adherence.about"),
            Self::Forecasts => text!("data_set.forecasts.about"),
        };
        text.in_language(language)
    }

    /// The measures that a query of this data set can use.
    #[must_use]
    pub fn measures(self) -> &'static [Measure] {
        use Measure::*;
        match self {
            Self::Legs => &[
                Arrived,
                Conversations,
                Answered,
                Abandoned,
                ShortAbandons,
                Overflowed,
                Transferred,
                Open,
                Uncertain,
                InTime,
                ServiceLevel,
                ServiceTarget,
                Abandonment,
                Inbound,
                InboundAnswered,
                InboundAbandoned,
                InboundAbandonment,
                InboundAnswerMeanMs,
                InboundWaitMeanMs,
                InboundWaitP50Ms,
                InboundWaitP90Ms,
                InboundWaitMaxMs,
                WaitMeanMs,
                WaitP50Ms,
                WaitP90Ms,
                WaitP95Ms,
                WaitMaxMs,
                AnswerMeanMs,
                AbandonMeanMs,
                Handled,
                HandlingMs,
                HandlingMeanMs,
                HandlingP50Ms,
                HandlingP90Ms,
                SharedHandlingMeanMs,
                WrapUpMeanMs,
                Calls,
                TalkMs,
                TalkMeanMs,
                HoldMeanMs,
                CallsWithoutAudio,
                CustomerLoss,
                CustomerJitter,
                CustomerRoundTrip,
                AgentLoss,
                AgentJitter,
                AgentRoundTrip,
                FirstReplyMeanMs,
                FirstReplyP50Ms,
                FirstReplyP90Ms,
                FirstReplyAcceptedMeanMs,
                NoReply,
                ResolutionMeanMs,
                ResolutionP50Ms,
                ResolutionP90Ms,
            ],
            Self::Agents => &[
                Answered,
                Transferred,
                Open,
                Handled,
                HandlingMs,
                HandlingMeanMs,
                HandlingP50Ms,
                HandlingP90Ms,
                SharedHandlingMeanMs,
                WrapUpMeanMs,
                Calls,
                TalkMs,
                TalkMeanMs,
                HoldMeanMs,
                CallsWithoutAudio,
                CustomerLoss,
                CustomerJitter,
                CustomerRoundTrip,
                AgentLoss,
                AgentJitter,
                AgentRoundTrip,
                FirstReplyMeanMs,
                FirstReplyP50Ms,
                FirstReplyP90Ms,
                FirstReplyAcceptedMeanMs,
                NoReply,
                ResolutionMeanMs,
                ResolutionP50Ms,
                ResolutionP90Ms,
                Offers,
                Accepted,
                Declined,
                Missed,
                Acceptance,
                PresenceMs,
                BusyMs,
                IdleMs,
                PaidMs,
                ProductiveMs,
                OverrunMs,
                Occupancy,
                Concurrency,
                Load,
                AgentMessages,
                ReplyMeanMs,
                ReplyP50Ms,
                ReplyP90Ms,
                Ratings,
                RatingMean,
                Satisfaction,
                QualityReviews,
                QualityScore,
            ],
            Self::Traffic => &[
                Messages,
                CustomerMessages,
                AgentMessages,
                BotMessages,
                EarlierMessages,
                FileMessages,
                ReplyMeanMs,
                ReplyP50Ms,
                ReplyP90Ms,
            ],
            Self::Ratings => &[
                Ratings,
                RatingMean,
                PositiveRatings,
                NegativeRatings,
                Satisfaction,
                RatingRequests,
                ResponseRate,
            ],
            Self::Flows => &[
                Runs,
                RunsAssigned,
                RunsClosed,
                RunsFallback,
                RunsLeft,
                FlowMeanMs,
                BotTalks,
                BotSolved,
                BotHandedOver,
                BotLeft,
                BotFailed,
                BotSolvedRate,
                BotMeanMs,
            ],
            Self::Deliveries => &[Deliveries, FailedDeliveries, FailureRate],
            Self::Cases => &[
                CasesCreated,
                CasesSolved,
                CasesReopened,
                Backlog,
                OverdueBacklog,
                ReopenRate,
                FirstContactResolution,
                CaseResolutionMeanMs,
                CaseResolutionP50Ms,
                CaseResolutionP90Ms,
                SlaTargets,
                SlaMissed,
                SlaAttainment,
            ],
            Self::Quality => &[
                QualityReviews,
                QualityScore,
                QualityPassRate,
                CriticalFailures,
                Appeals,
                ReviewsRescored,
                Ratings,
                RatingMean,
                Satisfaction,
            ],
            Self::Adherence => &[
                Adherence,
                Conformance,
                ScheduledMs,
                OutOfAdherenceMs,
                PlannedWorkMs,
                WorkedMs,
                UnknownStatusMs,
            ],
            Self::Forecasts => &[ForecastVolume, ActualVolume, ActualToForecast, ForecastError],
        }
    }

    /// Whether it can be grouped and filtered by a dimension.
    #[must_use]
    pub fn has(self, dimension: Dimension) -> bool {
        use Dimension::*;
        let own: &[Dimension] = match self {
            Self::Legs => {
                &[Queue, Agent, Team, Channel, Touchpoint, Direction, Priority, Outcome, Disposition, Tag]
            }
            Self::Agents => &[Queue, Agent, Team, Channel, Touchpoint, DeclineReason, Presence],
            Self::Traffic => &[Queue, Agent, Team, Channel, Touchpoint, Direction, Author],
            Self::Ratings => &[Queue, Agent, Team, Channel, Touchpoint, Score],
            Self::Flows => &[Queue, Channel, Touchpoint, Outcome, Flow, Bot],
            Self::Deliveries => &[Queue, Agent, Team, Channel, Touchpoint, Author, Cause],
            Self::Cases => {
                &[Queue, Agent, Team, Channel, Touchpoint, Priority, Company, Field, SlaPolicy, SlaTarget]
            }
            Self::Quality => &[Queue, Agent, Team, Channel, Touchpoint],
            Self::Adherence => &[Queue, Agent, Team],
            Self::Forecasts => &[Queue, Channel],
        };
        let is_counted_hourly = matches!(self, Self::Adherence | Self::Forecasts);
        if is_counted_hourly && matches!(dimension, QuarterHour | HalfHour) {
            return false;
        }
        dimension.is_time() || own.contains(&dimension)
    }
}
