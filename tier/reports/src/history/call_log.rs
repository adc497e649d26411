//! Converts another system's call log into legs. Values that the log lacks stay unknown.

use super::{Leg, Note, Source};
use crate::period::{YEARS, timestamp};
use channels::Channel;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use messages::conversations::conversation::Ending;
use messages::{Error, Result};
use std::collections::{BTreeMap, BTreeSet, HashMap};

const QUEUES_MAX: usize = 1_000;
const AGENTS_MAX: usize = 10_000;

/// A call of a log.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Call {
    /// In Unix milliseconds.
    pub arrived_at: i64,
    /// The name of its queue.
    pub queue: String,
    pub priority: u8,
    /// Until the answer, or until the caller hung up.
    pub wait_ms: i64,
    /// None if the caller hung up.
    pub service: Option<Service>,
}

/// The part of a call after its answer.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Service {
    /// The agent's name, unless the log has lost it.
    pub agent: Option<String>,
    pub talk_ms: i64,
}

/// The ids of a log's queues and agents, by name.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs, reason = "as the type says")]
pub struct Ids {
    pub queues: HashMap<String, String>,
    pub agents: HashMap<String, String>,
}

/// A log that can be stored and reported.
#[derive(Debug, Clone)]
pub struct CallLog {
    calls: Vec<Call>,
    note: Note,
    checksum: String,
}

impl CallLog {
    /// The service level target of the log's queues.
    pub const TARGET_MS: i64 = 20_000;
    /// The percentage of that target.
    pub const TARGET_PERCENT: i64 = 80;

    /// Validates the calls. The checksum identifies the log.
    pub fn new(mut calls: Vec<Call>, checksum: String) -> Result<Self> {
        calls.sort_by_key(|call| call.arrived_at);
        let (Some(first), Some(last)) = (calls.first(), calls.last()) else {
            return Err(Error::invalid("the log has no calls"));
        };
        let note = Note { source: Source::CallLog, from: first.day()?, to: last.day()?, is_complete: false };
        let log = Self { calls, note, checksum };
        limit("types", log.queues().len(), QUEUES_MAX)?;
        limit("agents", log.agents().len(), AGENTS_MAX)?;
        Ok(log)
    }

    /// Its calls, the oldest first.
    #[must_use]
    pub fn calls(&self) -> &[Call] {
        &self.calls
    }

    /// Its note, before it is stored.
    #[must_use]
    pub fn note(&self) -> Note {
        self.note
    }

    /// The checksum that identifies the log.
    #[must_use]
    pub fn checksum(&self) -> &str {
        &self.checksum
    }

    /// The names of its queues.
    #[must_use]
    pub fn queues(&self) -> BTreeSet<&str> {
        let mut queues = BTreeSet::new();
        queues.extend(self.calls.iter().map(|call| call.queue.as_str()));
        queues
    }

    /// The names of its agents, each with those of the queues whose calls it took.
    #[must_use]
    pub fn agents(&self) -> BTreeMap<&str, BTreeSet<&str>> {
        let mut agents = BTreeMap::<_, BTreeSet<_>>::new();
        for call in &self.calls {
            if let Some(agent) = call.agent() {
                agents.entry(agent).or_default().insert(call.queue.as_str());
            }
        }
        agents
    }
}

fn limit(what: &str, count: usize, max: usize) -> Result {
    if count > max {
        return Err(Error::invalid(format!(
            "the log has {count} different {what}, and the limit is {max}: check that column, or split the file"
        )));
    }
    Ok(())
}

impl Call {
    fn agent(&self) -> Option<&str> {
        self.service.as_ref()?.agent.as_deref()
    }

    fn day(&self) -> Result<Date> {
        let day = TimeZone::UTC.to_datetime(timestamp(self.arrived_at)).date();
        if !YEARS.contains(&day.year()) {
            let (first, last) = (YEARS.start(), YEARS.end());
            return Err(Error::invalid(format!(
                "a call is of {day}, and reports have the years {first} to {last}: correct its date"
            )));
        }
        Ok(day)
    }

    pub(super) fn leg(&self, number: usize, ids: &Ids) -> Leg {
        let waited_until = self.arrived_at + self.wait_ms;
        let unanswered = Leg {
            conversation: format!("logged-{number:08}"),
            part: 1,
            queue: ids.queues.get(&self.queue).cloned().unwrap_or_default(),
            channel: Channel::Voice,
            priority: self.priority.into(),
            target_ms: Some(CallLog::TARGET_MS),
            target_percent: Some(CallLog::TARGET_PERCENT),
            waiting_at: self.arrived_at,
            ended_at: waited_until,
            outcome: Ending::Abandoned.word(),
            ..Leg::default()
        };
        let Some(service) = &self.service else { return unanswered };
        Leg {
            agent: self.agent().and_then(|name| ids.agents.get(name)).cloned().unwrap_or_default(),
            answered_at: Some(waited_until),
            ended_at: waited_until + service.talk_ms,
            outcome: Ending::Completed.word(),
            ..unanswered
        }
    }
}
