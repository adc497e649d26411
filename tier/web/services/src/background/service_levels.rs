//! Exports each queue's service level as Live and reports calculate it, so that alerts agree with the screens.
//!
//! A domain is measured only by the instance that follows its events.

use messages::Store;
use messages::accounts::cluster_config::{self, Kind, Resource};
use opentelemetry::KeyValue;
use reports::Measure;
use reports::live::{RecentLegs, Totals};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use web_base::tasks::periodic_tasks;
use web_base::{Result, Tier};

/// The shortest period of Live.
const PERIOD_MS: i64 = 15 * 60_000;
/// This stays below the SDK's 2,000 series of an instrument.
const QUEUES_MAX: usize = 1_900;
/// One domain cannot take them all.
const QUEUES_PER_DOMAIN_MAX: usize = 1_000;

struct QueueLevel {
    labels: [KeyValue; 3],
    /// `None` if no segment counts towards it.
    level: Option<f64>,
    target: Option<f64>,
}

impl QueueLevel {
    fn new(queue: &Resource, totals: &Totals) -> Self {
        // The alert takes a target as the sign that a queue is measured here, so a quiet queue has one too.
        let configured_target = queue.target_percent.map(|percent| percent as f64 / 100.0);
        Self {
            labels: [
                KeyValue::new("domain", queue.domain.clone()),
                KeyValue::new("queue", queue.id.clone()),
                KeyValue::new("name", queue.name.clone()),
            ],
            level: totals.fraction(Measure::ServiceLevel).value(),
            target: totals.fraction(Measure::ServiceTarget).value().or(configured_target),
        }
    }
}

/// The latest figures of a domain.
pub(super) struct DomainLevels {
    domain: String,
    queues: Mutex<Vec<QueueLevel>>,
    legs: tokio::sync::Mutex<RecentLegs>,
}

/// The domains that this instance measures, by their IDs. Cheap to clone.
#[derive(Clone, Default)]
pub(crate) struct ServiceLevels(Arc<Mutex<BTreeMap<String, Weak<DomainLevels>>>>);

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl ServiceLevels {
    /// Measures and exports a domain until the result is dropped.
    pub(super) fn register(&self, domain: &str) -> Arc<DomainLevels> {
        let levels = Arc::new(DomainLevels {
            domain: domain.to_owned(),
            queues: Mutex::default(),
            legs: RecentLegs::new(PERIOD_MS).into(),
        });
        lock(&self.0).insert(domain.to_owned(), Arc::downgrade(&levels));
        levels
    }

    fn domains(&self) -> Vec<Arc<DomainLevels>> {
        lock(&self.0).values().filter_map(Weak::upgrade).collect()
    }

    pub(super) fn export(&self) {
        let about = "Service level of the last 15 minutes, as in Live and reports.";
        self.export_gauge("centralita.service_level", about, |queue| queue.level);
        let about = "Service level target, weighted by the segments of the last 15 minutes.";
        self.export_gauge("centralita.service_target", about, |queue| queue.target);
    }

    fn export_gauge(&self, name: &'static str, about: &'static str, figure: fn(&QueueLevel) -> Option<f64>) {
        let levels = self.clone();
        opentelemetry::global::meter("centralita")
            .f64_observable_gauge(name)
            .with_unit("1")
            .with_description(about)
            .with_callback(move |gauge| {
                for domain in levels.domains() {
                    for queue in lock(&domain.queues).iter() {
                        if let Some(value) = figure(queue) {
                            gauge.observe(value, &queue.labels);
                        }
                    }
                }
            })
            .build();
    }
}

/// Updates the figures. If that fails in a domain, it exports none instead of old ones, and the others get their turn.
pub(super) async fn measure(tier: Arc<Tier>) -> Result {
    let mut room = QUEUES_MAX;
    let mut outcome: Result = Ok(());
    let mut covered = tier.state::<ServiceLevels>().domains();
    covered.retain(|levels| periodic_tasks::covers(&levels.domain));
    for levels in covered {
        tier.load.yield_to_conversations().await;
        match read(
            &tier.store,
            &levels.domain,
            &mut *levels.legs.lock().await,
            room.min(QUEUES_PER_DOMAIN_MAX),
        )
        .await
        {
            Ok(queues) => {
                room -= queues.len();
                *lock(&levels.queues) = queues;
            }
            Err(problem) => {
                lock(&levels.queues).clear();
                outcome = Err(problem);
            }
        }
    }
    outcome
}

fn has_target(queue: &Resource) -> bool {
    queue.target_ms.is_some() || !queue.channel_targets.0.is_empty()
}

async fn read(
    store: &Store,
    domain: &str,
    recent: &mut RecentLegs,
    queues_max: usize,
) -> Result<Vec<QueueLevel>> {
    let all = cluster_config::cached_list(store, domain, Kind::Queue).await?;
    let queues: Vec<&Resource> =
        all.iter().filter(|queue| !queue.deleted && has_target(queue)).take(queues_max).collect();
    if queues.is_empty() {
        return Ok(Vec::new());
    }
    recent.update(store, domain).await?;
    let mut by_queue: BTreeMap<String, Totals> = BTreeMap::new();
    for (place, totals) in recent.totals_since(store.now() - PERIOD_MS) {
        by_queue.entry(place.queue).or_default().add(&totals);
    }
    let level = |queue: &Resource| QueueLevel::new(queue, &by_queue.remove(&queue.id).unwrap_or_default());
    Ok(queues.into_iter().map(level).collect())
}
