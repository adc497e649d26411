//! The processor time and memory of processes on the generator's machine, while a stage's load is steady.

mod processes;
mod trend;

pub use processes::Process;
pub(super) use processes::{GENERATOR, Watcher, check};
pub(super) use trend::{Memory, Trend};

use super::figures::Sample;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// What the processes of one name have used in one interval.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Used {
    /// Seconds of processor time a second.
    pub(super) cores: f64,
    /// At its end.
    pub(super) memory_mib: f64,
}

/// What they have used in a stage.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Usage {
    pub(super) cores: f64,
    /// `None` without messages.
    pub(super) ms_per_message: Option<f64>,
    pub(super) memory: Memory,
}

/// Sums some samples up, by the processes' names.
pub(super) fn of(samples: &[&Sample]) -> BTreeMap<String, Usage> {
    let names: BTreeSet<&String> = samples.iter().flat_map(|sample| sample.processes.keys()).collect();
    let usage = |name: &String| {
        let own = || samples.iter().filter_map(|sample| Some((*sample, sample.processes.get(name)?)));
        let cores: f64 = own().map(|(_, used)| used.cores).sum();
        let messages: f64 = own().map(|(sample, _)| sample.messages_per_s).sum();
        let memory: Vec<(f64, f64)> = own().map(|(sample, used)| (sample.at_s, used.memory_mib)).collect();
        Usage {
            cores: cores / memory.len() as f64,
            ms_per_message: (messages > 0.0).then(|| 1_000.0 * cores / messages),
            memory: Memory::of(&memory),
        }
    };
    names.into_iter().map(|name| (name.clone(), usage(name))).collect()
}
