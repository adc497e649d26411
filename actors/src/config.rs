//! The engine's configuration.

use crate::{EventLimits, Observer};
use routing::{PlantedBug, feature_level};
use std::sync::Arc;
use std::time::Duration;

/// Settings of an engine. What consensus needs is in `consensus::Config`.
#[derive(Debug, Clone)]
pub struct EngineConfig {
    /// How long a desk may be silent before its lease is lost. Real time, 100 ms to 10 min; the
    /// API promises 10 s.
    pub lease: Duration,
    /// A node that cannot be reached for this long is replaced by another in the groups where it
    /// votes, if there is one that does not. It gets its place back when it returns.
    pub lost_after: Duration,
    /// The highest feature level that this node knows: that of the build, but for rehearsals of
    /// upgrades ([`feature_level`]).
    pub level: u32,
    /// What this node shares its fate with, as [`consensus::About`] says; a group's replicas and voters are
    /// spread over zones. Empty where that is not said.
    pub zone: String,
    /// How often the replicas of a shard compare their states, in log time at speed 1.
    pub states_compared_every: Duration,
    /// The storage limits for a shard's events.
    pub events: EventLimits,
    /// Messages that may wait for one desk before its session ends as too slow, 1 to 65,536.
    pub session_messages_max: usize,
    /// Calls of this node's clients that may be under way at once; more are overloaded. Domains share them
    /// ([`DomainQuotas`](crate::Shares)).
    pub calls_max: usize,
    /// Whether commands that panic on purpose are let through, for tests of the fault path.
    pub allow_panic: bool,
    /// Whether shards report to [`Feed`](crate::Feed)s, for metrics and traces.
    pub figures: bool,
    /// Looks on at what every replica of this node applies; none in production.
    pub observer: Option<Arc<dyn Observer>>,
    /// A fault planted in the core, for tests of the checkers.
    #[doc(hidden)]
    pub planted: Option<PlantedBug>,
    /// A mistake of the engine itself, for proofs of the cluster simulator.
    #[cfg(feature = "seeded-bugs")]
    pub seeded_bug: Option<crate::SeededBug>,
}

impl Default for EngineConfig {
    fn default() -> Self {
        Self {
            lease: Duration::from_secs(10),
            lost_after: Duration::from_secs(300),
            level: feature_level::LATEST,
            zone: String::new(),
            states_compared_every: Duration::from_secs(3_600),
            events: EventLimits::default(),
            session_messages_max: 1_024,
            calls_max: 20_480,
            allow_panic: false,
            figures: false,
            observer: None,
            planted: None,
            #[cfg(feature = "seeded-bugs")]
            seeded_bug: None,
        }
    }
}

impl EngineConfig {
    pub(crate) fn check(&self) -> Result<(), String> {
        let lease_ms = self.lease.as_millis();
        if !(100..=600_000).contains(&lease_ms) {
            return Err(format!("lease {lease_ms} ms: use 100 ms to 600,000 ms"));
        }
        if !(feature_level::FIRST..=feature_level::REHEARSAL).contains(&self.level) {
            return Err(format!(
                "level {}: use {} to {}",
                self.level,
                feature_level::FIRST,
                feature_level::REHEARSAL
            ));
        }
        if !(1..=65_536).contains(&self.session_messages_max) {
            return Err(format!("session messages {}: use 1 to 65,536", self.session_messages_max));
        }
        if self.calls_max == 0 || self.events.memory_events_max == 0 || self.events.backlog_events_max == 0 {
            return Err("no bound may be 0".to_owned());
        }
        Ok(())
    }
}
