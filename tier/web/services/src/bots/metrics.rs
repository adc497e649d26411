//! The metrics of bots' turns.

use super::Outcome;
use ::bots::Kind;
use ::flows::reply::Next;
use opentelemetry::KeyValue;
use opentelemetry::metrics::{Counter, Histogram};
use std::time::Duration;

const BOUNDS_S: [f64; 9] = [0.005, 0.025, 0.1, 0.5, 1.0, 2.5, 10.0, 30.0, 120.0];

pub(super) struct Metrics {
    turns: Counter<u64>,
    time: Histogram<f64>,
    written_answers: Counter<u64>,
}

impl Default for Metrics {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let turns = meter
            .u64_counter("centralita.bot.turns")
            .with_description("Turns of virtual agents, by kind and outcome.")
            .build();
        let time = meter
            .f64_histogram("centralita.bot.turn")
            .with_unit("s")
            .with_description("Time of a virtual agent's turn, by kind.")
            .with_boundaries(BOUNDS_S.into())
            .build();
        let written_answers = meter
            .u64_counter("centralita.bot.written_answers")
            .with_description("Answers from articles that bots wanted a language model to write, by outcome.")
            .build();
        // A rate misses the first increase of a series that did not exist.
        for kind in Kind::ALL {
            turns.add(0, &[KeyValue::new("kind", kind.word()), KeyValue::new("outcome", "failed")]);
        }
        Self { turns, time, written_answers }
    }
}

impl Metrics {
    pub(super) fn count_written_answer(&self, outcome: &'static str) {
        self.written_answers.add(1, &[KeyValue::new("outcome", outcome)]);
    }

    pub(super) fn count(&self, kind: Kind, outcome: &Outcome, time: Duration) {
        let outcome = match outcome {
            Outcome::Replied { reply, is_unanswered, .. } => match reply.next {
                Next::Continue if *is_unanswered => "offered",
                Next::Continue => "answered",
                Next::HandOver => "handed_over",
                Next::Close => "solved",
            },
            Outcome::Later { .. } => "later",
            Outcome::Failed(_) => "failed",
        };
        let kind = KeyValue::new("kind", kind.word());
        self.turns.add(1, &[kind.clone(), KeyValue::new("outcome", outcome)]);
        self.time.record(time.as_secs_f64(), &[kind]);
    }
}
