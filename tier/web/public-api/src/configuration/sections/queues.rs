//! Queues, with their waiting rules and opening hours. Their members are set with the people.

use super::super::cluster_json;
use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use messages::accounts::channel_targets::{self, ChannelTargets};
use messages::accounts::cluster_config;
use proto::v1::{self, hours::Closing, rule::Then};
use serde::{Deserialize, Serialize};
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::cluster::directory;
use web_catalogue::{Kind, References, uses};
use web_services::people::PeopleEditor;
use web_staff::people::queue_targets::{self, SaveChannelTargets};
use workforce::what_if::{QueueChange, SettingsChange};

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Queue {
    #[serde(default, with = "cluster_json::optional")]
    policy: Option<v1::Policy>,
    #[serde(default, with = "cluster_json::optional")]
    hours: Option<v1::Hours>,
    #[serde(default)]
    channel_targets: ChannelTargets,
    #[serde(flatten, with = "cluster_json::flattened")]
    settings: v1::QueueSettings,
}

impl Default for Queue {
    fn default() -> Self {
        Self {
            policy: None,
            hours: None,
            channel_targets: ChannelTargets::new(),
            settings: PeopleEditor::new_queue_settings(""),
        }
    }
}

impl Item for Queue {
    const SECTION: &'static str = "queues";
    const KINDS: &'static [Kind] = &[Kind::Queue, Kind::Disposition];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let queues = directory::queues_with_settings(&caller.admin_cluster(), &caller.domain.id).await?;
        let mut targets = cluster_config::channel_targets_by_queue(caller.store(), &caller.domain.id).await?;
        let stored = |queue: v1::Queue| {
            let channel_targets = targets.remove(&queue.id).unwrap_or_default();
            let policy = queue.policy.and_then(|state| state.policy);
            let hours = queue.hours.and_then(|state| state.hours);
            Stored::new(
                queue.id,
                Self { policy, hours, channel_targets, settings: queue.settings.unwrap_or_default() },
            )
        };
        Ok(queues.into_iter().map(stored).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_queue(self.policy.as_mut(), self.hours.as_mut())
    }

    fn normalised(mut self) -> Result<Self> {
        channel_targets::check(&self.channel_targets)?;
        self.settings.name = self.settings.name.trim().to_owned();
        self.policy = self.policy.filter(|policy| *policy != v1::Policy::default());
        // The cluster fills in these two defaults, which a plan would otherwise show as changes.
        if let Some(hours) = self.hours.as_mut().filter(|hours| hours.closing() == Closing::Unspecified) {
            hours.set_closing(Closing::Hold);
        }
        if self.settings.pick() == v1::PickPolicy::Unspecified {
            self.settings.set_pick(v1::PickPolicy::LongestIdle);
        }
        Ok(self)
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.index.add(Kind::Queue, id, &self.settings.name);
        for disposition in &self.settings.dispositions {
            names.index.add(Kind::Disposition, disposition, disposition);
        }
    }

    async fn review(&self, _: Option<&Stored<Self>>, _: &Caller, names: &Names) -> Result<Review> {
        let mut review = Review::default();
        for rule in self.policy.iter().flat_map(|policy| &policy.rules) {
            if let Some(Then::Ask(criteria)) = &rule.then {
                review.problems.extend(names.missing_skills(criteria));
            }
        }
        Ok(review)
    }

    fn without_forward_references(self, former: Option<&Self>) -> Self {
        Self { policy: former.and_then(|former| former.policy.clone()), ..self }
    }

    /// A new queue has no members and had no conversations, so there is nothing to try.
    fn replay_change(self, id: Option<&str>, changed_fields: &[String]) -> Option<SettingsChange> {
        let is_changed = |name: &str| changed_fields.iter().any(|field| field == name);
        let policy = cluster_json::fields(&self.policy.unwrap_or_default(), |_| true);
        let hours = cluster_json::fields(&self.hours.unwrap_or_default(), |_| true);
        Some(SettingsChange::Queue(Box::new(QueueChange {
            queue: id?.to_owned(),
            settings: Some(cluster_json::fields(&self.settings, |name| is_changed(name))),
            policy: is_changed("policy").then_some(policy),
            hours: is_changed("hours").then_some(hours),
            channel_targets: is_changed("channel_targets").then_some(self.channel_targets),
        })))
    }

    async fn save(
        self,
        Saving { caller, former, changed_fields, request_id, .. }: Saving<'_, Self>,
    ) -> Result {
        let settings = cluster_json::write(&self.settings);
        let (id, mut mask) = match former {
            Some(former) => (former.id.clone(), changed_fields.to_vec()),
            None => {
                let request = json!({ "settings": settings, "mutation": { "request_id": request_id } });
                let created = cluster_json::call(caller, "CreateQueue", request).await?;
                let later = [("policy", self.policy.is_some()), ("hours", self.hours.is_some())];
                let mask = later.into_iter().filter(|(_, is_set)| *is_set).map(|(field, _)| field.to_owned());
                (created["id"].as_str().unwrap_or_default().to_owned(), mask.collect())
            }
        };
        // These targets are in the store, and all other fields in the cluster.
        mask.retain(|field| field != "channel_targets");
        let former_targets = former.map(|former| former.item.channel_targets.clone()).unwrap_or_default();
        if self.channel_targets != former_targets {
            let request = SaveChannelTargets { queue: id.clone(), targets: self.channel_targets };
            queue_targets::save(caller, request).await?;
        }
        if mask.is_empty() {
            return Ok(());
        }
        let request = json!({
            "queue": id,
            "settings": settings,
            "policy": self.policy.as_ref().map(cluster_json::write),
            "hours": self.hours.as_ref().map(cluster_json::write),
            "mask": mask,
        });
        cluster_json::call(caller, "ChangeQueue", request).await.map(drop)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        cluster_json::call(caller, "DeleteQueue", json!({ "id": id })).await.map(drop)
    }
}
