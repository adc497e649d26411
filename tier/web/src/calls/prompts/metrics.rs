//! The metrics of prompts and of speech servers.

use messages::voice::prompts::speech::SpeechUse;
use opentelemetry::KeyValue;
use opentelemetry::metrics::{Counter, Histogram};
use tokio::time::Instant;

const BOUNDS_S: [f64; 7] = [0.1, 0.5, 1.0, 2.5, 10.0, 30.0, 120.0];

pub(super) struct Metrics {
    request_time: Histogram<f64>,
    missing: Counter<u64>,
}

impl Default for Metrics {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let request_time = meter
            .f64_histogram("centralita.speech.request")
            .with_unit("s")
            .with_description("Time of a request to a workspace's speech server, by use and outcome.")
            .with_boundaries(BOUNDS_S.into())
            .build();
        let missing = meter
            .u64_counter("centralita.prompts.missing")
            .with_description("Prompts and texts that a call could not play, because they have no audio.")
            .build();
        missing.add(0, &[]);
        Self { request_time, missing }
    }
}

impl Metrics {
    pub(super) fn count_request(&self, purpose: SpeechUse, is_answered: bool, began: Instant) {
        let outcome = if is_answered { "answered" } else { "failed" };
        let labels = [KeyValue::new("use", purpose.word()), KeyValue::new("outcome", outcome)];
        self.request_time.record(began.elapsed().as_secs_f64(), &labels);
    }

    pub(super) fn count_missing(&self) {
        self.missing.add(1, &[]);
    }
}
