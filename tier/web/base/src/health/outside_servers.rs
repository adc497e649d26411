//! The model and speech servers whose requests keep failing at this instance.

use opentelemetry::KeyValue;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// Fewer failures in a row may be due to their inputs.
const FAILURES_MIN: u32 = 3;
/// A server that is no longer asked counts as failing for this long. Retries come more often.
const REMEMBERED_FOR: Duration = Duration::from_secs(30 * 60);

/// A workspace's domain, and the word for what its server does.
type Server = (String, &'static str);
/// The failures since each server's last answer, and the time of the last one.
type Failures = BTreeMap<Server, (u32, Instant)>;

#[derive(Clone, Default)]
pub struct OutsideServers(Arc<Mutex<Failures>>);

impl OutsideServers {
    fn failures(&self) -> MutexGuard<'_, Failures> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Takes note of a request. An administrator's test of unsaved settings has no domain, and does not count.
    pub fn note(&self, domain: &str, kind: &'static str, is_answered: bool) {
        let (server, mut failures) = ((domain.to_owned(), kind), self.failures());
        if is_answered || domain.is_empty() {
            failures.remove(&server);
        } else {
            let count = failures.get(&server).map_or(0, |(count, _)| *count);
            failures.insert(server, (count.saturating_add(1), Instant::now()));
        }
    }

    pub fn export(&self) {
        let servers = self.clone();
        opentelemetry::global::meter("centralita")
            .i64_observable_gauge("centralita.server.failing")
            .with_description("1 while the requests to a domain's model or speech server keep failing.")
            .with_callback(move |gauge| {
                // Dashboards show 0 instead of no data.
                gauge.observe(0, &[KeyValue::new("domain", ""), KeyValue::new("server", "")]);
                let mut failures = servers.failures();
                failures.retain(|_, (_, last_at)| last_at.elapsed() < REMEMBERED_FOR);
                for ((domain, kind), _) in failures.iter().filter(|(_, (count, _))| *count >= FAILURES_MIN) {
                    gauge.observe(
                        1,
                        &[KeyValue::new("domain", domain.clone()), KeyValue::new("server", *kind)],
                    );
                }
            })
            .build();
    }
}
