//! Combines a reader's rights and a query's filters into conditions on facts.

use crate::facts::TAG_SEPARATOR;
use crate::{Dimension, Filter, Rights};
use messages::accounts::cluster_config::{self, Kind};
use messages::reporting::facts::Fact;
use messages::{Db, Result};
use std::collections::BTreeSet;

/// The keys that a fact may have in one dimension.
#[derive(Debug, Clone)]
pub(crate) struct Condition {
    pub(crate) dimension: Dimension,
    pub(crate) values: BTreeSet<String>,
}

impl Condition {
    fn new<'a>(dimension: Dimension, values: impl IntoIterator<Item = &'a String>) -> Self {
        Self { dimension, values: values.into_iter().cloned().collect() }
    }

    pub(crate) fn holds(&self, key: &str) -> bool {
        values_in(self.dimension, key).any(|value| self.values.contains(value))
    }

    /// Turns a condition on queues into one on their current members.
    async fn of_members(self, db: &Db, domain: &str) -> Result<Self> {
        let agents = cluster_config::list(db, domain, Kind::Agent).await?;
        let members = agents.iter().filter(|agent| agent.queues.iter().any(|queue| self.holds(queue)));
        Ok(Self::new(Dimension::Agent, members.map(|agent| &agent.id)))
    }
}

/// The values in a stored key: itself, or each of its tags or fields.
pub(crate) fn values_in(dimension: Dimension, key: &str) -> impl Iterator<Item = &str> {
    key.splitn(if dimension.has_several_values() { usize::MAX } else { 1 }, TAG_SEPARATOR)
}

/// Conditions that must all hold. Time filters are handled by the timeline.
#[derive(Debug, Clone)]
pub(crate) struct Selection(pub(crate) Vec<Condition>);

impl Selection {
    /// Returns `None` if a condition needs a dimension that this kind of fact lacks.
    pub(crate) async fn of(db: &Db, fact: Fact, rights: &Rights, filters: &[Filter]) -> Result<Option<Self>> {
        let mut limits = Self::of_rights(rights).0;
        let filters =
            filters.iter().filter(|filter| !filter.dimension.is_time() && !filter.values.is_empty());
        limits.extend(filters.map(|filter| Condition::new(filter.dimension, &filter.values)));
        let mut conditions = Vec::new();
        for limit in limits {
            conditions.push(match limit.dimension {
                Dimension::Queue if fact == Fact::Presence => limit.of_members(db, &rights.domain).await?,
                dimension if Dimension::of(fact).contains(&dimension) => limit,
                _ => return Ok(None),
            });
        }
        Ok(Some(Self(conditions)))
    }

    /// A reader who is limited to queues or to an agent never sees facts that have none.
    pub(crate) fn of_rights(Rights { queues, agent, .. }: &Rights) -> Self {
        let limit =
            |dimension, ids: &[String]| Condition::new(dimension, ids.iter().filter(|id| !id.is_empty()));
        let queues = queues.as_ref().map(|queues| limit(Dimension::Queue, queues));
        let agent = agent.as_ref().map(|agent| limit(Dimension::Agent, std::slice::from_ref(agent)));
        Self(queues.into_iter().chain(agent).collect())
    }

    pub(crate) fn on(&self, dimension: Dimension) -> impl Iterator<Item = &Condition> {
        self.0.iter().filter(move |condition| condition.dimension == dimension)
    }

    pub(crate) fn allows(&self, dimension: Dimension, key: &str) -> bool {
        self.on(dimension).all(|condition| condition.holds(key))
    }
}
