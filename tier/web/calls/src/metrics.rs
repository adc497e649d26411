//! The metrics of calls. A touchpoint's gauges are 0 except at the instance that holds it.

use super::shared::LineLoad;
use messages::voice::calls::{AudioSide, Direction, Outcome};
use messages::voice::conferences;
use opentelemetry::KeyValue;
use opentelemetry::metrics::{Counter, Gauge, Histogram};
use std::time::Duration;
use voice::Reason;

const RING_BOUNDS_S: [f64; 10] = [0.005, 0.01, 0.02, 0.03, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0];

/// The reason why a call moves to another media server.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MoveReason {
    Lost,
    Draining,
}

pub(crate) struct Metrics {
    ended: Counter<u64>,
    refused: Counter<u64>,
    guests: Counter<u64>,
    lost_browsers: Counter<u64>,
    missing_audio: Counter<u64>,
    adopted: Counter<u64>,
    moved: Counter<u64>,
    media_failures: Counter<u64>,
    live: Gauge<u64>,
    parties: Gauge<u64>,
    unreachable: Gauge<u64>,
    limit_use: Gauge<f64>,
    ring_delay: Histogram<f64>,
}

impl Default for Metrics {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let counter =
            |name: &'static str, about: &'static str| meter.u64_counter(name).with_description(about).build();
        let gauge =
            |name: &'static str, about: &'static str| meter.u64_gauge(name).with_description(about).build();
        let metrics = Self {
            ended: counter("centralita.voice.calls", "Calls that have ended, by direction and outcome."),
            refused: counter("centralita.voice.refusals", "Callers who were turned away, by reason."),
            lost_browsers: counter(
                "centralita.voice.lost_browsers",
                "Browsers that answered a call, and then had no audio connection for too long.",
            ),
            missing_audio: counter(
                "centralita.voice.missing_audio",
                "Phones whose audio did not arrive, by side.",
            ),
            guests: counter("centralita.voice.guests", "People who were added to calls, by role."),
            adopted: counter(
                "centralita.voice.adoptions",
                "Calls that were continued from another instance.",
            ),
            moved: counter("centralita.voice.moves", "Calls that moved to another media server, by reason."),
            media_failures: counter(
                "centralita.voice.media_failures",
                "Calls and phones that no media server could take.",
            ),
            live: gauge("centralita.voice.live_calls", "Calls that a touchpoint's switchboard runs."),
            parties: gauge("centralita.voice.parties", "Phones that ring or are connected, by touchpoint."),
            unreachable: gauge(
                "centralita.voice.unreachable",
                "1 while a touchpoint is not registered at its PBX.",
            ),
            limit_use: meter
                .f64_gauge("centralita.voice.limit_use")
                .with_description(
                    "The part of a touchpoint's limit of calls or of its dialling rate that is in use.",
                )
                .build(),
            ring_delay: meter
                .f64_histogram("centralita.voice.ring_delay")
                .with_unit("s")
                .with_description(
                    "Time from the arrival of a call that finds an agent free to ringing that phone.",
                )
                .with_boundaries(RING_BOUNDS_S.into())
                .build(),
        };
        // Dashboards show 0 instead of no data.
        super::recording::start_counting();
        metrics.load("", LineLoad::default());
        metrics.adopted.add(0, &[]);
        metrics.moved.add(0, &[KeyValue::new("reason", "lost")]);
        metrics.media_failures.add(0, &[]);
        metrics.unreachable("", false);
        metrics.ended.add(0, &labels(Direction::Inbound, Outcome::Completed.word()));
        metrics
    }
}

impl Metrics {
    /// Without an outcome it is a callback that continues.
    pub(super) fn ended(&self, direction: Direction, outcome: Option<Outcome>) {
        self.ended.add(1, &labels(direction, outcome.map_or("postponed", Outcome::word)));
    }

    pub(super) fn refused(&self, reason: Reason) {
        let reason = match reason {
            Reason::Busy => "full",
            Reason::Overloaded => "overloaded",
            Reason::Unavailable => "unavailable",
            Reason::Declined => "blocked",
        };
        self.refused.add(1, &[KeyValue::new("reason", reason)]);
    }

    pub(super) fn adopted(&self) {
        self.adopted.add(1, &[]);
    }

    pub(super) fn moved(&self, reason: MoveReason) {
        let reason = match reason {
            MoveReason::Lost => "lost",
            MoveReason::Draining => "draining",
        };
        self.moved.add(1, &[KeyValue::new("reason", reason)]);
    }

    pub(super) fn lacked_media_server(&self) {
        self.media_failures.add(1, &[]);
    }

    pub(super) fn load(&self, touchpoint: &str, load: LineLoad) {
        let labels = [KeyValue::new("touchpoint", touchpoint.to_owned())];
        self.live.record(load.calls as u64, &labels);
        self.parties.record(load.parties as u64, &labels);
        for (limit, part) in [("calls", load.calls_part), ("dialling_rate", load.dialling_part)] {
            self.limit_use.record(part, &[labels[0].clone(), KeyValue::new("limit", limit)]);
        }
    }

    pub(super) fn unreachable(&self, touchpoint: &str, is_unreachable: bool) {
        self.unreachable.record(is_unreachable.into(), &[KeyValue::new("touchpoint", touchpoint.to_owned())]);
    }

    pub(super) fn missing_audio(&self, side: AudioSide) {
        let side = match side {
            AudioSide::Customer => "customer",
            AudioSide::Agent => "agent",
            AudioSide::None => "guest",
        };
        self.missing_audio.add(1, &[KeyValue::new("side", side)]);
    }

    pub(super) fn lost_browser(&self) {
        self.lost_browsers.add(1, &[]);
    }

    pub(super) fn guest_answered(&self, role: conferences::Role) {
        self.guests.add(1, &[KeyValue::new("role", role.word())]);
    }

    pub(super) fn rang(&self, delay: Duration) {
        self.ring_delay.record(delay.as_secs_f64(), &[]);
    }
}

fn labels(direction: Direction, outcome: &'static str) -> [KeyValue; 2] {
    [KeyValue::new("direction", direction.word()), KeyValue::new("outcome", outcome)]
}
