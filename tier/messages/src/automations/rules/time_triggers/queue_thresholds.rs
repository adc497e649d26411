//! Triggers rules for queues that pass a threshold. Before the next alarm, the queue must fall below it and some time
//! must pass.

use crate::accounts::cluster_config::{self, Kind};
use crate::automations::rules::enabled::EnabledRule;
use crate::automations::trigger_event::{Alarm, Event, TriggerEvent};
use crate::automations::triggers;
use crate::reporting::live::current::{self, Load};
use crate::{Db, Result, Store, Write};
use flows::rule::{Measure, Trigger};

/// Between two alarms of one rule for one queue, which may hover at its threshold.
const COOLDOWN_MS: i64 = 300_000;

/// A domain's waiting conversations at a moment, as the live view counts them.
struct Reading<'a> {
    domain: &'a str,
    at: i64,
    loads: Vec<Load>,
}

impl<'a> Reading<'a> {
    async fn take(db: &Db, domain: &'a str) -> Result<Self> {
        Ok(Self { domain, at: db.now(), loads: current::load(db, domain).await? })
    }

    /// A queue's figures, without the number of available agents.
    fn figures(&self, queue: &str) -> Alarm {
        let own = || self.loads.iter().filter(|load| load.queues.iter().any(|id| id == queue));
        let oldest_at = own().flat_map(|load| [load.queued_since, load.in_inbox_since]).flatten().min();
        Alarm {
            waiting: own().map(|load| load.queued + load.in_inbox).sum(),
            longest_wait_s: oldest_at.map_or(0, |oldest_at| (self.at - oldest_at).max(0) / 1_000),
            ..Alarm::default()
        }
    }

    async fn trigger_event(&self, db: &Db, queue: &str, rule: &str) -> Result<TriggerEvent> {
        let sql = "SELECT COUNT(*) FROM resource WHERE domain = $1 AND kind = 'agent' AND online = 1
            AND presence = 'available' AND queues LIKE '%\"' || $2 || '\"%'";
        let available = db.one(sql, args![self.domain, queue]).await?.unwrap_or(0);
        Ok(TriggerEvent {
            event: Event::Queue,
            at: self.at,
            domain: self.domain.to_owned(),
            queue: queue.to_owned(),
            alarm: Some(Alarm { rule: rule.to_owned(), available, ..self.figures(queue) }),
            ..TriggerEvent::default()
        })
    }
}

/// The trigger event of a queue as it is now.
pub async fn queue_event(db: &Db, domain: &str, queue: &str) -> Result<TriggerEvent> {
    Reading::take(db, domain).await?.trigger_event(db, queue, "").await
}

record! {
    pub struct Raised { queue: String, raised_at: i64, has_fallen: bool }
}

/// Fires for the queues that have passed the threshold of one of a domain's rules.
pub(super) async fn watch(store: &Store, domain: &str, rules: &[EnabledRule]) -> Result {
    let reading = Reading::take(store, domain).await?;
    let all_queues = cluster_config::list(store, domain, Kind::Queue).await?;
    for rule in rules {
        let Trigger::Queue { queues, measure, above } = &rule.content.trigger else { continue };
        let sql = "SELECT queue, raised_at, has_fallen FROM queue_alarm WHERE rule = $1 AND raised_at >= $2";
        let alarms: Vec<Raised> = store.all(sql, args![rule.id, rule.armed_at]).await?;
        for queue in
            all_queues.iter().map(|one| &one.id).filter(|id| queues.is_empty() || queues.contains(id))
        {
            let figures = reading.figures(queue);
            let value = match measure {
                Measure::Waiting => figures.waiting,
                Measure::LongestWaitS => figures.longest_wait_s,
            };
            let is_above = value > i64::from(*above);
            let last = alarms.iter().find(|alarm| alarm.queue == *queue);
            if is_above
                && last.is_none_or(|last| last.has_fallen && last.raised_at <= reading.at - COOLDOWN_MS)
            {
                raise(store, &reading, rule, queue).await?;
            } else if !is_above && last.is_some_and(|last| !last.has_fallen) {
                // Another instance may have raised it since this reading.
                let sql =
                    "UPDATE queue_alarm SET has_fallen = 1 WHERE rule = $1 AND queue = $2 AND raised_at < $3";
                store.write(sql, args![rule.id, queue, reading.at]).await?;
            }
        }
    }
    Ok(())
}

async fn raise(store: &Store, reading: &Reading<'_>, rule: &EnabledRule, queue: &str) -> Result {
    let trigger_event = reading.trigger_event(store, queue, &rule.id).await?;
    let mut tx = store.begin().await?;
    let raised_at = tx.now().max(rule.armed_at);
    let row = values![rule = rule.id, queue, raised_at, has_fallen = false];
    let upsert = Write::insert("queue_alarm", row)
        .on_conflict_update("rule, queue", &["raised_at", "has_fallen"])
        .only_if(
            "queue_alarm.has_fallen = 1 AND queue_alarm.raised_at <= $cooled_down_at
            OR queue_alarm.raised_at < $enabled_at",
        )
        .bind(values![cooled_down_at = reading.at - COOLDOWN_MS, enabled_at = rule.armed_at])
        .returning("rule");
    if upsert.any(&tx).await? {
        triggers::raise(&mut tx, trigger_event).await?;
    }
    tx.commit().await
}
