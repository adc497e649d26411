//! The thresholds that a stage must meet to pass.

use super::figures::{Measure, Stage};
use clap::ValueEnum;
use std::str::FromStr;

/// The most that a percentile may be, such as `to_desk.p99=100ms`.
#[derive(Debug, Clone, PartialEq)]
pub struct Threshold {
    measure: Measure,
    percent: f64,
    max_ms: f64,
}

impl FromStr for Threshold {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let shapeless = || format!("'{text}' is no threshold: it looks like to_desk.p99=100ms");
        let lowercase = text.to_lowercase();
        let (figure, time) = lowercase.split_once('=').ok_or_else(shapeless)?;
        let (name, percent) = figure.trim().split_once(".p").ok_or_else(shapeless)?;
        let percent = percent.parse().ok().filter(|percent| *percent > 0.0 && *percent <= 100.0);
        let measure = <Measure as ValueEnum>::from_str(&name.replace('-', "_"), true).map_err(|_| {
            let names: Vec<String> = Measure::value_variants().iter().map(|measure| measure.name()).collect();
            format!("'{name}' is no measure: use one of {}", names.join(", "))
        })?;
        let max_ms = crate::duration::parse(time)?.as_secs_f64() * 1_000.0;
        Ok(Self { measure, percent: percent.ok_or_else(shapeless)?, max_ms })
    }
}

impl Threshold {
    fn breach(&self, stage: &Stage) -> Option<String> {
        let Self { measure, percent, max_ms } = self;
        let Some(times) = stage.times.get(measure) else {
            return Some(format!(
                "{} was never measured: use a profile that causes it, or lengthen the run",
                measure.name()
            ));
        };
        let ms = times.percentile_ms(*percent);
        (ms > *max_ms).then(|| format!("{}.p{percent} is {ms:.1} ms, over {max_ms} ms", measure.name()))
    }
}

/// The broken thresholds. Failed requests and unfinished conversations break a stage too.
pub(super) fn breaches(stage: &Stage, thresholds: &[Threshold]) -> Vec<String> {
    let mut breaches: Vec<String> =
        thresholds.iter().filter_map(|threshold| threshold.breach(stage)).collect();
    let failures: u64 = stage.failures.values().sum();
    if failures > 0 {
        breaches.push(format!("requests that were given up: {failures}"));
    }
    if stage.unfinished > 0 {
        breaches.push(format!("conversations that did not end: {}", stage.unfinished));
    }
    breaches
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::centre::figures::Times;

    #[test]
    fn a_threshold_is_read_as_typed() {
        let meant = Threshold { measure: Measure::ToDesk, percent: 99.9, max_ms: 100.0 };
        for text in ["to_desk.p99.9=100ms", " To-Desk.P99.9 = 0.1 s"] {
            assert_eq!(text.parse(), Ok(meant.clone()), "{text}");
        }
        for (text, words) in [
            ("to_desk=1s", "it looks like to_desk.p99"),
            ("to_desk.p999=1s", "it looks like to_desk.p99"),
            ("desk.p99=1s", "use one of to_desk, to_customer"),
            ("to_desk.p99=100", "it looks like 500ms"),
        ] {
            assert!(text.parse::<Threshold>().expect_err(text).contains(words), "{text}");
        }
    }

    #[test]
    fn a_stage_breaks_by_a_time_a_missing_measure_or_a_failure() {
        let times = [(Measure::ToDesk, Times::of([(5_000, 98), (200_000, 2)].into()))].into();
        let mut stage = Stage { times, ..Stage::default() };
        let broken = |stage: &Stage, threshold: &str| breaches(stage, &[threshold.parse().unwrap()]);
        assert_eq!(broken(&stage, "to_desk.p98=5ms"), [""; 0]);
        assert_eq!(broken(&stage, "to_desk.p99=100ms"), ["to_desk.p99 is 200.0 ms, over 100 ms"]);
        assert!(broken(&stage, "inbox.p99=1s")[0].contains("never measured"));
        stage.failures.insert("send".into(), 2);
        stage.unfinished = 1;
        assert_eq!(broken(&stage, "to_desk.p98=5ms").len(), 2);
    }
}
