//! The centre whose days are simulated.

use channels::Channel;
use jiff::civil::Date;
use jiff::tz::TimeZone;

/// A simulated centre. Its agents' pace follows from the work that they have, so any size is busy but copes.
#[derive(Debug, Clone)]
pub(crate) struct Centre {
    /// The same seed gives the same days.
    pub(crate) seed: u64,
    /// The zone of its opening hours.
    pub(crate) zone: TimeZone,
    /// The mean over a week.
    pub(crate) conversations_a_day: u32,
    pub queues: Vec<Queue>,
    /// In teams of three: an early, a late and a middle shift.
    pub(crate) agents: Vec<Agent>,
    pub touchpoints: Vec<Touchpoint>,
    /// The tags that agents give, the most usual first.
    pub(crate) tags: Vec<String>,
    /// The id of the SLA policy for e-mail; optional.
    pub(crate) mail_policy: String,
    /// A day with more customers, fewer agents and a failing provider.
    pub(crate) bad_day: Option<Date>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Queue {
    pub id: String,
    /// The time of its service target.
    pub(crate) target_ms: Option<i64>,
    /// The percentage of its service target.
    pub(crate) target_percent: Option<i64>,
    /// The most usual first.
    pub(crate) dispositions: Vec<String>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Agent {
    pub id: String,
    /// The ids of its queues.
    pub queues: Vec<String>,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Touchpoint {
    pub id: String,
    pub(crate) channel: Channel,
    /// The ids of the queues to which it leads, the most usual first.
    pub queues: Vec<String>,
    /// Its part of the conversations, against the others' weights.
    pub(crate) weight: u32,
    /// What serves its customers first.
    pub(crate) flow: Option<Flow>,
}

/// A flow that lets a bot try before a queue.
#[derive(Debug, Clone, Default)]
pub(crate) struct Flow {
    pub id: String,
    /// The bot's id.
    pub(crate) bot: String,
}
