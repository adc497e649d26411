//! Groups become queues. A queue is never renamed, because the configuration knows it by its name.

use super::item::{Item, Stored};
use crate::Result;
use crate::records::{Group, Thing};
use crate::run::Run;
use crate::state::Fingerprint;
use crate::workspace::Named;
use serde_json::json;
use std::collections::BTreeMap;

/// By the ids of their groups.
pub(crate) type Queues = BTreeMap<String, Named>;

pub(crate) async fn load(run: &Run<'_>, groups: &[Group]) -> Result<Queues> {
    let all = async || run.workspace.api.list::<Named>("/queues").await;
    let mut present = all().await?;
    let mut queues = Queues::new();
    for Group { id, name } in groups {
        let is_named = |queue: &&Named| queue.name.to_lowercase() == name.to_lowercase();
        let own = match run.remembered_key(Thing::Queue, id) {
            Some(key) => present.iter().find(|queue| queue.id == key),
            None => present.iter().find(is_named),
        };
        let item = Item {
            thing: Thing::Queue,
            id,
            name,
            target: format!("the queue '{}'", own.map_or(name, |queue| &queue.name)),
            wanted: Fingerprint::of(&()),
            present: own.map(|queue| Stored::new(&queue.id, &())),
            obstacle: None,
        };
        let create = async || {
            if let Err(refusal) = run.workspace.apply("queues", [json!({ "name": name })]).await? {
                return Ok(Err(refusal));
            }
            present = all().await?;
            let created = present.iter().find(is_named).map(|queue| Stored::new(&queue.id, &()));
            Ok(created.ok_or_else(|| "its new queue is not listed yet: run the command again".to_owned()))
        };
        if run.bring(item, create).await? && run.options.is_dry_run {
            queues.insert(id.clone(), Named { id: String::new(), name: name.clone() });
        }
    }
    for (group, key) in run.remembered_keys(Thing::Queue) {
        if let Some(queue) = present.iter().find(|queue| queue.id == key) {
            queues.insert(group, Named { id: key, name: queue.name.clone() });
        }
    }
    Ok(queues)
}
