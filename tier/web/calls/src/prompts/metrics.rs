//! The metric of prompts.

use opentelemetry::metrics::Counter;

pub(super) struct Metrics {
    missing: Counter<u64>,
}

impl Default for Metrics {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let missing = meter
            .u64_counter("centralita.prompts.missing")
            .with_description("Prompts and texts that a call could not play, because they have no audio.")
            .build();
        missing.add(0, &[]);
        Self { missing }
    }
}

impl Metrics {
    pub(super) fn count_missing(&self) {
        self.missing.add(1, &[]);
    }
}
