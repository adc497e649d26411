//! The answer to a question.

use crate::{Dimension, Measure, Period};
use schemars::JsonSchema;
use serde::Serialize;
use ts_rs::TS;

/// A value of a dimension.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, TS, JsonSchema)]
#[ts(rename = "ReportKey")]
#[schemars(inline)]
pub struct Key {
    /// The value for filters. Empty for facts that have none.
    pub id: String,
    /// Its name for people. A time reads `2026-10-25 02:15`, a day or week `2026-10-25`, a month `2026-10`.
    pub name: String,
}

/// The figures of one group.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "ReportRow")]
pub struct Row {
    /// A key for each grouping.
    pub keys: Vec<Key>,
    /// A value for each measure. `None` is not known, never 0.
    pub values: Vec<Option<f64>>,
}

/// The same figures for the period before.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "ReportFormer")]
pub struct PreviousPeriod {
    /// That period.
    pub period: Period,
    /// Its rows.
    pub rows: Vec<Row>,
    /// Its totals.
    pub totals: Vec<Option<f64>>,
}

/// Figures.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "ReportAnswer")]
pub struct QueryResult {
    /// Those of the question.
    pub measures: Vec<Measure>,
    /// Those of the question.
    pub groupings: Vec<Dimension>,
    /// That of the question.
    pub period: Period,
    /// In the order of their keys: times as they pass, others by name. Grouped by time alone, every span of the period has
    /// a row; otherwise those that have something to show. Without groupings there are none.
    pub rows: Vec<Row>,
    /// The figures of all facts, not of the rows: a mean is no mean of means.
    pub totals: Vec<Option<f64>>,
    /// The period before, if the question compares.
    #[serde(rename = "former")]
    pub previous: Option<PreviousPeriod>,
    /// Every change that was stored before this time is counted. Unix milliseconds; 0 before the first sums.
    pub as_of: i64,
    /// False while sums of these days are still being built, as after an upgrade.
    pub is_complete: bool,
    /// Whether rows were left out for their number. The totals are whole.
    #[serde(rename = "is_cut")]
    pub is_truncated: bool,
}
