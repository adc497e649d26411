//! Totals over the segments of a recent period. A segment counts at its start.

use crate::{Db, Result};
use channels::Channel;

/// Every time zone's half hours are made of these.
pub const QUARTER_HOUR_MS: i64 = 900_000;

record! {
    /// The segments of a queue and channel.
    #[derive(ts_rs::TS)]
    #[ts(rename = "LiveQueueTally")]
    pub struct QueueTally {
        pub queue: String,
        pub channel: Channel,
        pub arrived: i64,
        pub answered: i64,
        pub abandoned: i64,
        /// Of those answered.
        pub wait_ms: i64,
        /// Answered and ended.
        pub handled: i64,
        pub handling_ms: i64,
    }
}

/// The totals of a domain's queues since a time.
pub async fn of_queues(db: &Db, domain: &str, since: i64) -> Result<Vec<QueueTally>> {
    let sql = "SELECT queue, channel, COUNT(*), COUNT(answered_at), COUNT(*) FILTER (WHERE outcome = 'abandoned'),
            CAST(SUM(answered_at - waiting_at) AS BIGINT),
            COUNT(ended_at - answered_at), CAST(SUM(ended_at - answered_at) AS BIGINT)
        FROM leg WHERE domain = $1 AND waiting_at >= $2 AND queue <> '' AND channel <> '' GROUP BY queue, channel";
    db.all(sql, args![domain, since]).await
}

record! {
    /// An agent's segments of a queue and channel. Direct transfers and outbound conversations have no queue.
    #[derive(ts_rs::TS)]
    #[ts(rename = "LiveAgentTally")]
    pub struct AgentTally {
        pub agent: String,
        pub queue: String,
        pub channel: Channel,
        /// Those that have ended.
        pub handled: i64,
        pub handling_ms: i64,
        /// Those of them with a reply, and the time from accepting to the first.
        pub replied: i64,
        pub first_reply_ms: i64,
    }
}

/// The totals of a domain's agents since a time.
pub async fn of_agents(db: &Db, domain: &str, since: i64) -> Result<Vec<AgentTally>> {
    let sql = "SELECT agent, queue, channel, COUNT(*), CAST(SUM(ended_at - answered_at) AS BIGINT),
            COUNT(first_reply_at),
            CAST(SUM(first_reply_at - answered_at) FILTER (WHERE first_reply_at > answered_at) AS BIGINT)
        FROM leg WHERE domain = $1 AND waiting_at >= $2 AND answered_at IS NOT NULL AND ended_at IS NOT NULL
            AND channel <> ''
        GROUP BY agent, queue, channel";
    db.all(sql, args![domain, since]).await
}

record! {
    /// The segments of a queue and channel that started in a quarter-hour.
    pub struct Arrivals {
        pub queue: String,
        pub channel: Channel,
        pub began_at: i64,
        pub arrived: i64,
        pub abandoned: i64,
    }
}

/// The arrivals at a domain's queues within a span of time.
pub async fn arrivals(db: &Db, domain: &str, span: std::ops::Range<i64>) -> Result<Vec<Arrivals>> {
    let sql = format!(
        "SELECT queue, channel, waiting_at / {QUARTER_HOUR_MS} * {QUARTER_HOUR_MS},
            COUNT(*), COUNT(*) FILTER (WHERE outcome = 'abandoned')
        FROM leg WHERE domain = $1 AND waiting_at >= $2 AND waiting_at < $3 AND queue <> '' AND channel <> ''
        GROUP BY 1, 2, 3"
    );
    db.all(&sql, args![domain, span.start, span.end]).await
}
