//! The centre whose days are simulated.

use channels::Channel;
use jiff::civil::Date;
use jiff::tz::TimeZone;

/// A simulated centre. Its agents' pace follows from the work that they have, so any size is busy but copes.
#[derive(Debug, Clone)]
pub struct Centre {
    /// The same seed gives the same days.
    pub seed: u64,
    /// The zone of its opening hours.
    pub zone: TimeZone,
    /// The mean over a week.
    pub conversations_a_day: u32,
    /// Its queues.
    pub queues: Vec<Queue>,
    /// In teams of three: an early, a late and a middle shift.
    pub agents: Vec<Agent>,
    /// Its touchpoints.
    pub touchpoints: Vec<Touchpoint>,
    /// The tags that agents give, the most usual first.
    pub tags: Vec<String>,
    /// A day with more customers, fewer agents and a failing provider.
    pub bad_day: Option<Date>,
}

/// A queue.
#[derive(Debug, Clone, Default)]
pub struct Queue {
    /// Its id.
    pub id: String,
    /// The time of its service target.
    pub target_ms: Option<i64>,
    /// The percentage of its service target.
    pub target_percent: Option<i64>,
    /// The most usual first.
    pub dispositions: Vec<String>,
}

/// An agent.
#[derive(Debug, Clone, Default)]
pub struct Agent {
    /// Its id.
    pub id: String,
    /// The ids of its queues.
    pub queues: Vec<String>,
}

/// A touchpoint.
#[derive(Debug, Clone, Default)]
pub struct Touchpoint {
    /// Its id.
    pub id: String,
    /// Its channel.
    pub channel: Channel,
    /// The ids of the queues to which it leads, the most usual first.
    pub queues: Vec<String>,
    /// Its part of the conversations, against the others' weights.
    pub weight: u32,
    /// What serves its customers first.
    pub flow: Option<Flow>,
}

/// A flow that lets a bot try before a queue.
#[derive(Debug, Clone, Default)]
pub struct Flow {
    /// Its id.
    pub id: String,
    /// The bot's id.
    pub bot: String,
}
