//! Lists the queues, agents, tags and other values that a user can filter by.

use super::{Reader, Scope};
use crate::{Dimension, Key};
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::self_service::{bots, flows};
use messages::{Db, Result};
use std::collections::{BTreeMap, BTreeSet};

impl Reader<'_> {
    /// The values within the user's rights, by dimension. Deleted queues, agents and touchpoints come last.
    pub async fn choices(self, db: &Db) -> Result<BTreeMap<Dimension, Vec<Key>>> {
        let (user, domain) = (self.user, self.domain);
        let mut queues =
            cluster_config::with_unique_names(cluster_config::list(db, &domain.id, Kind::Queue).await?);
        let mut agents =
            cluster_config::with_unique_names(cluster_config::list(db, &domain.id, Kind::Agent).await?);
        match self.scope() {
            Scope::Own => agents.retain(|agent| agent.id == user.agent),
            Scope::Queues => {
                queues.retain(|queue| user.queues.contains(&queue.id));
                agents.retain(|agent| agent.queues.iter().any(|queue| user.queues.contains(queue)));
            }
            Scope::Domain => {}
        }
        let dispositions: BTreeSet<&String> =
            queues.iter().flat_map(|queue| queue.dispositions.iter()).collect();
        let flows = flows::list(db, &domain.id).await?.into_iter();
        let bots = bots::names(db, &domain.id).await?.into_iter();
        Ok(BTreeMap::from([
            (Dimension::Disposition, keys_of_words(dispositions)),
            (Dimension::Queue, keys_of_resources(queues)),
            (Dimension::Agent, keys_of_resources(agents)),
            (
                Dimension::Touchpoint,
                keys_of_resources(cluster_config::list(db, &domain.id, Kind::Touchpoint).await?),
            ),
            (Dimension::Tag, keys_of_words(&domain.settings.tags)),
            (Dimension::DeclineReason, keys_of_words(&domain.settings.reject_reasons)),
            (Dimension::Flow, flows.map(|flow| Key { id: flow.id, name: flow.name }).collect()),
            (Dimension::Bot, bots.map(|(id, name)| Key { id, name }).collect()),
        ]))
    }
}

fn keys_of_resources(mut resources: Vec<Resource>) -> Vec<Key> {
    resources.sort_by_key(|resource| resource.deleted);
    resources.into_iter().map(|Resource { id, name, .. }| Key { id, name }).collect()
}

fn keys_of_words<'a>(words: impl IntoIterator<Item = &'a String>) -> Vec<Key> {
    words.into_iter().map(|word| Key { id: word.clone(), name: word.clone() }).collect()
}
