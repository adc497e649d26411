//! Prepares a restored state for use by a new cluster.

use super::Shard;
use crate::domain::Domain;

/// Numbers left out of ids that cost nothing to leave out.
const SKIPPED: u64 = 1_000_000;
/// Numbers left out of ids whose entities stand in a slab: a word of memory each.
const SKIPPED_IN_SLABS: u32 = 1_000;

impl Shard {
    /// Makes a state that was taken from a backup good to go on with. What the former cluster did
    /// after it is unknown here, but not to the world: ids it may have given out are left out,
    /// sessions it may have opened are stale, and its clock does not bind the ages of request
    /// ids. A function of the state; not an entry, so not for a group that runs.
    pub fn reborn(&mut self) {
        for domain in self.domains.values_mut() {
            reborn(domain);
        }
    }
}

fn reborn(domain: &mut Domain) {
    let counters = &mut domain.counters;
    counters.conversation = counters.conversation.saturating_add(SKIPPED);
    counters.offer = counters.offer.saturating_add(SKIPPED);
    for counter in [&mut counters.queue, &mut counters.agent, &mut counters.touchpoint] {
        *counter = counter.saturating_add(SKIPPED_IN_SLABS);
    }
    for agent in domain.agents.iter_mut() {
        agent.epoch.0 = agent.epoch.0.saturating_add(SKIPPED);
        agent.devices = None;
    }
    domain.requests.forget_clock();
    domain.crossings.skip(SKIPPED);
}

#[cfg(test)]
mod tests {
    use crate::settings::QueueSettings;
    use crate::table_testing::Fixture;
    use crate::testing::DOMAIN;
    use crate::{Command, Rejected, RequestId};

    #[test]
    fn a_restored_state_goes_on_and_knows_no_desk_of_before() {
        let mut fixture = Fixture::new();
        fixture.offered();
        let before = fixture.world.shard.clone();
        let offer = fixture.offer;
        fixture.world.shard.reborn();
        assert_ne!(before.state_hash(), fixture.world.shard.state_hash());
        // The desk of before is stale, and so is any that the former cluster may have opened since.
        let stale = Command::Accept { desk: fixture.a, offer };
        assert!(matches!(fixture.world.refused(stale), Rejected::StaleEpoch { .. }));
        let former = fixture.a.epoch;
        let desk = fixture.world.desk(fixture.a.agent);
        assert!(desk.epoch.0 > former.0 + 1_000, "{desk:?}");
        // What it was offered is still its offer.
        fixture.world.ok(Command::Accept { desk, offer });
        assert_eq!(fixture.world.stage(fixture.id), "assigned");
        let again = fixture.world.start(fixture.voice);
        assert!(again.number > 1_000_000, "{again}");
        let agent = fixture.world.agent(&[fixture.plain]);
        assert!((1_000..2_000).contains(&agent.number), "{agent}");
        let queue =
            fixture.world.queue_with(QueueSettings { name: "new".to_owned(), ..QueueSettings::default() });
        assert!((1_000..2_000).contains(&queue.number), "{queue}");
    }

    /// The backup is a day old: requests of today are answered as ever, and those of ten minutes ago
    /// are too old, which a clock of yesterday would not know.
    #[test]
    fn the_age_of_request_ids_counts_from_the_clock_of_today() {
        const DAY_MS: u64 = 86_400_000;
        let mut fixture = Fixture::new();
        fixture.waiting();
        let ask = |fixture: &mut Fixture, made_ms: u64, wall_ms: u64| {
            let id = RequestId(u128::from(made_ms) << 80);
            let command = Command::Abandon { conversation: fixture.id };
            let mut entry = fixture.world.entry(DOMAIN, command, Some(id));
            entry.wall_ms = wall_ms;
            fixture.world.shard.apply(&entry, &mut crate::Effects::default())
        };
        ask(&mut fixture, 1_000, 1_000).expect("abandoned");
        fixture.world.shard.reborn();
        let over = |outcome| matches!(outcome, Err(Rejected::WrongState { .. }));
        assert!(over(ask(&mut fixture, DAY_MS, DAY_MS)));
        let late = ask(&mut fixture, DAY_MS - 600_000, DAY_MS);
        assert!(matches!(late, Err(Rejected::RequestTooOld { .. })), "{late:?}");
    }
}
