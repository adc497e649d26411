//! Finds a domain's queues by the names in a file.

use super::cells;
use messages::accounts::cluster_config::Resource;
use messages::staff::people::fold;
use messages::wording;
use std::collections::HashMap;
use web_base::{Problem, Result};

/// A domain's queues.
pub(super) struct Queues {
    /// The ids of each folded name.
    ids: HashMap<String, Vec<String>>,
    names: HashMap<String, String>,
}

impl Queues {
    pub(super) fn new(queues: Vec<Resource>) -> Self {
        let mut ids: HashMap<String, Vec<String>> = HashMap::new();
        for queue in &queues {
            ids.entry(fold(&queue.name)).or_default().push(queue.id.clone());
        }
        Self { ids, names: queues.into_iter().map(|queue| (queue.id, queue.name)).collect() }
    }

    pub(super) fn names(&self, ids: &[String]) -> Vec<String> {
        ids.iter().filter_map(|id| self.names.get(id).cloned()).collect()
    }

    /// Whether several queues have a name, ignoring case and accents.
    pub(super) fn is_shared(&self, name: &str) -> bool {
        self.ids.get(&fold(name)).is_some_and(|ids| ids.len() > 1)
    }

    /// The names in a cell.
    pub(super) fn split<'a>(&self, cell: &'a str) -> Vec<&'a str> {
        cells::split(cell, |name| self.ids.contains_key(&fold(name)))
    }

    /// The queues of a name: none, one, or those among its namesakes that the person is in.
    pub(super) fn find(&self, name: &str, present: &[String]) -> Result<Vec<String>> {
        let mut ids = self.ids.get(&fold(name)).cloned().unwrap_or_default();
        if ids.len() <= 1 {
            return Ok(ids);
        }
        let is_exact = |id: &String| self.names[id] == name;
        if ids.iter().any(is_exact) {
            ids.retain(is_exact);
        }
        if ids.len() > 1 {
            ids.retain(|id| present.contains(id));
        }
        if ids.is_empty() {
            return Err(Problem::wrong(wording!(
                "import_queue_twice",
                "several queues are named '{name}': rename one of them",
                name
            )));
        }
        Ok(ids)
    }
}
