//! SLA policies.

use super::super::item::{Item, Order, Saving, Stored};
use messages::cases::policies;
use messages::cases::policy::{Conditions, Policy, Target};
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::Result;
use web_catalogue::{Kind, References, uses};

#[derive(Clone, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct SlaPolicy {
    name: String,
    applies_to: Conditions,
    schedule: String,
    first_reply: Option<Target>,
    next_reply: Option<Target>,
    resolution: Option<Target>,
    warning_percent: u8,
    warning_priority: Option<u8>,
}

impl From<Policy> for SlaPolicy {
    fn from(policy: Policy) -> Self {
        Self {
            name: policy.name,
            applies_to: policy.applies_to,
            schedule: policy.schedule,
            first_reply: policy.first_reply,
            next_reply: policy.next_reply,
            resolution: policy.resolution,
            warning_percent: policy.warning_percent,
            warning_priority: policy.warning_priority,
        }
    }
}

impl From<SlaPolicy> for Policy {
    fn from(policy: SlaPolicy) -> Self {
        Self {
            id: String::new(),
            name: policy.name,
            applies_to: policy.applies_to,
            schedule: policy.schedule,
            first_reply: policy.first_reply,
            next_reply: policy.next_reply,
            resolution: policy.resolution,
            warning_percent: policy.warning_percent,
            warning_priority: policy.warning_priority,
        }
    }
}

impl Default for SlaPolicy {
    fn default() -> Self {
        Policy::default().into()
    }
}

impl Item for SlaPolicy {
    const SECTION: &'static str = "sla_policies";
    const KINDS: &'static [Kind] = &[Kind::SlaPolicy];
    const ORDER: Order = Order::Significant;
    const NEEDS_ALL_NAMES: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let all = policies::list(caller.store(), &caller.domain.id).await?;
        Ok(all.into_iter().map(|policy| Stored::new(policy.id.clone(), policy.into())).collect())
    }

    fn references(&mut self) -> References<'_> {
        uses::of_sla_policy(&mut self.applies_to, &mut self.schedule)
    }

    fn normalised(mut self) -> Result<Self> {
        self.applies_to.channels.sort_unstable();
        self.applies_to.channels.dedup();
        policies::check_targets(&self.clone().into())?;
        Ok(self)
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let caller = saving.caller;
        let policy = Policy { id: saving.id(), ..self.into() };
        let mut tx = caller.store().begin().await?;
        policies::save(&mut tx, &caller.domain.id, policy).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let mut tx = caller.store().begin().await?;
        policies::delete(&mut tx, &caller.domain.id, &id).await?;
        Ok(tx.commit().await?)
    }

    async fn reorder(caller: &Caller, ids: Vec<String>) -> Result {
        let mut tx = caller.store().begin().await?;
        for (position, id) in ids.into_iter().enumerate() {
            policies::reorder(&mut tx, &caller.domain.id, &id, position).await?;
        }
        Ok(tx.commit().await?)
    }
}
