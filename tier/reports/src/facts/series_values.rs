//! Extracts the series values of an offer, message, rating, flow run, bot session, solved case, SLA target, count of the
//! backlog or quality review.

use super::Values;
use super::source::Observed;
use crate::dictionary::Series;
use messages::reporting::facts::quality_scores::BASIS_POINTS_MAX;

record! {
    pub struct Offer { outcome: String }
}

impl Observed for Offer {
    const COLUMNS: &str = "f.outcome";

    fn observe(&self, values: &mut Values) {
        values.count(Series::Offer, true);
        let decision = match self.outcome.as_str() {
            "accepted" => Series::Accepted,
            "declined" => Series::Declined,
            "missed" => Series::Missed,
            _ => return,
        };
        values.count(decision, true);
        values.count(Series::DecidedOffer, true);
    }
}

record! {
    /// A message without its text.
    pub struct Message {
        author: String,
        pub(crate) is_earlier: bool,
        pub(crate) has_file: bool,
        pub(crate) reply_ms: Option<i64>,
        has_provider: bool,
        failure: String,
    }
}

impl Observed for Message {
    const COLUMNS: &str = "f.author, f.is_earlier, f.has_file, f.reply_ms, f.has_provider, f.failure";

    fn observe(&self, values: &mut Values) {
        values.count(Series::Message, true);
        values.count(Series::CustomerMessage, self.author == "customer");
        values.count(Series::AgentMessage, self.author == "agent");
        values.count(Series::BotMessage, self.author == "bot");
        values.count(Series::EarlierMessage, self.is_earlier);
        values.count(Series::FileMessage, self.has_file);
        values.add(Series::Reply, self.reply_ms);
        values.count(Series::ProviderMessage, self.has_provider);
        values.count(Series::FailedMessage, !self.failure.is_empty());
    }
}

record! {
    pub struct Rating { score: i64 }
}

impl Observed for Rating {
    const COLUMNS: &str = "f.score";

    fn observe(&self, values: &mut Values) {
        values.add(Series::Score, self.score);
        values.count(Series::Positive, self.score >= 4);
        values.count(Series::Negative, self.score <= 2);
    }
}

record! {
    pub struct Survey { score: Option<i64> }
}

impl Observed for Survey {
    const COLUMNS: &str = "(SELECT score FROM rating WHERE rating.conversation = f.conversation)";

    fn observe(&self, values: &mut Values) {
        values.count(Series::Request, true);
        values.count(Series::AnsweredRequest, self.score.is_some());
    }
}

record! {
    pub struct Journey { outcome: String, began_at: i64, ended_at: Option<i64>, queued_at: Option<i64> }
}

impl Observed for Journey {
    const COLUMNS: &str = "f.outcome, f.began_at, f.ended_at, l.waiting_at";

    fn observe(&self, values: &mut Values) {
        values.count(Series::Run, true);
        values.count(Series::RunAssigned, self.outcome == "assigned");
        values.count(Series::RunClosed, self.outcome == "closed");
        values.count(Series::RunFallback, self.outcome == "fallback");
        values.count(Series::RunLeft, self.outcome == "left");
        let left_at = self.ended_at.into_iter().chain(self.queued_at).min();
        values.add(Series::InFlow, left_at.map(|left_at| left_at - self.began_at));
    }
}

record! {
    pub struct BotTalk { outcome: String, duration_ms: i64 }
}

impl Observed for BotTalk {
    const COLUMNS: &str = "f.outcome, f.ended_at - f.began_at";

    fn observe(&self, values: &mut Values) {
        values.add(Series::WithBot, self.duration_ms);
        values.count(Series::BotSolved, self.outcome == "solved");
        values.count(Series::BotHandedOver, self.outcome == "handed_over");
        values.count(Series::BotLeft, self.outcome == "left");
        values.count(Series::BotFailed, self.outcome == "failed");
    }
}

record! {
    pub struct Solution { resolution_ms: i64, is_first_contact: bool, is_reopened: bool }
}

impl Observed for Solution {
    const COLUMNS: &str = "f.resolution_ms, f.is_first_contact, f.is_reopened";

    fn observe(&self, values: &mut Values) {
        values.count(Series::Solution, true);
        values.count(Series::Reopened, self.is_reopened);
        values.add(Series::CaseResolution, (!self.is_reopened).then_some(self.resolution_ms));
        values.count(Series::FirstContact, self.is_first_contact && !self.is_reopened);
    }
}

record! {
    pub struct SlaResult { is_met: bool }
}

impl Observed for SlaResult {
    const COLUMNS: &str = "f.is_met";

    fn observe(&self, values: &mut Values) {
        values.count(Series::SlaResult, true);
        values.count(if self.is_met { Series::SlaMet } else { Series::SlaMissed }, true);
    }
}

record! {
    pub struct BacklogHour { unsolved: i64, overdue: i64 }
}

impl Observed for BacklogHour {
    const COLUMNS: &str = "f.unsolved, f.overdue";

    fn observe(&self, values: &mut Values) {
        values.add(Series::Unsolved, self.unsolved);
        values.add(Series::Overdue, self.overdue);
    }
}

record! {
    pub struct QualityScore {
        basis_points: i64,
        is_passed: bool,
        has_critical_failure: bool,
        is_appealed: bool,
        is_rescored: bool,
    }
}

impl Observed for QualityScore {
    const COLUMNS: &str = "f.basis_points, f.is_passed, f.has_critical_failure, f.is_appealed, f.is_rescored";

    fn observe(&self, values: &mut Values) {
        values.add(Series::ReviewPoints, self.basis_points);
        values.add(Series::PossibleReviewPoints, BASIS_POINTS_MAX);
        values.count(Series::PassedReview, self.is_passed);
        values.count(Series::CriticalFailure, self.has_critical_failure);
        values.count(Series::AppealedReview, self.is_appealed);
        values.count(Series::RescoredReview, self.is_rescored);
    }
}
