//! The properties of a measure: its unit, formula, title and definition.

use super::{Dimension, Measure, Series};
use crate::aggregates::Tally;
use crate::rows::List;
use crate::{Language, Time};
use messages::reporting::facts::Fact;
use strum::VariantArray;
use texts::Text;
use ts_rs::TS;

words! {
    /// The unit of a measure's values.
    #[derive(TS, VariantArray)]
    #[ts(rename = "ReportUnit")]
    pub enum Unit {
        Count = "count",
        /// Milliseconds.
        Ms = "ms",
        /// A fraction of 1.
        Share = "share",
        Number = "number",
    }
}

words! {
    /// The direction in which a measure improves.
    #[derive(TS, VariantArray)]
    #[ts(rename = "ReportGood")]
    pub enum GoodDirection { Neither = "neither", Up = "up", Down = "down" }
}

/// How a figure is calculated from series. All series of a formula belong to one kind of fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Formula {
    /// The number of values.
    Count(Series),
    /// Their sum. It is not known if there are facts, and none has a value.
    Sum(Series),
    Mean(Series),
    /// The mean of percentages, as a fraction of 1.
    MeanPercent(Series),
    /// The sum over the number of hours in which the backlog was counted.
    HourlyMean(Series),
    Max(Series),
    /// The smallest value that this percentage of values does not exceed.
    Percentile(Series, u8),
    /// One count divided by another.
    Share(Series, Series),
    /// One sum divided by another.
    Ratio(Series, Series),
}

/// A figure before its division. The figure of several groups is the sum of their dividends over that of their divisors.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, TS)]
#[ts(rename = "ReportFraction")]
pub struct Fraction {
    /// A count or a sum.
    pub dividend: u64,
    /// Absent if the dividend is the figure.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub divisor: Option<u64>,
}

impl Fraction {
    /// The figure. `None` if the divisor is zero.
    #[must_use]
    pub fn value(self) -> Option<f64> {
        let divisor = self.divisor.unwrap_or(1);
        (divisor > 0).then(|| self.dividend as f64 / divisor as f64)
    }
}

impl Formula {
    /// The series whose facts are behind the figure.
    pub(crate) fn subject(self) -> Series {
        use Formula::*;
        match self {
            Count(series) | Sum(series) | Mean(series) | MeanPercent(series) | Max(series) => series,
            HourlyMean(series) | Percentile(series, _) | Share(series, _) | Ratio(series, _) => series,
        }
    }

    pub(crate) fn divisor(self) -> Option<Series> {
        match self {
            Self::Share(_, divisor) | Self::Ratio(_, divisor) => Some(divisor),
            _ => None,
        }
    }

    /// The series that it reads.
    pub(crate) fn series(self) -> impl Iterator<Item = Series> {
        std::iter::once(self.subject()).chain(self.divisor())
    }

    /// Applies it to the series that have values. `None` if a sum is not known, or if it needs more than tallies.
    pub(crate) fn fraction<'a>(self, tally: impl Fn(Series) -> Option<&'a Tally>) -> Option<Fraction> {
        let count = |series| tally(series).map_or(0, |tally| tally.count);
        let sum = |series| tally(series).map(|tally| tally.sum);
        let (dividend, divisor) = match self {
            Self::Count(series) => (count(series), None),
            Self::Sum(series) if count(series.every_fact()) == 0 => (0, None),
            Self::Sum(series) => (sum(series)?, None),
            Self::Mean(series) => (sum(series)?, Some(count(series))),
            Self::MeanPercent(series) => (sum(series)?, Some(100 * count(series))),
            Self::Share(part, whole) => (count(part), Some(count(whole))),
            Self::Ratio(part, whole) => (sum(part)?, Some(sum(whole)?)),
            Self::HourlyMean(_) | Self::Max(_) | Self::Percentile(..) => return None,
        };
        Some(Fraction { dividend, divisor })
    }

    pub(crate) fn needs_distribution(self) -> bool {
        matches!(self, Self::Max(_) | Self::Percentile(..))
    }
}

pub(super) struct Definition {
    pub(super) unit: Unit,
    pub(super) good: GoodDirection,
    pub(super) formula: Formula,
    pub(super) title: Text,
    pub(super) in_words: Text,
}

impl Measure {
    /// Every measure, in the dictionary's order.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// The title that screens and files show.
    #[must_use]
    pub fn title(self, language: Language) -> &'static str {
        self.definition().title.in_language(language)
    }

    /// Its formula, in words.
    #[must_use]
    pub fn formula(self, language: Language) -> &'static str {
        self.definition().in_words.in_language(language)
    }

    /// The unit of the measure's values.
    #[must_use]
    pub fn unit(self) -> Unit {
        self.definition().unit
    }

    /// The direction in which it improves.
    #[must_use]
    pub fn good(self) -> GoodDirection {
        self.definition().good
    }

    /// Whether [`Time::Business`] changes it.
    #[must_use]
    pub fn has_business_time(self) -> bool {
        self.formula_in(Time::Business) != self.formula_in(Time::Calendar)
    }

    /// Whether rows add up to their total, so that a chart may stack them. Rows of tags never do.
    #[must_use]
    pub fn adds_up(self) -> bool {
        matches!(self.definition().formula, Formula::Count(_) | Formula::Sum(_))
    }

    /// The list that a drill-down opens.
    #[must_use]
    pub fn list(self) -> List {
        if self.fact() == Fact::Traffic { List::Traffic } else { List::Legs }
    }

    /// Whether the measure's facts have a dimension. The measure is empty when grouped or filtered by any other.
    #[must_use]
    pub fn has(self, dimension: Dimension) -> bool {
        dimension.is_time() || Dimension::of(self.fact()).contains(&dimension)
    }

    pub(crate) fn fact(self) -> Fact {
        self.definition().formula.subject().fact()
    }

    pub(crate) fn formula_in(self, time: Time) -> Formula {
        match (time, self.definition().formula) {
            (Time::Business, Formula::Sum(series)) => Formula::Sum(series.in_business_time()),
            (Time::Business, Formula::Mean(series)) => Formula::Mean(series.in_business_time()),
            (Time::Business, Formula::Max(series)) => Formula::Max(series.in_business_time()),
            (Time::Business, Formula::Percentile(series, percent)) => {
                Formula::Percentile(series.in_business_time(), percent)
            }
            (_, formula) => formula,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::DataSet;

    #[test]
    fn every_measure_can_be_asked_and_computed() {
        for measure in Measure::ALL {
            assert!(DataSet::ALL.iter().any(|set| set.measures().contains(measure)), "{measure:?}");
            for formula in [Time::Calendar, Time::Business].map(|time| measure.formula_in(time)) {
                assert!(formula.subject().has_distribution() || !formula.needs_distribution(), "{measure:?}");
                assert!(formula.divisor().is_none_or(|it| it.fact() == measure.fact()), "{measure:?}");
            }
        }
    }
}
