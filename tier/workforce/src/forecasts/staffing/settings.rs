//! Targets and shrinkage: a workspace's defaults, and each queue's overrides.

use crate::forecasts::Scope;
use channels::Channel;
use messages::accounts::cluster_config::Resource;
use messages::sql::Json;
use messages::{DAY_MS, Db, Error, Result, Tx, Write};
use planning::need::CONCURRENCY_MAX;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A value that is absent is inherited: by a queue from the defaults, and by those from [`Settings::BUILT_IN`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "StaffingSettings")]
pub struct Settings {
    /// The percentage to answer in time. Without one, the queue's own service level applies.
    pub target_percent: Option<i64>,
    /// The time of that target.
    pub target_ms: Option<i64>,
    /// The opening hours within which an e-mail is finished. Without any, the queue's target for e-mail applies.
    pub mail_deadline_ms: Option<i64>,
    /// The largest share of the agents' capacity that may be in use.
    pub occupancy_percent: Option<i64>,
    /// The chats and other text conversations that an agent has at once.
    pub concurrency: Option<i64>,
    /// The share of scheduled time in which agents are not available.
    pub shrinkage_percent: Option<i64>,
    /// The weekly hours of a full-time agent.
    pub full_time_hours: Option<i64>,
    /// The handling time for a forecast that has none.
    pub handling_ms: Option<i64>,
    /// The time that a replayed agent takes to accept an offer.
    pub accept_ms: Option<i64>,
    /// The average wait after which a replayed customer gives up. Without one, nobody does.
    pub patience_ms: Option<i64>,
}

impl Settings {
    /// The values that apply if nothing else does.
    pub const BUILT_IN: Self = Self {
        target_percent: Some(80),
        target_ms: Some(20_000),
        mail_deadline_ms: Some(8 * 3_600_000),
        occupancy_percent: Some(85),
        concurrency: Some(2),
        shrinkage_percent: Some(30),
        full_time_hours: Some(40),
        handling_ms: Some(300_000),
        accept_ms: Some(3_000),
        patience_ms: None,
    };

    /// The general targets that a queue has in Administration.
    fn of_resource(queue: &Resource) -> Self {
        Self {
            target_percent: queue.target_percent,
            target_ms: queue.target_ms.map(|ms| ms.min(DAY_MS)),
            mail_deadline_ms: queue.channel_targets.get(&Channel::Email).map(|target| target.within_ms),
            ..Self::default()
        }
    }

    /// A queue's target for a channel, or else its general one.
    pub(super) fn of_channel(queue: &Resource, channel: Channel) -> Self {
        let target = queue.channel_targets.get(&channel);
        let own = Self {
            target_percent: target.map(|target| target.percent),
            target_ms: target.map(|target| target.within_ms.min(DAY_MS)),
            ..Self::default()
        };
        own.or(Self::of_resource(queue))
    }

    /// Fills its absent values from other settings.
    pub(super) fn or(self, other: Self) -> Self {
        Self {
            target_percent: self.target_percent.or(other.target_percent),
            target_ms: self.target_ms.or(other.target_ms),
            mail_deadline_ms: self.mail_deadline_ms.or(other.mail_deadline_ms),
            occupancy_percent: self.occupancy_percent.or(other.occupancy_percent),
            concurrency: self.concurrency.or(other.concurrency),
            shrinkage_percent: self.shrinkage_percent.or(other.shrinkage_percent),
            full_time_hours: self.full_time_hours.or(other.full_time_hours),
            handling_ms: self.handling_ms.or(other.handling_ms),
            accept_ms: self.accept_ms.or(other.accept_ms),
            patience_ms: self.patience_ms.or(other.patience_ms),
        }
    }

    /// The value of a field, or else the built-in one.
    pub(super) fn value(self, field: fn(Self) -> Option<i64>) -> f64 {
        field(self.or(Self::BUILT_IN)).unwrap_or(0) as f64
    }

    /// Refuses a setting outside its range.
    pub fn check(self) -> Result {
        let limits = [
            ("service level", self.target_percent, 1..=100, "1–100 %"),
            ("answer time", self.target_ms, 1_000..=DAY_MS, "1 s–24 h"),
            ("e-mail deadline", self.mail_deadline_ms, 900_000..=7 * DAY_MS, "15 min–7 d"),
            ("maximum occupancy", self.occupancy_percent, 10..=100, "10–100 %"),
            ("number of chats at once", self.concurrency, 1..=i64::from(CONCURRENCY_MAX), "1–10"),
            ("shrinkage", self.shrinkage_percent, 0..=90, "0–90 %"),
            ("full-time week", self.full_time_hours, 1..=80, "1–80 h"),
            ("handling time", self.handling_ms, 1_000..=DAY_MS, "1 s–24 h"),
            ("time to accept", self.accept_ms, 0..=300_000, "0–5 min"),
            ("patience", self.patience_ms, 1_000..=DAY_MS, "1 s–24 h"),
        ];
        for (what, value, allowed, range) in limits {
            if value.is_some_and(|value| !allowed.contains(&value)) {
                return Err(Error::invalid(wording!(
                    "staffing_setting_range",
                    "the {what} must be in the range {range}",
                    what,
                    range
                )));
            }
        }
        Ok(())
    }
}

/// The stored settings of some queues.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "AllStaffingSettings")]
pub struct AllSettings {
    /// [`Settings::BUILT_IN`], for the form to show.
    pub built_in: Settings,
    /// Those of the workspace.
    pub defaults: Settings,
    /// The overrides, by the ids of the queues that have any.
    pub queues: BTreeMap<String, Settings>,
    /// The targets that each queue has otherwise: its general ones, and then those of single channels.
    pub own_targets: BTreeMap<String, Vec<Settings>>,
}

impl AllSettings {
    pub(super) fn of_queue(&self, queue: &str) -> Settings {
        self.queues.get(queue).copied().unwrap_or_default().or(self.defaults)
    }
}

/// Reads the defaults, and the overrides of some queues.
pub async fn read(db: &Db, scope: &Scope) -> Result<AllSettings> {
    let sql = "SELECT queue, content FROM staffing_setting WHERE domain = $1";
    let rows: Vec<(String, Json<Settings>)> = db.all(sql, args![scope.domain()]).await?;
    let mut queues: BTreeMap<String, Settings> =
        rows.into_iter().map(|(queue, content)| (queue, content.0)).collect();
    let defaults = queues.remove("").unwrap_or_default();
    queues.retain(|queue, _| scope.is_affected_by(queue));
    let own_targets = scope.queues.iter().map(|queue| (queue.id.clone(), targets_of(queue))).collect();
    Ok(AllSettings { built_in: Settings::BUILT_IN, defaults, queues, own_targets })
}

/// The settings that were saved for a queue, or with an empty `queue` for the workspace.
pub async fn own(db: &Db, domain: &str, queue: &str) -> Result<Settings> {
    let sql = "SELECT content FROM staffing_setting WHERE domain = $1 AND queue = $2";
    Ok(db.one::<Json<Settings>>(sql, args![domain, queue]).await?.unwrap_or_default().0)
}

fn targets_of(queue: &Resource) -> Vec<Settings> {
    let channels = queue.channel_targets.keys().filter(|channel| **channel != Channel::Email);
    let mut targets = vec![Settings::of_resource(queue)];
    targets.extend(channels.map(|channel| Settings::of_channel(queue, *channel)));
    targets.into_iter().map(|target| target.or(Settings::BUILT_IN)).collect()
}

/// Replaces a queue's overrides, or the defaults if its id is empty.
pub async fn save(tx: &Tx, domain: &str, queue: &str, settings: Settings) -> Result {
    settings.check()?;
    if settings == Settings::default() {
        return Write::delete("staffing_setting", values![domain, queue]).run(tx).await;
    }
    Write::insert("staffing_setting", values![domain, queue, content = Json(settings)])
        .on_conflict_update("domain, queue", &["content"])
        .run(tx)
        .await
}
