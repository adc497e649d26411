//! The metrics of recordings.

use messages::voice::recordings::SAMPLES_PER_SECOND;
use messages::voice::recordings::live::Status;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::LazyLock;

const OUTCOMES: [Status; 3] = [Status::Recording, Status::NoAnnouncement, Status::StorageFull];

static STARTS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Calls that were to be recorded, by outcome.";
    meter.u64_counter("centralita.recording.calls").with_description(about).build()
});

static AUDIO: LazyLock<Counter<f64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Recorded audio that was stored, or lost because the store was unavailable.";
    meter.f64_counter("centralita.recording.audio").with_unit("s").with_description(about).build()
});

static UNCOMPRESSED: LazyLock<Counter<f64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Recorded audio that had waited too long to be compressed.";
    meter.f64_counter("centralita.recording.uncompressed").with_unit("s").with_description(about).build()
});

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub(crate) fn start_counting() {
    for outcome in OUTCOMES {
        STARTS.add(0, &[KeyValue::new("outcome", outcome.word())]);
    }
    count_stored(0);
    count_lost(0);
    count_uncompressed(0);
}

pub(super) fn count_start(status: Status) {
    if OUTCOMES.contains(&status) {
        STARTS.add(1, &[KeyValue::new("outcome", status.word())]);
    }
}

pub(super) fn count_stored(samples: usize) {
    count_audio("stored", samples);
}

pub(super) fn count_lost(samples: usize) {
    count_audio("lost", samples);
}

pub(super) fn count_uncompressed(samples: usize) {
    UNCOMPRESSED.add(samples as f64 / SAMPLES_PER_SECOND as f64, &[]);
}

fn count_audio(outcome: &'static str, samples: usize) {
    AUDIO.add(samples as f64 / SAMPLES_PER_SECOND as f64, &[KeyValue::new("outcome", outcome)]);
}
