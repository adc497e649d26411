//! SLA policies. Companies are customers' data and not configuration, so those that a policy names must exist.

use super::super::item::{Item, Order, Review, Saving, Stored};
use super::super::names::{Kind, Names};
use messages::cases::policies;
use messages::cases::policy::{Conditions, Policy, Target};
use messages::customers::companies;
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::{Problem, Result};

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

async fn company_id(caller: &Caller, name: &str) -> Result<String> {
    let id = companies::named(caller.store(), &caller.user.account, name).await?;
    id.ok_or_else(|| Problem::invalid(format!("there is no company '{name:.80}': create it under Contacts")))
}

impl Item for SlaPolicy {
    const SECTION: &'static str = "sla_policies";
    const ORDER: Order = Order::Significant;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let mut all = Vec::new();
        for mut policy in policies::list(caller.store(), &caller.domain.id).await? {
            let names = companies::names(caller.store(), &policy.applies_to.companies).await?;
            for company in &mut policy.applies_to.companies {
                *company = names.get(company).unwrap_or(company).clone();
            }
            all.push(Stored::new(policy.id.clone(), policy.into()));
        }
        Ok(all)
    }

    fn references(&mut self) -> Vec<(Kind, &mut String)> {
        let queues = self.applies_to.queues.iter_mut().map(|queue| (Kind::Queue, queue));
        queues.chain([(Kind::Hours, &mut self.schedule)]).collect()
    }

    fn normalised(mut self) -> Result<Self> {
        self.applies_to.channels.sort_unstable();
        self.applies_to.channels.dedup();
        policies::check_targets(&self.clone().into())?;
        Ok(self)
    }

    async fn review(&self, _: Option<&Stored<Self>>, caller: &Caller, _: &Names) -> Result<Review> {
        let mut review = Review::default();
        for name in &self.applies_to.companies {
            match company_id(caller, name).await {
                Err(problem) if problem.is_transient() => return Err(problem),
                outcome => review.problems.extend(outcome.err().map(|problem| problem.to_string())),
            }
        }
        Ok(review)
    }

    async fn save(mut self, saving: Saving<'_, Self>) -> Result {
        let caller = saving.caller;
        for company in &mut self.applies_to.companies {
            *company = company_id(caller, company).await?;
        }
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
