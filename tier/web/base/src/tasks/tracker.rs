//! Keeps track of an instance's periodic tasks, and of the work that it does beside them.

use crate::tasks::periodic_tasks::PeriodicTask;
use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The work for one domain or account.
#[derive(Default)]
struct Work {
    /// How often some has started.
    starts: u64,
    /// The names of what is running, by the number of its start.
    running: BTreeMap<u64, &'static str>,
}

#[derive(Default)]
struct State {
    tasks: Vec<Arc<PeriodicTask>>,
    /// By the id of the domain or account.
    work: HashMap<String, Work>,
}

/// Cheap to clone.
#[derive(Clone, Default)]
pub struct Tracker(Arc<Mutex<State>>);

/// Work counts as running until this is dropped.
pub struct Running {
    tracker: Tracker,
    owner: String,
    number: u64,
}

impl Drop for Running {
    fn drop(&mut self) {
        if let Some(work) = self.tracker.state().work.get_mut(&self.owner) {
            work.running.remove(&self.number);
        }
    }
}

impl Tracker {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn add_task(&self, task: Arc<PeriodicTask>) {
        self.state().tasks.push(task);
    }

    /// The periodic tasks, in the order in which they were started.
    pub fn tasks(&self) -> Vec<Arc<PeriodicTask>> {
        self.state().tasks.clone()
    }

    /// Notes the start of work that no periodic task awaits. `owner` is the id of its domain or account.
    pub fn start(&self, name: &'static str, owner: &str) -> Running {
        let mut state = self.state();
        let work = state.work.entry(owner.to_owned()).or_default();
        work.starts += 1;
        work.running.insert(work.starts, name);
        Running { tracker: self.clone(), owner: owner.to_owned(), number: work.starts }
    }

    /// How often work has started for a domain or account.
    pub fn starts(&self, owner: &str) -> u64 {
        self.state().work.get(owner).map_or(0, |work| work.starts)
    }

    /// The name of the oldest work that is running for a domain or account.
    pub fn oldest_running(&self, owner: &str) -> Option<&'static str> {
        self.state().work.get(owner)?.running.values().next().copied()
    }
}
