//! Schedules of opening hours. Queues and SLA policies refer to them by name.

use super::super::cluster_json;
use super::super::item::{Item, Saving, Stored};
use super::super::names::Names;
use messages::accounts::domains;
use proto::v1;
use serde::{Deserialize, Serialize};
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::cluster::schedules;
use web_catalogue::Kind;
use workforce::what_if::SettingsChange;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Hours {
    name: String,
    #[serde(flatten, with = "cluster_json::flattened")]
    schedule: v1::Schedule,
}

impl Item for Hours {
    const SECTION: &'static str = "hours";
    const KINDS: &'static [Kind] = &[Kind::Hours];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let known = schedules::known(&caller.admin_cluster(), &caller.domain.id).await?;
        let stored = |known: v1::KnownSchedule| {
            Stored::new(
                known.name.clone(),
                Self { name: known.name, schedule: known.schedule.unwrap_or_default() },
            )
        };
        Ok(known.into_iter().map(stored).collect())
    }

    fn normalised(mut self) -> Result<Self> {
        domains::time_zone(&self.schedule.zone)?;
        self.schedule.week.sort_by_key(|opening| (opening.day, opening.from_s));
        self.schedule.dates.sort_by(|one, other| one.date.cmp(&other.date));
        Ok(self)
    }

    fn declare(&self, _: &str, names: &mut Names) {
        names.index.add(Kind::Hours, &self.name, &self.name);
    }

    fn replay_change(self, _: Option<&str>, _: &[String]) -> Option<SettingsChange> {
        Some(SettingsChange::Hours {
            name: self.name,
            schedule: cluster_json::fields(&self.schedule, |_| true),
        })
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let request = json!({ "name": self.name, "schedule": cluster_json::write(&self.schedule) });
        cluster_json::call(caller, "SetSchedule", request).await.map(drop)
    }

    async fn delete(caller: &Caller, name: String) -> Result {
        cluster_json::call(caller, "SetSchedule", json!({ "name": name })).await.map(drop)
    }
}
