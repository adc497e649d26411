//! The figures of queues and agents, as fractions that a page adds up under its filter.
//!
//! Pages read `figures`. The plain counts beside them are released fields, for pages that stay open through an upgrade.

use super::table::{Keyed, Table};
use channels::Channel;
use messages::reporting::live::period::Period;
use reports::live::{AGENT_MEASURES, QUEUE_MEASURES, QueueChannel, RecentLegs, Totals};
use reports::{Fraction, Measure};
use serde::Serialize;
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use ts_rs::TS;

/// The periods that end now, from the shortest, with their minutes.
const RECENT_PERIODS: [(Period, i64); 3] =
    [(Period::QuarterHour, 15), (Period::HalfHour, 30), (Period::Hour, 60)];
pub(super) const LONGEST_PERIOD_MS: i64 = 60_000 * RECENT_PERIODS[2].1;

/// The segments of a queue and channel.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "LiveQueueTally")]
pub(super) struct QueueTally {
    pub(super) queue: String,
    channel: Channel,
    figures: BTreeMap<Measure, Fraction>,
    arrived: u64,
    answered: u64,
    abandoned: u64,
    wait_ms: u64,
    handled: u64,
    handling_ms: u64,
}

impl QueueTally {
    /// Segments without a queue get no row.
    pub(super) fn new(place: &QueueChannel, totals: &Totals) -> Option<Self> {
        (!place.queue.is_empty()).then(|| Self {
            queue: place.queue.clone(),
            channel: place.channel,
            figures: totals.fractions(QUEUE_MEASURES),
            arrived: totals.fraction(Measure::Arrived).dividend,
            answered: totals.fraction(Measure::Answered).dividend,
            abandoned: totals.fraction(Measure::Abandoned).dividend,
            wait_ms: totals.fraction(Measure::AnswerMeanMs).dividend,
            handled: totals.fraction(Measure::Handled).dividend,
            handling_ms: totals.fraction(Measure::HandlingMeanMs).dividend,
        })
    }
}

impl Keyed for QueueTally {
    fn key(&self) -> String {
        queue_key(self.channel, &self.queue)
    }
}

/// The key of a row about a queue and channel.
pub(super) fn queue_key(channel: Channel, queue: &str) -> String {
    format!("{} {queue}", channel.word())
}

/// The key of a row about an agent's part of those.
pub(super) fn agent_key(channel: Channel, queue: &str, agent: &str) -> String {
    format!("{} {queue} {agent}", channel.word())
}

/// An agent's segments of a queue and channel. Direct transfers and outbound conversations have no queue.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "LiveAgentTally")]
pub(super) struct AgentTally {
    pub(super) agent: String,
    pub(super) queue: String,
    channel: Channel,
    figures: BTreeMap<Measure, Fraction>,
    handled: u64,
    handling_ms: u64,
    replied: u64,
    first_reply_ms: u64,
}

impl AgentTally {
    pub(super) fn new(agent: &str, place: &QueueChannel, totals: &Totals) -> Self {
        let first_reply = totals.fraction(Measure::FirstReplyAcceptedMeanMs);
        Self {
            agent: agent.to_owned(),
            queue: place.queue.clone(),
            channel: place.channel,
            figures: totals.fractions(AGENT_MEASURES),
            handled: totals.fraction(Measure::Handled).dividend,
            handling_ms: totals.fraction(Measure::HandlingMeanMs).dividend,
            replied: first_reply.divisor.unwrap_or(0),
            first_reply_ms: first_reply.dividend,
        }
    }
}

impl Keyed for AgentTally {
    fn key(&self) -> String {
        agent_key(self.channel, &self.queue, &self.agent)
    }
}

/// The service level of a queue's channel over the last minutes, and its target.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "LiveService")]
pub(super) struct Service {
    minutes: i64,
    channel: Channel,
    figures: BTreeMap<Measure, Fraction>,
    in_time: u64,
    counted: u64,
}

impl Service {
    /// `None` if no segment counts towards the service level.
    fn new(minutes: i64, channel: Channel, totals: &Totals) -> Option<Self> {
        let Fraction { dividend: in_time, divisor } = totals.fraction(Measure::ServiceLevel);
        let counted = divisor.filter(|counted| *counted > 0)?;
        let figures = totals.fractions(&[Measure::ServiceLevel, Measure::ServiceTarget]);
        Some(Self { minutes, channel, figures, in_time, counted })
    }
}

/// The queues' figures in the periods that end now.
#[derive(Default)]
pub(super) struct Recent {
    pub(super) tallies: HashMap<Period, Arc<Table<QueueTally>>>,
    /// By queue.
    pub(super) service: HashMap<String, Vec<Service>>,
}

impl Recent {
    /// The next state.
    pub(super) fn next(&self, legs: &RecentLegs, now: i64) -> Self {
        let mut next = Self::default();
        for (period, minutes) in RECENT_PERIODS {
            let totals = legs.totals_since(now - minutes * 60_000);
            let table = self.tallies.get(&period).cloned().unwrap_or_default();
            let rows = totals.iter().filter_map(|(place, totals)| QueueTally::new(place, totals));
            next.tallies.insert(period, table.next(rows));
            for (place, totals) in &totals {
                let service = Service::new(minutes, place.channel, totals);
                next.service.entry(place.queue.clone()).or_default().extend(service);
            }
        }
        next
    }
}
