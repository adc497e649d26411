//! The metric of speech servers.

use messages::voice::prompts::speech::SpeechUse;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Histogram;
use tokio::time::Instant;

const BOUNDS_S: [f64; 7] = [0.1, 0.5, 1.0, 2.5, 10.0, 30.0, 120.0];

pub(super) struct SpeechMetrics {
    request_time: Histogram<f64>,
}

impl Default for SpeechMetrics {
    fn default() -> Self {
        let request_time = opentelemetry::global::meter("centralita")
            .f64_histogram("centralita.speech.request")
            .with_unit("s")
            .with_description("Time of a request to a workspace's speech server, by use and outcome.")
            .with_boundaries(BOUNDS_S.into())
            .build();
        Self { request_time }
    }
}

impl SpeechMetrics {
    pub(super) fn count_request(&self, purpose: SpeechUse, is_answered: bool, began: Instant) {
        let outcome = if is_answered { "answered" } else { "failed" };
        let labels = [KeyValue::new("use", purpose.word()), KeyValue::new("outcome", outcome)];
        self.request_time.record(began.elapsed().as_secs_f64(), &labels);
    }
}
