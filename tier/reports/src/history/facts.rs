//! Facts that are built in memory and written to the store in bulk.

use super::bulk::{insert, row};
use channels::Channel;
use messages::cases::policy::TargetKind;
use messages::conversations::conversation::{Author, Origin};
use messages::organisation::statuses::Status;
use messages::reporting::facts::flow_runs::BotOutcome;
use messages::reporting::facts::{changes, offers};
use messages::{Result, Tx};
use std::ops::{Range, RangeInclusive};

row! {
    /// One wait and the work of one agent.
    pub struct Leg in "leg" {
        conversation: String,
        part: i64,
        queue: String,
        agent: String,
        channel: Channel,
        touchpoint: String,
        origin: Origin,
        priority: i64,
        target_ms: Option<i64>,
        target_percent: Option<i64>,
        short_abandon_ms: i64,
        waiting_at: i64,
        offered_at: Option<i64>,
        answered_at: Option<i64>,
        first_reply_at: Option<i64>,
        contact_ended_at: Option<i64>,
        ended_at: i64,
        outcome: &'static str,
        disposition: String,
        customer_messages: Option<i64>,
        agent_messages: Option<i64>,
        points: Option<i64>,
        shared_ms: Option<i64>,
        resolution_ms: Option<i64>,
        business_wait_ms: Option<i64>,
        business_reply_ms: Option<i64>,
        business_ms: Option<i64>,
        business_resolution_ms: Option<i64>,
    }
}

row! {
    /// An offer to an agent.
    pub struct Offer in "offer" {
        conversation: String,
        id: String,
        part: i64,
        queue: String,
        agent: String,
        is_from_colleague: bool,
        offered_at: i64,
        ended_at: i64,
        outcome: offers::Outcome,
        reason: &'static str,
    }
}

row! {
    /// A message, without its text.
    pub struct Traffic in "traffic" {
        conversation: String,
        number: i64,
        part: i64,
        touchpoint: String,
        channel: Channel,
        sent_at: i64,
        author: Author,
        is_earlier: bool,
        has_file: bool,
        reply_ms: Option<i64>,
        has_provider: bool,
        failure: &'static str,
    }
}

row! {
    /// A span in which an agent's presence stayed the same.
    pub struct Presence in "presence" {
        agent: String,
        number: i64,
        online: bool,
        intent: &'static str,
        reason: &'static str,
        began_at: i64,
        ended_at: i64,
        capacity: i64,
        expected_ms: Option<i64>,
        is_paid: Option<i64>,
        is_productive: Option<i64>,
    }
}

/// The points of an agent.
pub const CAPACITY: i64 = 100;

impl Presence {
    /// Takes the settings of its status, if that is one of a domain's own.
    pub fn apply_status(&mut self, statuses: &[Status]) {
        let status = statuses.iter().find(|status| status.reason == self.reason);
        self.expected_ms = status.and_then(Status::expected_ms);
        self.is_paid = status.map(|status| status.is_paid.into());
        self.is_productive = status.map(|status| status.is_productive.into());
    }

    /// Its number is negative, so it comes before the spans that the tier records from 1 on.
    pub fn past(agent: &str, intent: &'static str, reason: &'static str, time: Range<i64>) -> Self {
        Self {
            agent: agent.to_owned(),
            number: time.start - changes::ONWARDS,
            online: true,
            intent,
            reason,
            began_at: time.start,
            ended_at: time.end,
            capacity: CAPACITY,
            expected_ms: None,
            is_paid: None,
            is_productive: None,
        }
    }
}

row! {
    /// A span outside a queue's opening hours.
    pub struct Closure in "closure" { queue: String, began_at: i64, ended_at: i64 }
}

row! {
    /// A tag of a conversation.
    pub struct Tagging in "tagging" { conversation: String, name: String, tagged_at: i64 }
}

row! {
    /// A request for a rating.
    pub struct Survey in "survey" {
        conversation: String,
        agent: String,
        queue: String,
        touchpoint: String,
        channel: Channel,
        asked_at: i64,
    }
}

row! {
    /// A rating.
    pub struct Rating in "rating" {
        conversation: String,
        agent: String,
        queue: String,
        touchpoint: String,
        channel: Channel,
        score: i64,
        rated_at: i64,
    }
}

words! {
    /// The end of a run.
    pub enum JourneyOutcome { Assigned = "assigned", Closed = "closed", Fallback = "fallback", Left = "left" }
}

row! {
    /// A run of a flow.
    pub struct Journey in "journey" {
        conversation: String,
        flow: String,
        touchpoint: String,
        channel: Channel,
        began_at: i64,
        ended_at: i64,
        outcome: JourneyOutcome,
    }
}

row! {
    /// A bot session within a flow run.
    pub struct BotTalk in "bot_talk" {
        conversation: String,
        position: i64,
        flow: String,
        bot: String,
        touchpoint: String,
        channel: Channel,
        began_at: i64,
        ended_at: i64,
        outcome: BotOutcome,
    }
}

row! {
    /// The unsolved cases of a queue and channel at the start of an hour.
    pub struct BacklogHour in "backlog_hour" {
        began_at: i64,
        id: String,
        queue: String,
        channel: Channel,
        unsolved: i64,
        overdue: i64,
    }
}

row! {
    /// A solved case.
    pub struct Solution in "solution" {
        case_id: String,
        id: String,
        conversation: String,
        queue: String,
        agent: String,
        channel: Channel,
        touchpoint: String,
        priority: i64,
        company: String,
        fields: String,
        policy: String,
        happened_at: i64,
        resolution_ms: i64,
        is_first_contact: bool,
        is_reopened: bool,
    }
}

row! {
    /// An SLA target that was met or missed.
    pub struct SlaResult in "sla_result" {
        case_id: String,
        id: String,
        conversation: String,
        queue: String,
        agent: String,
        channel: Channel,
        touchpoint: String,
        priority: i64,
        company: String,
        fields: String,
        policy: String,
        happened_at: i64,
        target: TargetKind,
        is_met: bool,
    }
}

row! {
    /// The score of a quality review.
    pub struct QualityScore in "quality_score" {
        conversation: String,
        review: String,
        agent: String,
        queue: String,
        channel: Channel,
        ended_at: i64,
        basis_points: i64,
        is_passed: bool,
        has_critical_failure: bool,
        is_appealed: bool,
        is_rescored: bool,
    }
}

/// Facts of conversations that the store does not have.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "a list for each table")]
pub struct Facts {
    pub legs: Vec<Leg>,
    pub offers: Vec<Offer>,
    pub traffic: Vec<Traffic>,
    pub presence: Vec<Presence>,
    pub closures: Vec<Closure>,
    pub taggings: Vec<Tagging>,
    pub surveys: Vec<Survey>,
    pub ratings: Vec<Rating>,
    pub journeys: Vec<Journey>,
    pub bot_talks: Vec<BotTalk>,
    pub solutions: Vec<Solution>,
    pub sla_results: Vec<SlaResult>,
    pub backlog_hours: Vec<BacklogHour>,
    pub quality_scores: Vec<QualityScore>,
}

impl Facts {
    /// Stores the facts and schedules their aggregation. It fails if one of them already exists.
    pub async fn write(&self, tx: &Tx, domain: &str) -> Result {
        insert(tx, domain, &self.legs).await?;
        insert(tx, domain, &self.offers).await?;
        insert(tx, domain, &self.traffic).await?;
        insert(tx, domain, &self.presence).await?;
        insert(tx, domain, &self.closures).await?;
        insert(tx, domain, &self.taggings).await?;
        insert(tx, domain, &self.surveys).await?;
        insert(tx, domain, &self.ratings).await?;
        insert(tx, domain, &self.journeys).await?;
        insert(tx, domain, &self.bot_talks).await?;
        insert(tx, domain, &self.solutions).await?;
        insert(tx, domain, &self.sla_results).await?;
        insert(tx, domain, &self.backlog_hours).await?;
        insert(tx, domain, &self.quality_scores).await?;
        match self.time() {
            Some(time) => changes::note_bulk(tx, domain, time).await,
            None => Ok(()),
        }
    }

    /// Adds all facts of `other`.
    pub fn append(&mut self, other: Self) {
        self.legs.extend(other.legs);
        self.offers.extend(other.offers);
        self.traffic.extend(other.traffic);
        self.presence.extend(other.presence);
        self.closures.extend(other.closures);
        self.taggings.extend(other.taggings);
        self.surveys.extend(other.surveys);
        self.ratings.extend(other.ratings);
        self.journeys.extend(other.journeys);
        self.bot_talks.extend(other.bot_talks);
        self.solutions.extend(other.solutions);
        self.sla_results.extend(other.sla_results);
        self.backlog_hours.extend(other.backlog_hours);
        self.quality_scores.extend(other.quality_scores);
    }

    /// From the first moment of what is summed to the last.
    pub fn time(&self) -> Option<RangeInclusive<i64>> {
        let spans = (self.legs.iter().map(|leg| leg.waiting_at..=leg.ended_at))
            .chain(self.offers.iter().map(|offer| offer.offered_at..=offer.ended_at))
            .chain(self.traffic.iter().map(|message| message.sent_at..=message.sent_at))
            .chain(self.presence.iter().map(|span| span.began_at..=span.ended_at))
            .chain(self.surveys.iter().map(|survey| survey.asked_at..=survey.asked_at))
            .chain(self.ratings.iter().map(|rating| rating.rated_at..=rating.rated_at))
            .chain(self.journeys.iter().map(|run| run.began_at..=run.ended_at))
            .chain(self.bot_talks.iter().map(|talk| talk.began_at..=talk.ended_at))
            .chain(self.solutions.iter().map(|case| case.happened_at..=case.happened_at))
            .chain(self.sla_results.iter().map(|result| result.happened_at..=result.happened_at))
            .chain(self.backlog_hours.iter().map(|hour| hour.began_at..=hour.began_at))
            .chain(self.quality_scores.iter().map(|score| score.ended_at..=score.ended_at));
        spans.reduce(|all, span| *all.start().min(span.start())..=*all.end().max(span.end()))
    }
}
