//! The metrics of requests to model servers. The language model's tokens are counted in `insights`.

use ::bots::{Cause, Failure};
use opentelemetry::KeyValue;
use opentelemetry::metrics::{Counter, Histogram};
use tokio::time::Instant;

const BOUNDS_S: [f64; 8] = [0.025, 0.1, 0.5, 1.0, 2.5, 10.0, 30.0, 120.0];

pub(super) struct Metrics {
    time: Histogram<f64>,
    embedding_tokens: Counter<u64>,
}

impl Default for Metrics {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let time = meter
            .f64_histogram("centralita.model.request")
            .with_unit("s")
            .with_description("Time of a request to a workspace's model server, by use and outcome.")
            .with_boundaries(BOUNDS_S.into())
            .build();
        let embedding_tokens = meter
            .u64_counter("centralita.model.embedding_tokens")
            .with_description("Tokens that embedding servers have counted, by use.")
            .build();
        Self { time, embedding_tokens }
    }
}

impl Metrics {
    pub(super) fn count(&self, purpose: &'static str, failure: Option<&Failure>, began: Instant) {
        let outcome = match failure.map(|failure| failure.cause) {
            None => "answered",
            Some(Cause::Late) => "late",
            Some(_) => "failed",
        };
        let labels = [KeyValue::new("use", purpose), KeyValue::new("outcome", outcome)];
        self.time.record(began.elapsed().as_secs_f64(), &labels);
    }

    pub(super) fn count_embedding_tokens(&self, purpose: &'static str, tokens: u64) {
        self.embedding_tokens.add(tokens, &[KeyValue::new("use", purpose)]);
    }
}
