//! Lists a domain's queues, creates many at once, and changes their targets, dispositions and wrap-up.

use super::PeopleEditor;
use messages::accounts::cluster_config::Resource;
use messages::base::limits;
use messages::staff::people::fold;
use messages::wording;
use proto::v1::{self, admin_client::AdminClient};
use std::collections::HashSet;
use tonic::Code;
use web_base::cluster::directory;
use web_base::{Problem, Result};

const NEW_QUEUES_MAX: usize = 200;
/// As in the form of a single queue.
const WRAP_UP_MS: u64 = 120_000;

impl PeopleEditor<'_> {
    /// The domain's queues, as the cluster has them.
    pub async fn queues(&self) -> Result<Vec<Resource>> {
        directory::queues(self.cluster, &self.domain.id).await
    }

    /// The same with all their settings.
    pub async fn queues_with_settings(&self) -> Result<Vec<v1::Queue>> {
        directory::queues_with_settings(self.cluster, &self.domain.id).await
    }

    /// Makes a queue for each name that is new, and returns their number.
    pub async fn add_queues(&self, names: &[String]) -> Result<usize> {
        limits::count("queues", names.len(), NEW_QUEUES_MAX)?;
        let names = names.iter().map(|name| limits::required("name", name));
        let mut names = names.collect::<messages::Result<Vec<_>>>()?;
        let mut known: HashSet<String> = self.queues().await?.iter().map(|queue| fold(&queue.name)).collect();
        names.retain(|name| known.insert(fold(name)));
        for name in &names {
            self.create_queue(&Self::new_queue_settings(name), None).await?;
        }
        Ok(names.len())
    }

    /// The settings that a queue starts with.
    pub fn new_queue_settings(name: &str) -> v1::QueueSettings {
        v1::QueueSettings { name: name.to_owned(), wrap_up_max_ms: WRAP_UP_MS, ..Default::default() }
    }

    pub(crate) async fn create_queue(
        &self,
        settings: &v1::QueueSettings,
        target: Option<v1::ServiceTarget>,
    ) -> Result {
        let create = |node, mutation| {
            let request = v1::CreateQueueRequest {
                mutation,
                domain: self.domain.id.clone(),
                settings: Some(settings.clone()),
                supervisor: self.actor.to_owned(),
            };
            async move { AdminClient::new(node).create_queue(request).await }
        };
        let queue = self.cluster.configure(&self.domain.id, create).await?.id;
        if target.is_none() {
            return Ok(());
        }
        let policy = Some(v1::Policy { rules: Vec::new(), target });
        let mask = vec!["policy".to_owned()];
        self.send_change(v1::ChangeQueueRequest { queue, policy, mask, ..Default::default() }, None).await
    }

    /// Changes a queue's dispositions, wrap-up time and target. Its waiting rules and other settings stay. The change is
    /// refused if another user has changed the queue since it was read.
    pub async fn change_queue(
        &self,
        queue: &v1::Queue,
        change: impl FnOnce(&mut v1::QueueSettings, &mut Option<v1::ServiceTarget>),
    ) -> Result {
        let former = queue.settings.clone().unwrap_or_default();
        let mut policy = queue.policy.as_ref().and_then(|state| state.policy.clone()).unwrap_or_default();
        let (mut settings, former_target) = (former.clone(), policy.target);
        change(&mut settings, &mut policy.target);
        let differences = [
            ("dispositions", settings.dispositions != former.dispositions),
            ("disposition_required", settings.disposition_required != former.disposition_required),
            ("wrap_up_max", settings.wrap_up_max_ms != former.wrap_up_max_ms),
            ("policy", policy.target != former_target),
        ];
        let changed = differences.into_iter().filter(|(_, differs)| *differs);
        let mask: Vec<String> = changed.map(|(setting, _)| setting.to_owned()).collect();
        if mask.is_empty() {
            return Ok(());
        }
        let request = v1::ChangeQueueRequest {
            queue: queue.id.clone(),
            settings: Some(settings),
            policy: Some(policy),
            mask,
            ..Default::default()
        };
        self.send_change(request, Some(queue.version)).await
    }

    async fn send_change(&self, request: v1::ChangeQueueRequest, expected_version: Option<u64>) -> Result {
        let send = |node, mutation: Option<v1::Mutation>| {
            let request = v1::ChangeQueueRequest {
                mutation: mutation.map(|mutation| v1::Mutation { expected_version, ..mutation }),
                supervisor: self.actor.to_owned(),
                ..request.clone()
            };
            async move { AdminClient::new(node).change_queue(request).await }
        };
        match self.cluster.configure(&request.queue, send).await {
            Ok(_) => Ok(()),
            Err(status) if status.code() == Code::Aborted => Err(Problem::wrong(wording!(
                "queue_changed_meanwhile",
                "another user has just changed this queue: try again"
            ))),
            Err(status) => Err(status.into()),
        }
    }
}
