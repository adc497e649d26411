//! The counters of cases and of SLA targets.

use crate::Tx;
use crate::cases::place::Cause;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::LazyLock;

words! {
    /// What has happened to a case.
    pub enum CaseEvent { Created = "created", Paused = "paused", Solved = "solved", Reopened = "reopened" }
}

words! {
    /// What has happened to a target.
    pub enum SlaEvent { Warned = "warned", Met = "met", Missed = "missed" }
}

static CASES: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    meter.u64_counter("centralita.cases").with_description("Changes of cases, by event.").build()
});

static TARGETS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    meter.u64_counter("centralita.sla.targets").with_description("Targets of SLA policies, by event.").build()
});

static MISPLACED: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let description = "Unsolved cases that a check has found in nobody's list, by cause.";
    meter.u64_counter("centralita.cases.misplaced").with_description(description).build()
});

pub(crate) fn count_misplaced(cause: Cause, cases: usize) {
    MISPLACED.add(cases as u64, &[KeyValue::new("cause", cause.word())]);
}

pub(crate) fn count_case(tx: &Tx, event: CaseEvent) {
    tx.after_commit(move || CASES.add(1, &[KeyValue::new("event", event.word())]));
}

pub(crate) fn count_target(tx: &Tx, event: SlaEvent) {
    tx.after_commit(move || TARGETS.add(1, &[KeyValue::new("event", event.word())]));
}

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub(crate) fn start_counting() {
    for cause in Cause::FAULTS {
        count_misplaced(cause, 0);
    }
    for event in [CaseEvent::Created, CaseEvent::Paused, CaseEvent::Solved, CaseEvent::Reopened] {
        CASES.add(0, &[KeyValue::new("event", event.word())]);
    }
    for event in [SlaEvent::Warned, SlaEvent::Met, SlaEvent::Missed] {
        TARGETS.add(0, &[KeyValue::new("event", event.word())]);
    }
}
