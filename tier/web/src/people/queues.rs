//! Lists a domain's queues, and creates many at once.

use super::PeopleEditor;
use crate::Result;
use crate::cluster::directory;
use messages::accounts::cluster_config::Resource;
use messages::base::limits;
use messages::staff::people::fold;
use proto::v1::{self, admin_client::AdminClient};
use std::collections::HashSet;

const NEW_QUEUES_MAX: usize = 200;
/// As in the form of a single queue.
const WRAP_UP_MS: u64 = 120_000;

impl PeopleEditor<'_> {
    /// The domain's queues, as the cluster has them.
    pub(crate) async fn queues(&self) -> Result<Vec<Resource>> {
        directory::queues(self.cluster, &self.domain.id).await
    }

    /// Makes a queue for each name that is new, and returns their number.
    pub(crate) async fn add_queues(&self, names: &[String]) -> Result<usize> {
        limits::count("queues", names.len(), NEW_QUEUES_MAX)?;
        let names = names.iter().map(|name| limits::required("name", name));
        let mut names = names.collect::<messages::Result<Vec<_>>>()?;
        let mut known: HashSet<String> = self.queues().await?.iter().map(|queue| fold(&queue.name)).collect();
        names.retain(|name| known.insert(fold(name)));
        for name in &names {
            self.create_queue(name).await?;
        }
        Ok(names.len())
    }

    async fn create_queue(&self, name: &str) -> Result {
        let create = |node, mutation| {
            let settings =
                v1::QueueSettings { name: name.to_owned(), wrap_up_max_ms: WRAP_UP_MS, ..Default::default() };
            let request = v1::CreateQueueRequest {
                mutation,
                domain: self.domain.id.clone(),
                settings: Some(settings),
                supervisor: self.actor.to_owned(),
            };
            async move { AdminClient::new(node).create_queue(request).await }
        };
        self.cluster.client.change(&self.domain.id, create).await?;
        Ok(())
    }
}
