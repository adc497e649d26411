//! The metrics of a server.

use opentelemetry::KeyValue;
use opentelemetry::metrics::{Counter, Gauge, UpDownCounter};

pub(super) struct Metrics {
    pub rooms: UpDownCounter<i64>,
    pub dropped_chunks: Counter<u64>,
    rooms_max: Gauge<u64>,
    packets: Counter<u64>,
    ticks: Counter<u64>,
    refusals: Counter<u64>,
    ended: Counter<u64>,
}

/// A thread adds these up by itself and reports them each second, which costs less than a metric for each packet.
#[derive(Default)]
pub(super) struct Counts {
    pub received: u64,
    pub sent: u64,
    pub from_strangers: u64,
    pub invalid: u64,
    pub unsent: u64,
    pub ticks_on_time: u64,
    pub ticks_late: u64,
    pub ticks_skipped: u64,
}

impl Counts {
    pub(super) fn count_sending(&mut self, has_succeeded: bool) {
        self.sent += u64::from(has_succeeded);
        self.unsent += u64::from(!has_succeeded);
    }
}

impl Metrics {
    pub(super) fn new(rooms_max: u32) -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let counter =
            |name: &'static str, about: &'static str| meter.u64_counter(name).with_description(about).build();
        let metrics = Self {
            rooms: meter
                .i64_up_down_counter("centralita.media.rooms")
                .with_description("Calls on a media server.")
                .build(),
            rooms_max: meter
                .u64_gauge("centralita.media.rooms_max")
                .with_description("Calls that a media server accepts.")
                .build(),
            dropped_chunks: counter(
                "centralita.media.recording_dropped",
                "Seconds of recordings that were dropped before a web instance had stored them.",
            ),
            packets: counter("centralita.media.packets", "Packets on the audio ports, by outcome."),
            ticks: counter("centralita.media.ticks", "Rounds of mixing 20 ms of audio, by outcome."),
            refusals: counter(
                "centralita.media.refusals",
                "Calls, ports and controllers that were refused, by reason.",
            ),
            ended: counter("centralita.media.rooms_ended", "Calls that have left a media server, by reason."),
        };
        metrics.rooms_max.record(rooms_max.into(), &[]);
        // An alert sees the first increase only of a series that existed before.
        metrics.rooms.add(0, &[]);
        metrics.dropped_chunks.add(0, &[]);
        metrics.report(&mut Counts::default());
        for reason in ["full", "share", "draining", "port", "secret"] {
            metrics.refusals.add(0, &[KeyValue::new("reason", reason)]);
        }
        for reason in ["closed", "expired", "panicked"] {
            metrics.ended.add(0, &[KeyValue::new("reason", reason)]);
        }
        metrics
    }

    pub(super) fn refused(&self, reason: &'static str) {
        self.refusals.add(1, &[KeyValue::new("reason", reason)]);
    }

    pub(super) fn room_ended(&self, reason: &'static str) {
        self.ended.add(1, &[KeyValue::new("reason", reason)]);
    }

    /// Leaves the counts at zero.
    pub(super) fn report(&self, counts: &mut Counts) {
        let counts = std::mem::take(counts);
        for (counter, outcome, count) in [
            (&self.packets, "received", counts.received),
            (&self.packets, "sent", counts.sent),
            (&self.packets, "stranger", counts.from_strangers),
            (&self.packets, "invalid", counts.invalid),
            (&self.packets, "unsent", counts.unsent),
            (&self.ticks, "on_time", counts.ticks_on_time),
            (&self.ticks, "late", counts.ticks_late),
            (&self.ticks, "skipped", counts.ticks_skipped),
        ] {
            counter.add(count, &[KeyValue::new("outcome", outcome)]);
        }
    }
}
