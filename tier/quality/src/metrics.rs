//! The counter of quality reviews.

use messages::Tx;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::LazyLock;

words! {
    /// What has happened to a review.
    pub enum ReviewEvent {
        Submitted = "submitted",
        Acknowledged = "acknowledged",
        Appealed = "appealed",
        Upheld = "upheld",
        Rescored = "rescored",
    }
}

static REVIEWS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    meter.u64_counter("centralita.reviews").with_description("Steps of quality reviews, by event.").build()
});

pub(super) fn count(tx: &Tx, event: ReviewEvent) {
    tx.after_commit(move || REVIEWS.add(1, &[KeyValue::new("event", event.word())]));
}

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub fn start_counting() {
    use ReviewEvent::*;
    for event in [Submitted, Acknowledged, Appealed, Upheld, Rescored] {
        REVIEWS.add(0, &[KeyValue::new("event", event.word())]);
    }
}
