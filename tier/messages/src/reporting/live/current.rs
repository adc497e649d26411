//! The current load of a domain's queues and agents.

use super::entries::Entry;
use crate::conversations::activity;
use crate::conversations::conversation::Stage;
use crate::sql::Json;
use crate::{Db, Result};
use channels::Channel;
use std::collections::{BTreeMap, HashMap};

record! {
    /// The live conversations of one channel that have the same queues. Each time is that of the longest wait.
    #[derive(ts_rs::TS)]
    #[ts(rename = "LiveLoad")]
    pub struct Load {
        /// The first of their queues, or the one that has offered them.
        pub queue: String,
        pub queues: Json<Vec<String>>,
        pub channel: Channel,
        /// They wait for an offer, or ring.
        pub queued: i64,
        pub queued_since: Option<i64>,
        pub in_inbox: i64,
        pub in_inbox_since: Option<i64>,
        /// They have an agent.
        pub working: i64,
        /// Their customer waits for a reply.
        pub unanswered: i64,
        /// Those of the unanswered that have an agent.
        pub held_unanswered: i64,
        pub held_unanswered_since: Option<i64>,
    }
}

impl Load {
    fn add(&mut self, entry: &Entry) {
        let earliest = |known: Option<i64>, time: i64| Some(known.map_or(time, |known| known.min(time)));
        let waits_since = entry.waits_since.filter(|_| entry.stage != Stage::Wrapping);
        self.unanswered += i64::from(waits_since.is_some());
        if !entry.owner.is_empty() {
            self.working += 1;
            if let Some(since) = waits_since {
                self.held_unanswered += 1;
                self.held_unanswered_since = earliest(self.held_unanswered_since, since);
            }
        } else if entry.stage == Stage::Inbox {
            self.in_inbox += 1;
            self.in_inbox_since = earliest(self.in_inbox_since, entry.waiting_at);
        } else {
            self.queued += 1;
            self.queued_since = earliest(self.queued_since, entry.waiting_at);
        }
    }
}

/// As [`load`], from a domain's entries.
#[must_use]
pub fn load_of(entries: &[&Entry]) -> Vec<Load> {
    let mut loads = BTreeMap::new();
    for entry in entries.iter().filter(|entry| entry.stage != Stage::Flow) {
        let Entry { queue, queues, channel, .. } = entry;
        let empty =
            || Load { queue: queue.clone(), queues: queues.clone(), channel: *channel, ..Load::default() };
        loads.entry((queue, &queues.0, channel.word())).or_insert_with(empty).add(entry);
    }
    loads.into_values().collect()
}

/// The load of a domain, without the conversations in flows.
pub async fn load(db: &Db, domain: &str) -> Result<Vec<Load>> {
    let waits_since = activity::column("waits_since");
    let sql = format!("SELECT queue, queues, channel,
            COUNT(*) FILTER (WHERE place = 'queue'), MIN(waiting_at) FILTER (WHERE place = 'queue'),
            COUNT(*) FILTER (WHERE place = 'inbox'), MIN(waiting_at) FILTER (WHERE place = 'inbox'),
            COUNT(*) FILTER (WHERE place = 'agent'), COUNT(waits_since),
            COUNT(waits_since) FILTER (WHERE place = 'agent'), MIN(waits_since) FILTER (WHERE place = 'agent')
        FROM (SELECT c.queue, c.queues, c.channel, COALESCE(leg.waiting_at, c.started_at) AS waiting_at,
                CASE WHEN c.owner <> '' THEN 'agent' WHEN c.stage = 'inbox' THEN 'inbox' ELSE 'queue' END AS place,
                CASE WHEN c.snoozed_until IS NULL AND c.stage <> 'wrapping' THEN {waits_since} END AS waits_since
            FROM conversation c LEFT JOIN leg ON leg.conversation = c.id AND leg.ended_at IS NULL
            WHERE c.domain = $1 AND c.ended_at IS NULL AND c.stage <> 'flow') live
        GROUP BY queue, queues, channel");
    db.all(&sql, args![domain]).await
}

/// The time since which an agent has had its session and status.
pub async fn presence_since(db: &Db, agent: &str) -> Result<Option<i64>> {
    db.one("SELECT began_at FROM presence WHERE agent = $1 ORDER BY number DESC LIMIT 1", args![agent]).await
}

/// The channel of each configured touchpoint.
pub async fn channels(db: &Db, domain: &str) -> Result<HashMap<String, Channel>> {
    let sql = "SELECT touchpoint, channel FROM entrance WHERE domain = $1";
    Ok(db.cached().all::<(String, Channel)>(sql, args![domain]).await?.iter().cloned().collect())
}
