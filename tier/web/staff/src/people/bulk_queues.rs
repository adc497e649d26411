//! The endpoint that changes many queues at once. One queue's refusal does not stop the others, and a repeat changes
//! nothing.

use super::bulk::LeftOut;
use super::changes::editor;
use messages::base::limits;
use messages::staff::people::fold;
use messages::wording;
use proto::v1;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::requests;
use web_base::cluster::directory;
use web_base::{Problem, Result};

/// Queues of one request.
const QUEUES_MAX: usize = 50;
/// The cluster's limits.
const DISPOSITIONS_MAX: usize = 256;
const TARGET_MS: std::ops::RangeInclusive<u64> = 1_000..=24 * 3_600_000;

requests! {
    pub(crate) struct ChangeQueues {
        queues: BTreeSet<String>,
        /// Absent: each queue keeps its own.
        target: Option<QueueServiceTarget>,
        /// It has no effect beside a `target`.
        remove_target: bool,
        /// These replace each queue's own. Absent: they stay.
        dispositions: Option<Vec<String>>,
        add_dispositions: Vec<String>,
        remove_dispositions: Vec<String>,
        /// Absent: it stays.
        disposition_required: Option<bool>,
    }

    /// This percentage of conversations is to be answered within this time.
    pub(crate) struct QueueServiceTarget {
        percent: u32,
        within_ms: u64,
    }
}

pub(crate) async fn change(caller: &Caller, request: ChangeQueues) -> Result<Vec<LeftOut>> {
    let request = request.checked()?;
    request.queues.iter().try_for_each(|id| caller.check_id(id))?;
    if !request.queues.iter().all(|id| id.starts_with("queue_")) {
        return Err(Problem::unknown("queue"));
    }
    let cluster = caller.admin_cluster();
    let editor = editor(caller, &cluster);
    let mut left_out = Vec::new();
    for id in &request.queues {
        let Some(queue) = directory::fetch_queue(&cluster, id).await? else {
            left_out.push(LeftOut::new(id, &Problem::unknown("queue")));
            continue;
        };
        if let Err(problem) =
            editor.change_queue(&queue, |settings, target| request.apply(settings, target)).await
        {
            left_out.push(LeftOut::new(&queue.settings.unwrap_or_default().name, &problem));
        }
    }
    Ok(left_out)
}

impl ChangeQueues {
    /// The same with tidy names. It refuses what every queue would refuse.
    fn checked(self) -> Result<Self> {
        limits::count("queues", self.queues.len(), QUEUES_MAX)?;
        if let Some(QueueServiceTarget { percent, within_ms }) = &self.target
            && !((1..=100).contains(percent) && TARGET_MS.contains(within_ms))
        {
            return Err(Problem::wrong(wording!(
                "target_out_of_range",
                "a service target needs a percentage from 1 to 100, and a time from 1 second to 24 hours"
            )));
        }
        Ok(Self {
            dispositions: self.dispositions.as_deref().map(tidy_names).transpose()?,
            add_dispositions: tidy_names(&self.add_dispositions)?,
            remove_dispositions: tidy_names(&self.remove_dispositions)?,
            ..self
        })
    }

    fn apply(&self, settings: &mut v1::QueueSettings, target: &mut Option<v1::ServiceTarget>) {
        if let Some(QueueServiceTarget { percent, within_ms }) = self.target {
            *target = Some(v1::ServiceTarget { within_ms, percent });
        } else if self.remove_target {
            *target = None;
        }
        if let Some(is_required) = self.disposition_required {
            settings.disposition_required = is_required;
        }
        if self.dispositions.is_some() {
            settings.dispositions.clear();
        }
        settings.dispositions.retain(|own| !has_name(&self.remove_dispositions, own));
        for name in self.dispositions.iter().flatten().chain(&self.add_dispositions) {
            if !has_name(&settings.dispositions, name) {
                settings.dispositions.push(name.clone());
            }
        }
    }
}

fn tidy_names(names: &[String]) -> Result<Vec<String>> {
    limits::count("dispositions", names.len(), DISPOSITIONS_MAX)?;
    Ok(names.iter().map(|name| limits::required("name", name)).collect::<messages::Result<_>>()?)
}

/// It ignores case and accents.
fn has_name(names: &[String], name: &str) -> bool {
    let name = fold(name);
    names.iter().any(|other| fold(other) == name)
}
