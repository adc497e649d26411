//! Checks every invariant at every entry of a replay.

use super::ReplayStep;
use crate::replica_checker::{self, Broken, Options, ReplicaChecker};
use routing::ShardId;

/// Checks a log from its beginning, as the simulator checks replicas while they apply.
#[derive(Debug)]
pub struct Checker {
    replica_checker: ReplicaChecker,
    node: u64,
}

impl Checker {
    /// For the log of a shard that this node exported.
    #[must_use]
    pub fn new(node: u64, shard: ShardId) -> Self {
        let mut replica_checker = ReplicaChecker::new(Options::default());
        replica_checker.began(node, shard);
        Self { replica_checker, node }
    }

    /// Checks one command or index. All of them from the log's beginning must come by: what an invariant says about
    /// history is checked by what was seen here.
    pub fn take(&mut self, seen: &ReplayStep<'_>) {
        match *seen {
            ReplayStep::Passed { index, shard } => self.replica_checker.passed(self.node, shard, index),
            ReplayStep::Applied { entry, outcome, events, shard, last_of_index } => {
                let node = self.node;
                self.replica_checker.applied(&replica_checker::Applied {
                    node,
                    entry,
                    outcome,
                    events,
                    shard,
                    last_of_index,
                });
            }
        }
    }

    /// How many invariants were broken.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.replica_checker.figures().broken
    }

    /// The first of them.
    #[must_use]
    pub fn broken(&self) -> &[Broken] {
        self.replica_checker.broken()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use routing::entry::Request;
    use routing::settings::{DomainSettings, QueueSettings};
    use routing::{AccountId, Command, DomainId, Effects, Entry, LogTime, PlantedBug, Position, Shard};

    fn checked(bug: Option<PlantedBug>) -> Checker {
        let mut shard = Shard::new(ShardId(1));
        if let Some(bug) = bug {
            shard.plant(bug);
        }
        let settings = DomainSettings { name: "Support".into(), ..DomainSettings::default() };
        let queue = QueueSettings { name: "Sales".into(), ..QueueSettings::default() };
        let commands = [
            Command::CreateDomain { account: AccountId(1), settings },
            Command::CreateQueue { settings: queue },
        ];
        let mut checker = Checker::new(1, ShardId(1));
        checker.take(&ReplayStep::Passed { index: 0, shard: &shard });
        for (index, command) in (1..).zip(commands) {
            let request = Request { id: None, domain: DomainId(1), expected_version: None, command };
            let position = Position { index, ordinal: 0 };
            let entry = Entry { position, time: LogTime(index), wall_ms: 1, request };
            let mut effects = Effects::default();
            let outcome = shard.apply(&entry, &mut effects);
            let events = &effects.events;
            let (entry, outcome, shard) = (&entry, &outcome, &shard);
            checker.take(&ReplayStep::Applied { entry, outcome, events, shard, last_of_index: true });
        }
        checker
    }

    #[test]
    fn a_fault_of_the_core_is_named_with_its_index() {
        assert_eq!(checked(None).broken(), []);
        let checker = checked(Some(PlantedBug::SequenceGap));
        assert!(checker.count() > 0);
        let first = checker.broken().iter().find(|broken| broken.promise == "R-15").expect("a gap");
        assert!(first.to_string().contains("R-15 broken at shard_1 index 1.0"), "{first}");
    }
}
