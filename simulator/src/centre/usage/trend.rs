//! Tells memory that grows from memory that only varies.

use serde::{Deserialize, Serialize};

/// In less time, caches that fill look like a leak.
const SPAN_S_MIN: f64 = 600.0;
/// A change is a trend if it exceeds this share of the mean, and this multiple of the readings' scatter.
const SHARE_MIN: f64 = 0.02;
const SCATTERS_MIN: f64 = 2.0;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(in crate::centre) enum Trend {
    TooShort,
    Level,
    Rising,
    Falling,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(in crate::centre) struct Memory {
    pub(in crate::centre) min_mib: f64,
    pub(in crate::centre) max_mib: f64,
    /// The slope of the straight line that fits the readings best.
    pub(in crate::centre) mib_per_hour: f64,
    pub(in crate::centre) trend: Trend,
}

impl Memory {
    /// Takes at least one reading, as seconds and MiB, in the order of time.
    pub(super) fn of(readings: &[(f64, f64)]) -> Self {
        let mean = |of: &dyn Fn(f64, f64) -> f64| {
            readings.iter().map(|(at_s, mib)| of(*at_s, *mib)).sum::<f64>() / readings.len() as f64
        };
        let (mean_s, mean_mib) = (mean(&|at_s, _| at_s), mean(&|_, mib| mib));
        let spread = mean(&|at_s, _| (at_s - mean_s).powi(2));
        let slope =
            if spread > 0.0 { mean(&|at_s, mib| (at_s - mean_s) * (mib - mean_mib)) / spread } else { 0.0 };
        let scatter = mean(&|at_s, mib| (mib - mean_mib - slope * (at_s - mean_s)).powi(2)).sqrt();
        let span_s = readings[readings.len() - 1].0 - readings[0].0;
        let trend = if span_s < SPAN_S_MIN {
            Trend::TooShort
        } else if slope.abs() * span_s <= (SHARE_MIN * mean_mib).max(SCATTERS_MIN * scatter) {
            Trend::Level
        } else if slope > 0.0 {
            Trend::Rising
        } else {
            Trend::Falling
        };
        let sizes = || readings.iter().map(|(_, mib)| *mib);
        Self {
            min_mib: sizes().fold(f64::MAX, f64::min),
            max_mib: sizes().fold(0.0, f64::max),
            mib_per_hour: slope * 3_600.0,
            trend,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A reading every 12 s, from 400 MiB on. Every other one is higher by `swing_mib`.
    fn memory(count: u32, mib_per_hour: f64, swing_mib: f64) -> Memory {
        let reading = |index: u32| {
            let at_s = f64::from(index) * 12.0;
            (at_s, 400.0 + mib_per_hour * at_s / 3_600.0 + swing_mib * f64::from(index % 2))
        };
        Memory::of(&(0..count).map(reading).collect::<Vec<_>>())
    }

    #[test]
    fn a_trend_is_a_change_that_is_long_and_large_and_stands_out() {
        for (count, mib_per_hour, swing_mib, trend) in [
            (150, 40.0, 5.0, Trend::Rising),
            (150, -40.0, 5.0, Trend::Falling),
            (150, 10.0, 0.0, Trend::Level),
            (150, 40.0, 50.0, Trend::Level),
            (40, 4_000.0, 0.0, Trend::TooShort),
            (1, 0.0, 0.0, Trend::TooShort),
        ] {
            let found = memory(count, mib_per_hour, swing_mib);
            assert_eq!(found.trend, trend, "{found:?}");
            assert!((found.mib_per_hour - mib_per_hour).abs() < 3.0, "{found:?}");
        }
    }
}
