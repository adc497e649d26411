//! The metric that counts the attempts of action runs.

use crate::Tx;
use crate::automations::rule_runs::ActionRun;
use automations::Service;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::LazyLock;

const LOCAL: &str = "local";
pub(super) const AGAIN: &str = "again";
pub(super) const PAUSED: &str = "paused";

static ACTION_RUNS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Tries of the actions of rules and flows, by service and outcome.";
    meter.u64_counter("centralita.automation.deeds").with_description(about).build()
});

fn add(service: &'static str, outcome: &'static str, tries: u64) {
    ACTION_RUNS.add(tries, &[KeyValue::new("service", service), KeyValue::new("outcome", outcome)]);
}

/// Counts an attempt at the commit.
pub(super) fn count(tx: &mut Tx, action_run: &ActionRun, outcome: &'static str) {
    let service = action_run.action.service().unwrap_or(LOCAL);
    tx.after_commit(move || add(service, outcome, 1));
}

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub(crate) fn start_counting() {
    for service in Service::ALL.map(Service::word).into_iter().chain([LOCAL]) {
        ["done", "failed", "unclear", AGAIN, PAUSED].into_iter().for_each(|outcome| add(service, outcome, 0));
    }
}
