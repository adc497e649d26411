//! The figures of a run, as its JSON has them. Those of several generators add up.

use super::usage::{self, Usage, Used};
use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A time that is measured. Each runs from the moment at which its cause was due.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, clap::ValueEnum)]
#[serde(rename_all = "snake_case")]
#[value(rename_all = "snake_case")]
pub(super) enum Measure {
    ToDesk,
    ToCustomer,
    Acknowledged,
    FlowQuestion,
    Wait,
    CallAnswer,
    Status,
    SignIn,
    Reconnect,
    Cases,
    Inbox,
    LiveGap,
    Lateness,
}

impl Measure {
    pub(super) fn name(self) -> String {
        clap::ValueEnum::to_possible_value(&self).map(|value| value.get_name().to_owned()).unwrap_or_default()
    }

    pub(super) fn meaning(self) -> &'static str {
        match self {
            Self::ToDesk => "a customer's message, until its desk has it",
            Self::ToCustomer => "an agent's message, until its customer has it",
            Self::Acknowledged => "a message, until it is acknowledged",
            Self::FlowQuestion => "a first message, until the flow's question",
            Self::Wait => "a first turn, until a desk has it",
            Self::CallAnswer => "a call, until an agent's phone has answered",
            Self::Status => "a change of status, until it is acknowledged",
            Self::SignIn => "a sign-in, until the agent is available",
            Self::Reconnect => "a lost socket, until its desk is back",
            Self::Cases => "a request of the Cases screen",
            Self::Inbox => "a reading of the inbox",
            Self::LiveGap => "between two updates of Live",
            Self::Lateness => "the generator's own delay of an arrival",
        }
    }
}

/// The distribution of a measure.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Times {
    pub(super) count: u64,
    pub(super) p50_ms: f64,
    pub(super) p99_ms: f64,
    pub(super) max_ms: f64,
    /// Counts by microseconds, rounded up by less than 1 %.
    buckets: BTreeMap<u64, u64>,
}

impl Times {
    pub(super) fn of(buckets: BTreeMap<u64, u64>) -> Self {
        let times = Self { count: buckets.values().sum(), buckets, ..Self::default() };
        let [p50_ms, p99_ms, max_ms] = [50.0, 99.0, 100.0].map(|percent| times.percentile_ms(percent));
        Self { p50_ms, p99_ms, max_ms, ..times }
    }

    pub(super) fn percentile_ms(&self, percent: f64) -> f64 {
        let rank = (self.count as f64 * percent / 100.0).ceil() as u64;
        let mut below = 0;
        let bucket = self.buckets.iter().find(|(_, count)| {
            below += **count;
            below >= rank
        });
        bucket.map_or(0.0, |(microseconds, _)| *microseconds as f64 / 1_000.0)
    }

    fn add(&mut self, other: Self) {
        add_counts(&mut self.buckets, other.buckets);
        *self = Self::of(std::mem::take(&mut self.buckets));
    }
}

fn add_counts<Key: Ord>(counts: &mut BTreeMap<Key, u64>, others: BTreeMap<Key, u64>) {
    for (key, count) in others {
        *counts.entry(key).or_default() += count;
    }
}

/// One interval of a stage, for plots.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Sample {
    /// Its end, from the stage's start.
    pub(super) at_s: f64,
    pub(super) messages_per_s: f64,
    pub(super) open_conversations: usize,
    pub(super) p50_ms: BTreeMap<Measure, f64>,
    pub(super) p99_ms: BTreeMap<Measure, f64>,
    /// By their names.
    #[serde(default)]
    pub(super) processes: BTreeMap<String, Used>,
}

impl Sample {
    /// Percentiles do not add up, so the slower generator's stand.
    fn add(&mut self, other: Self) {
        self.messages_per_s += other.messages_per_s;
        self.open_conversations += other.open_conversations;
        for (name, used) in other.processes {
            let own = self.processes.entry(name).or_default();
            own.cores += used.cores;
            own.memory_mib += used.memory_mib;
        }
        for (own, others) in [(&mut self.p50_ms, other.p50_ms), (&mut self.p99_ms, other.p99_ms)] {
            for (measure, ms) in others {
                let slower = own.entry(measure).or_default();
                *slower = slower.max(ms);
            }
        }
    }
}

/// The load at one speed, until its conversations have ended.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Stage {
    /// The factor on the profile's arrivals. Its pauses are shorter by the same.
    pub(super) speed: f64,
    pub(super) duration_s: f64,
    pub(super) conversations: u64,
    /// Conversations that had not ended when the time for that was over.
    pub(super) unfinished: u64,
    /// Acknowledged messages a second, in the second half of the arrivals.
    pub(super) messages_per_s: f64,
    pub(super) times: BTreeMap<Measure, Times>,
    /// By the processes' names, in the second half of the arrivals too.
    #[serde(default)]
    pub(super) usage: BTreeMap<String, Usage>,
    /// Repeated requests and connections, by cause.
    pub(super) retries: BTreeMap<String, u64>,
    /// Requests that were given up, by cause.
    pub(super) failures: BTreeMap<String, u64>,
    /// The thresholds that it has broken. A stage without any has held.
    pub(super) breaches: Vec<String>,
    pub(super) samples: Vec<Sample>,
}

impl Stage {
    /// The samples of the second half of the arrivals, when the load has built up.
    pub(super) fn steady_samples(&self) -> Vec<&Sample> {
        let is_steady =
            |sample: &&Sample| sample.at_s > self.duration_s / 2.0 && sample.at_s < self.duration_s + 0.5;
        self.samples.iter().filter(is_steady).collect()
    }

    fn add(&mut self, other: Self) {
        self.conversations += other.conversations;
        self.unfinished += other.unfinished;
        self.messages_per_s += other.messages_per_s;
        for (measure, times) in other.times {
            self.times.entry(measure).or_default().add(times);
        }
        add_counts(&mut self.retries, other.retries);
        add_counts(&mut self.failures, other.failures);
        self.breaches.extend(other.breaches);
        for (index, sample) in other.samples.into_iter().enumerate() {
            match self.samples.get_mut(index) {
                Some(own) => own.add(sample),
                None => self.samples.push(sample),
            }
        }
        self.usage = usage::of(&self.steady_samples());
    }
}

/// The fate of all messages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    /// Messages that the tier has confirmed.
    pub acknowledged: u64,
    /// Those of them that have not arrived.
    pub missing: u64,
    /// Arrivals after a message's first.
    pub repeated: u64,
    /// Messages that arrived after a later one.
    pub out_of_order: u64,
}

/// The result of a run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// The generators' name for their run.
    pub(super) run: String,
    /// The indexes of those whose figures it has, and the count of all.
    pub(super) generators: Vec<usize>,
    pub(super) generator_count: usize,
    pub(super) agents: usize,
    pub(super) queues: usize,
    pub(super) backlog: usize,
    pub(super) is_search: bool,
    pub(super) is_interrupted: bool,
    pub(super) delivery: Delivery,
    pub(super) stages: Vec<Stage>,
}

impl Report {
    /// Adds the figures of another generator of the same run.
    ///
    /// # Errors
    /// They are of another run, or are here already.
    pub fn add(&mut self, other: Self) -> Result<()> {
        ensure!(other.run == self.run, "it is of the run '{}', and the first of '{}'", other.run, self.run);
        let is_new = other.generators.iter().all(|index| !self.generators.contains(index));
        ensure!(is_new, "it has a generator that an earlier file has");
        self.generators.extend(other.generators);
        self.agents += other.agents;
        self.queues += other.queues;
        self.backlog += other.backlog;
        self.is_interrupted |= other.is_interrupted;
        self.delivery.acknowledged += other.delivery.acknowledged;
        self.delivery.missing += other.delivery.missing;
        self.delivery.repeated += other.delivery.repeated;
        self.delivery.out_of_order += other.delivery.out_of_order;
        self.stages.iter_mut().zip(other.stages).for_each(|(own, other)| own.add(other));
        Ok(())
    }

    /// Whether it has the figures of all generators.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.generators.len() == self.generator_count
    }

    /// The fastest stage that has held.
    pub(super) fn limit(&self) -> Option<&Stage> {
        let held = self.stages.iter().filter(|stage| stage.breaches.is_empty());
        held.max_by(|one, other| one.speed.total_cmp(&other.speed))
    }

    /// The stage that stands for the run.
    pub(super) fn main_stage(&self) -> Option<&Stage> {
        self.limit().or(self.stages.last())
    }

    /// What the messages that have not arrived are called. An interrupted run has not waited for them.
    pub(super) fn word_for_missing(&self) -> &'static str {
        if self.is_interrupted { "not waited for" } else { "missing" }
    }

    /// The reasons for which the run has failed. A search is meant to break some stages.
    #[must_use]
    pub fn faults(&self) -> Vec<String> {
        let Delivery { missing, repeated, out_of_order, .. } = self.delivery;
        let counts =
            [(missing, self.word_for_missing()), (repeated, "repeated"), (out_of_order, "out of order")];
        let faulty = counts.into_iter().filter(|(count, _)| *count > 0);
        let mut faults: Vec<String> =
            faulty.map(|(count, what)| format!("messages {what}: {count}")).collect();
        faults.extend(self.main_stage().into_iter().flat_map(|stage| stage.breaches.clone()));
        faults.extend(self.is_interrupted.then(|| "the run was interrupted".to_owned()));
        faults
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(generator: usize, buckets: &[(u64, u64)]) -> Report {
        let times = [(Measure::ToDesk, Times::of(buckets.iter().copied().collect()))].into();
        let stages = vec![Stage { speed: 1.0, times, ..Stage::default() }];
        Report { generators: vec![generator], stages, ..Report::default() }
    }

    #[test]
    fn percentiles_of_generators_are_those_of_all_their_times() {
        let mut all = report(0, &[(1_000, 98)]);
        let json = serde_json::to_string(&report(1, &[(2_000, 1), (9_000, 1)])).unwrap();
        all.add(serde_json::from_str(&json).unwrap()).unwrap();
        let times = &all.stages[0].times[&Measure::ToDesk];
        assert_eq!((times.count, times.p50_ms, times.p99_ms, times.max_ms), (100, 1.0, 2.0, 9.0));
        assert!(all.add(report(1, &[])).is_err());
        assert!(all.add(Report { run: "other".into(), ..report(2, &[]) }).is_err());
    }

    #[test]
    fn a_process_is_charged_for_the_steady_messages_of_all_generators() {
        let stage = |names: &[&str]| {
            let sample = |(at_s, cores)| Sample {
                at_s,
                messages_per_s: 250.0,
                processes: names
                    .iter()
                    .map(|name| (name.to_string(), Used { cores, memory_mib: 9.0 }))
                    .collect(),
                ..Sample::default()
            };
            let samples = [(1.0, 2.0), (2.0, 2.0), (3.0, 0.25), (4.0, 0.75), (5.0, 2.0)].map(sample).into();
            Stage { duration_s: 4.0, samples, ..Stage::default() }
        };
        let mut all = stage(&["generator", "product"]);
        all.add(stage(&["generator"]));
        assert_eq!(
            ["generator", "product"].map(|name| all.usage[name].ms_per_message),
            [Some(2.0), Some(1.0)]
        );
    }

    #[test]
    fn the_json_of_an_earlier_release_is_read() {
        let stages = vec![Stage { samples: vec![Sample::default()], ..Stage::default() }];
        let report = Report { stages, ..Report::default() };
        let json = serde_json::to_string(&report).unwrap();
        let earlier = json.replace(r#","processes":{}"#, "").replace(r#","usage":{}"#, "");
        assert!(earlier.len() < json.len());
        assert_eq!(serde_json::from_str::<Report>(&earlier).unwrap(), report);
    }

    #[test]
    fn a_run_fails_by_its_delivery_or_when_no_stage_has_held() {
        let stage = |speed, breaches: &[&str]| Stage {
            speed,
            breaches: breaches.iter().map(ToString::to_string).collect(),
            ..Stage::default()
        };
        let mut report = Report { stages: vec![stage(2.0, &["slow"])], ..Report::default() };
        assert_eq!(report.faults(), ["slow"]);
        report.stages.extend([stage(1.0, &[]), stage(1.5, &[]), stage(1.75, &["slow"])]);
        assert_eq!((report.limit().map(|stage| stage.speed), report.faults()), (Some(1.5), vec![]));
        report.delivery.missing = 2;
        assert_eq!(report.faults(), ["messages missing: 2"]);
        report.is_interrupted = true;
        assert_eq!(report.faults(), ["messages not waited for: 2", "the run was interrupted"]);
    }
}
