//! The metrics of searches and their indexes.

use opentelemetry::KeyValue;
use opentelemetry::metrics::{Gauge, Histogram};
use tokio::time::Instant;

const BOUNDS_S: [f64; 8] = [0.001, 0.005, 0.02, 0.1, 0.5, 2.5, 10.0, 60.0];

pub(super) struct Metrics {
    searches: Histogram<f64>,
    builds: Histogram<f64>,
    memory: Gauge<u64>,
}

impl Default for Metrics {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let searches = meter
            .f64_histogram("centralita.knowledge.search")
            .with_unit("s")
            .with_description(
                "Time of a search in articles, without the request for its embedding, by method.",
            )
            .with_boundaries(BOUNDS_S.into())
            .build();
        let builds = meter
            .f64_histogram("centralita.knowledge.index_build")
            .with_unit("s")
            .with_description("Time to load or update a workspace's index of articles.")
            .with_boundaries(BOUNDS_S.into())
            .build();
        let memory = meter
            .u64_gauge("centralita.knowledge.index")
            .with_unit("By")
            .with_description("Memory of this instance's indexes of articles.")
            .build();
        Self { searches, builds, memory }
    }
}

impl Metrics {
    pub(super) fn count_search(&self, has_embedding: bool, began: Instant) {
        let method = if has_embedding { "embeddings" } else { "words" };
        self.searches.record(began.elapsed().as_secs_f64(), &[KeyValue::new("method", method)]);
    }

    pub(super) fn count_build(&self, total_bytes: usize, began: Instant) {
        self.builds.record(began.elapsed().as_secs_f64(), &[]);
        self.memory.record(total_bytes as u64, &[]);
    }
}
