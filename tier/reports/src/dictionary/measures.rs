//! The table of all measures. The live view, the API, exports, the report builder and the data dictionary use it.

use super::measure::{Definition, Formula::*};
use super::{GoodDirection, Series::*, Unit};
use texts::text;

/// Each entry has the ID, the unit, the good direction and the formula. The catalogues of texts have the title and the
/// definition, as `measure.ID.title` and `measure.ID.formula`.
macro_rules! measures {
    ($($name:ident = $word:literal, $unit:ident, $good:ident, $formula:expr;)*) => {
        words! {
            /// A metric that reports can show.
            #[derive(Hash, ts_rs::TS, strum::VariantArray)]
            #[ts(rename = "ReportMeasure")]
            pub enum Measure { $($name = $word),* }
        }

        impl Measure {
            pub(super) fn definition(self) -> Definition {
                match self {
                    $(Self::$name => Definition {
                        unit: Unit::$unit,
                        good: GoodDirection::$good,
                        formula: $formula,
                        title: text!("measure.", $word, ".title"),
                        in_words: text!("measure.", $word, ".formula"),
                    }),*
                }
            }
        }
    };
}

measures! {
    Arrived = "arrived", Count, Neither, Count(Leg);
    Conversations = "conversations", Count, Neither, Count(FirstLeg);
    Answered = "answered", Count, Up, Count(Answered);
    Abandoned = "abandoned", Count, Down, Count(Abandoned);
    ShortAbandons = "short_abandons", Count, Neither, Sum(IsShortAbandon);
    Overflowed = "overflowed", Count, Down, Sum(IsOverflow);
    Transferred = "transferred", Count, Neither, Count(Transferred);
    Open = "open", Count, Neither, Count(Open);
    Uncertain = "uncertain", Count, Neither, Count(HasGap);
    InTime = "in_time", Count, Up, Sum(IsInTime);
    ServiceLevel = "service_level", Share, Up, Mean(Service);
    ServiceTarget = "service_target", Share, Neither, MeanPercent(ServiceTarget);
    Abandonment = "abandonment", Share, Down, Share(Abandoned, Leg);

    Inbound = "inbound", Count, Neither, Count(Inbound);
    InboundAnswered = "inbound_answered", Count, Up, Count(InboundAnswered);
    InboundAbandoned = "inbound_abandoned", Count, Down, Count(InboundAbandoned);
    InboundAbandonment = "inbound_abandonment", Share, Down, Share(InboundAbandoned, Inbound);
    InboundAnswerMeanMs = "inbound_answer_mean_ms", Ms, Down, Mean(InboundAnswerWait);
    InboundWaitMeanMs = "inbound_wait_mean_ms", Ms, Down, Mean(InboundWait);
    InboundWaitP50Ms = "inbound_wait_p50_ms", Ms, Down, Percentile(InboundWait, 50);
    InboundWaitP90Ms = "inbound_wait_p90_ms", Ms, Down, Percentile(InboundWait, 90);
    InboundWaitMaxMs = "inbound_wait_max_ms", Ms, Down, Max(InboundWait);

    WaitMeanMs = "wait_mean_ms", Ms, Down, Mean(Wait);
    WaitP50Ms = "wait_p50_ms", Ms, Down, Percentile(Wait, 50);
    WaitP90Ms = "wait_p90_ms", Ms, Down, Percentile(Wait, 90);
    WaitP95Ms = "wait_p95_ms", Ms, Down, Percentile(Wait, 95);
    WaitMaxMs = "wait_max_ms", Ms, Down, Max(Wait);
    AnswerMeanMs = "answer_mean_ms", Ms, Down, Mean(AnswerWait);
    AbandonMeanMs = "abandon_mean_ms", Ms, Neither, Mean(AbandonWait);

    Handled = "handled", Count, Neither, Count(Handling);
    HandlingMs = "handling_ms", Ms, Neither, Sum(Handling);
    HandlingMeanMs = "handling_mean_ms", Ms, Down, Mean(Handling);
    HandlingP50Ms = "handling_p50_ms", Ms, Down, Percentile(Handling, 50);
    HandlingP90Ms = "handling_p90_ms", Ms, Down, Percentile(Handling, 90);
    SharedHandlingMeanMs = "shared_handling_mean_ms", Ms, Down, Mean(SharedHandling);
    WrapUpMeanMs = "wrap_up_mean_ms", Ms, Down, Mean(WrapUp);
    Calls = "calls", Count, Neither, Count(Talk);
    TalkMs = "talk_ms", Ms, Neither, Sum(Talk);
    TalkMeanMs = "talk_mean_ms", Ms, Neither, Mean(Talk);
    HoldMeanMs = "hold_mean_ms", Ms, Down, Mean(Hold);
    CallsWithoutAudio = "calls_without_audio", Count, Down, Count(MissingAudio);
    CustomerLoss = "customer_loss", Share, Down, Ratio(CustomerLostPackets, CustomerPackets);
    CustomerJitter = "customer_jitter", Number, Down, Mean(CustomerJitter);
    CustomerRoundTrip = "customer_round_trip", Number, Down, Mean(CustomerRoundTrip);
    AgentLoss = "agent_loss", Share, Down, Ratio(AgentLostPackets, AgentPackets);
    AgentJitter = "agent_jitter", Number, Down, Mean(AgentJitter);
    AgentRoundTrip = "agent_round_trip", Number, Down, Mean(AgentRoundTrip);

    FirstReplyMeanMs = "first_reply_mean_ms", Ms, Down, Mean(FirstReply);
    FirstReplyP50Ms = "first_reply_p50_ms", Ms, Down, Percentile(FirstReply, 50);
    FirstReplyP90Ms = "first_reply_p90_ms", Ms, Down, Percentile(FirstReply, 90);
    FirstReplyAcceptedMeanMs = "first_reply_accepted_mean_ms", Ms, Down, Mean(ReplyAfterAccepting);
    NoReply = "no_reply", Count, Down, Sum(IsUnreplied);
    ResolutionMeanMs = "resolution_mean_ms", Ms, Down, Mean(Resolution);
    ResolutionP50Ms = "resolution_p50_ms", Ms, Down, Percentile(Resolution, 50);
    ResolutionP90Ms = "resolution_p90_ms", Ms, Down, Percentile(Resolution, 90);

    Offers = "offers", Count, Neither, Count(Offer);
    Accepted = "accepted", Count, Up, Count(Accepted);
    Declined = "declined", Count, Down, Count(Declined);
    Missed = "missed", Count, Down, Count(Missed);
    Acceptance = "acceptance", Share, Up, Share(Accepted, DecidedOffer);

    PresenceMs = "presence_ms", Ms, Neither, Sum(Online);
    BusyMs = "busy_ms", Ms, Neither, Sum(Busy);
    IdleMs = "idle_ms", Ms, Neither, Sum(Idle);
    PaidMs = "paid_ms", Ms, Neither, Sum(Paid);
    ProductiveMs = "productive_ms", Ms, Neither, Sum(Productive);
    OverrunMs = "overrun_ms", Ms, Down, Sum(Overrun);
    Occupancy = "occupancy", Share, Neither, Ratio(Busy, BusyOrIdle);
    Concurrency = "concurrency", Number, Neither, Ratio(Held, Busy);
    Load = "load", Share, Neither, Ratio(Points, Capacity);

    Messages = "messages", Count, Neither, Count(Message);
    CustomerMessages = "customer_messages", Count, Neither, Count(CustomerMessage);
    AgentMessages = "agent_messages", Count, Neither, Count(AgentMessage);
    BotMessages = "bot_messages", Count, Neither, Count(BotMessage);
    EarlierMessages = "earlier_messages", Count, Neither, Count(EarlierMessage);
    FileMessages = "file_messages", Count, Neither, Count(FileMessage);
    ReplyMeanMs = "reply_mean_ms", Ms, Down, Mean(Reply);
    ReplyP50Ms = "reply_p50_ms", Ms, Down, Percentile(Reply, 50);
    ReplyP90Ms = "reply_p90_ms", Ms, Down, Percentile(Reply, 90);
    Deliveries = "deliveries", Count, Neither, Count(ProviderMessage);
    FailedDeliveries = "failed_deliveries", Count, Down, Count(FailedMessage);
    FailureRate = "failure_rate", Share, Down, Share(FailedMessage, ProviderMessage);

    Ratings = "ratings", Count, Neither, Count(Score);
    RatingMean = "rating_mean", Number, Up, Mean(Score);
    PositiveRatings = "positive_ratings", Count, Up, Count(Positive);
    NegativeRatings = "negative_ratings", Count, Down, Count(Negative);
    Satisfaction = "satisfaction", Share, Up, Share(Positive, Score);
    RatingRequests = "rating_requests", Count, Neither, Count(Request);
    ResponseRate = "response_rate", Share, Up, Share(AnsweredRequest, Request);

    Runs = "runs", Count, Neither, Count(Run);
    RunsAssigned = "runs_assigned", Count, Neither, Count(RunAssigned);
    RunsClosed = "runs_closed", Count, Neither, Count(RunClosed);
    RunsFallback = "runs_fallback", Count, Down, Count(RunFallback);
    RunsLeft = "runs_left", Count, Down, Count(RunLeft);
    FlowMeanMs = "flow_mean_ms", Ms, Down, Mean(InFlow);
    BotTalks = "bot_talks", Count, Neither, Count(WithBot);
    BotSolved = "bot_solved", Count, Up, Count(BotSolved);
    BotHandedOver = "bot_handed_over", Count, Neither, Count(BotHandedOver);
    BotLeft = "bot_left", Count, Down, Count(BotLeft);
    BotFailed = "bot_failed", Count, Down, Count(BotFailed);
    BotSolvedRate = "bot_solved_rate", Share, Up, Share(BotSolved, WithBot);
    BotMeanMs = "bot_mean_ms", Ms, Neither, Mean(WithBot);

    CasesCreated = "cases_created", Count, Neither, Count(NewCase);
    CasesSolved = "cases_solved", Count, Up, Count(Solution);
    CasesReopened = "cases_reopened", Count, Down, Count(Reopened);
    Backlog = "backlog", Number, Down, HourlyMean(Unsolved);
    OverdueBacklog = "overdue_backlog", Number, Down, HourlyMean(Overdue);
    ReopenRate = "reopen_rate", Share, Down, Share(Reopened, Solution);
    FirstContactResolution = "first_contact_resolution", Share, Up, Share(FirstContact, Solution);
    CaseResolutionMeanMs = "case_resolution_mean_ms", Ms, Down, Mean(CaseResolution);
    CaseResolutionP50Ms = "case_resolution_p50_ms", Ms, Down, Percentile(CaseResolution, 50);
    CaseResolutionP90Ms = "case_resolution_p90_ms", Ms, Down, Percentile(CaseResolution, 90);
    SlaTargets = "sla_targets", Count, Neither, Count(SlaResult);
    SlaMissed = "sla_missed", Count, Down, Count(SlaMissed);
    SlaAttainment = "sla_attainment", Share, Up, Share(SlaMet, SlaResult);

    QualityReviews = "quality_reviews", Count, Neither, Count(ReviewPoints);
    QualityScore = "quality_score", Share, Up, Ratio(ReviewPoints, PossibleReviewPoints);
    QualityPassRate = "quality_pass_rate", Share, Up, Share(PassedReview, ReviewPoints);
    CriticalFailures = "critical_failures", Count, Down, Count(CriticalFailure);
    Appeals = "appeals", Count, Neither, Count(AppealedReview);
    ReviewsRescored = "reviews_rescored", Count, Neither, Count(RescoredReview);

    Adherence = "adherence", Share, Up, Ratio(Adhering, Scheduled);
    Conformance = "conformance", Share, Neither, Ratio(Worked, PlannedWork);
    ScheduledMs = "scheduled_ms", Ms, Neither, Sum(Scheduled);
    OutOfAdherenceMs = "out_of_adherence_ms", Ms, Down, Sum(OutOfAdherence);
    PlannedWorkMs = "planned_work_ms", Ms, Neither, Sum(PlannedWork);
    WorkedMs = "worked_ms", Ms, Neither, Sum(Worked);
    UnknownStatusMs = "unknown_status_ms", Ms, Neither, Sum(UnknownStatus);

    ForecastVolume = "forecast_volume", Count, Neither, Sum(ForecastVolume);
    ActualVolume = "actual_volume", Count, Neither, Sum(ActualVolume);
    ActualToForecast = "actual_to_forecast", Share, Neither, Ratio(ActualVolume, ForecastVolume);
    ForecastError = "forecast_error", Share, Down, Ratio(ForecastError, ActualVolume);
}
