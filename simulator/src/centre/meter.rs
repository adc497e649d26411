//! Timings and counts of the current stage.

use super::figures::{Measure, Sample, Stage, Times};
use super::usage::Used;
use hdrhistogram::Histogram;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Mutex, MutexGuard, PoisonError};
use tokio::time::Instant;

/// Further causes of retries and failures count as one.
const CAUSES_MAX: usize = 50;

type Histograms = BTreeMap<Measure, Histogram<u64>>;

/// A wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timed {
    /// The moment at which its cause was due.
    pub since: Instant,
    /// Its end.
    pub until: Instant,
}

/// The times of single messages, in the order of their ends.
#[derive(Debug, Default)]
pub struct Trace {
    /// Messages, until they were acknowledged.
    pub acknowledged: Vec<Timed>,
    /// Messages between a customer and an agent, until the other side had them.
    pub delivered: Vec<Timed>,
    /// First turns, until a desk had them.
    pub first_turns: Vec<Timed>,
}

impl Trace {
    fn note(&mut self, measure: Measure, since: Instant) {
        let list = match measure {
            Measure::Acknowledged => &mut self.acknowledged,
            Measure::ToDesk | Measure::ToCustomer => &mut self.delivered,
            Measure::Wait => &mut self.first_turns,
            _ => return,
        };
        list.push(Timed { since, until: Instant::now() });
    }
}

struct Tally {
    began: Instant,
    stage: Stage,
    whole: Histograms,
    /// Since the last sample.
    recent: Histograms,
    sampled_at: Instant,
    /// The last cause of a retry or a failure.
    trouble: Option<String>,
    /// Kept from the first [`Meter::extend_trace`] on.
    trace: Option<Trace>,
}

impl Tally {
    fn new() -> Self {
        let now = Instant::now();
        Self {
            began: now,
            stage: Stage::default(),
            whole: [].into(),
            recent: [].into(),
            sampled_at: now,
            trouble: None,
            trace: None,
        }
    }
}

pub(super) struct Meter(Mutex<Tally>);

impl Default for Meter {
    fn default() -> Self {
        Self(Mutex::new(Tally::new()))
    }
}

impl Meter {
    fn tally(&self) -> MutexGuard<'_, Tally> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn begin_stage(&self) {
        *self.tally() = Tally::new();
    }

    /// Records the time since a moment, unless that was before the stage.
    pub(super) fn record(&self, measure: Measure, since: Instant) {
        let microseconds = since.elapsed().as_micros() as u64;
        let Tally { began, whole, recent, trace, .. } = &mut *self.tally();
        if let Some(trace) = trace {
            trace.note(measure, since);
        }
        for histograms in [whole, recent].into_iter().filter(|_| since >= *began) {
            let histogram =
                histograms.entry(measure).or_insert_with(|| Histogram::new(2).expect("two digits"));
            histogram.record(microseconds).expect("it grows as needed");
        }
    }

    /// Hands over the times since the last call.
    pub(super) fn extend_trace(&self, all: &mut Trace) {
        let new = self.tally().trace.replace(Trace::default()).unwrap_or_default();
        all.acknowledged.extend(new.acknowledged);
        all.delivered.extend(new.delivered);
        all.first_turns.extend(new.first_turns);
    }

    pub(super) fn note_retry(&self, cause: impl Display) {
        let mut tally = self.tally();
        count(&mut tally.stage.retries, &cause);
        tally.trouble = Some(cause.to_string());
    }

    /// Counts a command that another agent, or a deadline, has overtaken. That is no trouble.
    pub(super) fn note_late(&self, method: &str) {
        count(&mut self.tally().stage.retries, format_args!("{method} came too late"));
    }

    pub(super) fn note_failure(&self, cause: impl Display) {
        let mut tally = self.tally();
        count(&mut tally.stage.failures, &cause);
        tally.trouble = Some(cause.to_string());
    }

    pub(super) fn take_trouble(&self) -> Option<String> {
        self.tally().trouble.take()
    }

    /// Ends an interval.
    pub(super) fn sample(&self, open_conversations: usize, processes: BTreeMap<String, Used>) -> Sample {
        let mut tally = self.tally();
        let recent = std::mem::take(&mut tally.recent);
        let interval = std::mem::replace(&mut tally.sampled_at, Instant::now()).elapsed();
        let at = |quantile| {
            let ms = |times: &Histogram<u64>| times.value_at_quantile(quantile) as f64 / 1_000.0;
            recent.iter().map(|(measure, times)| (*measure, ms(times))).collect()
        };
        let messages = recent.get(&Measure::Acknowledged).map_or(0, Histogram::len);
        let sample = Sample {
            at_s: tally.began.elapsed().as_secs_f64(),
            messages_per_s: messages as f64 / interval.as_secs_f64(),
            open_conversations,
            p50_ms: at(0.5),
            p99_ms: at(0.99),
            processes,
        };
        tally.stage.samples.push(sample.clone());
        sample
    }

    /// The stage's times, samples and causes.
    pub(super) fn end_stage(&self) -> Stage {
        let Tally { stage, whole, .. } = std::mem::replace(&mut *self.tally(), Tally::new());
        let times = whole.into_iter().map(|(measure, times)| {
            let buckets = times.iter_recorded().map(|one| (one.value_iterated_to(), one.count_at_value()));
            (measure, Times::of(buckets.collect()))
        });
        Stage { times: times.collect(), ..stage }
    }
}

fn count(counts: &mut BTreeMap<String, u64>, cause: impl Display) {
    let mut cause = cause.to_string();
    if counts.len() >= CAUSES_MAX && !counts.contains_key(&cause) {
        "others".clone_into(&mut cause);
    }
    *counts.entry(cause).or_default() += 1;
}
