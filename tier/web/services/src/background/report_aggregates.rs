//! The task that keeps the aggregates of reports up to date, and its metric.

use opentelemetry::metrics::Gauge;
use std::sync::{Arc, LazyLock};
use web_base::{Result, Tier};

pub(super) const TASK: &str = "sums";

static AGE: LazyLock<Gauge<f64>> = LazyLock::new(|| {
    opentelemetry::global::meter("centralita")
        .f64_gauge("centralita.report.sums.age")
        .with_unit("s")
        .with_description("Age of the reports' figures, in the domain where they are oldest.")
        .build()
});

/// It returns only with a failure.
pub(super) async fn keep(tier: Arc<Tier>) -> Result {
    Ok(reports::aggregates::keep_up(&tier.store, record_age).await?)
}

fn record_age(age_ms: i64) {
    AGE.record(age_ms as f64 / 1_000.0, &[]);
}
